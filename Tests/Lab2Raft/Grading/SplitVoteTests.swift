import Harness
import Lab2RaftGrading
import LabKit
import XCTest

final class SplitVoteTests: XCTestCase {
    /// Seed 1 has no clock drift, so servers with equal timeouts stay in step.
    private func failure(latency: Int, luckyTerm: Int = .max, flaw: UnluckyRaft.Flaw? = nil) -> LabFailure? {
        (UnluckyRaft.luckyTerm, UnluckyRaft.flaw) = (luckyTerm, flaw)
        return runOnce(UnluckyRaft.self, stage: .election) { cluster in
            cluster.conditions.latency = .constant(.milliseconds(latency))
            try await cluster.checkOneLeader()
            XCTAssertEqual(cluster.requestsOfSplitVotes, 6 * (luckyTerm - 1))
        }.failure
    }

    func testASlowNetworkAllowsTimeForSplitVotes() {
        XCTAssertNil(failure(latency: 30, luckyTerm: 15))
    }

    func testAFastNetworkAllowsNoneToFixedTimeouts() throws {
        let message = try XCTUnwrap(failure(latency: 1, luckyTerm: 15)).message
        XCTAssert(message.contains("after 5 seconds") && message.contains("a request took up to 1 ms"), message)
    }

    func testFixedTimeoutsFailOnASlowNetwork() throws {
        let message = try XCTUnwrap(failure(latency: 30)).message
        XCTAssert(message.contains("The vote was split in 10 elections") && message.contains("up to 30 ms"), message)
        XCTAssertFalse(message.contains("after 5 seconds"), message)
    }

    func testOnlyElectionsThatALossyNetworkMayHaveSpoiledEarnMoreTime() throws {
        for (isLossy, luckyTerm, seconds) in [(true, Int.max, 50), (false, .max, 10), (true, 4, 10)] {
            (UnluckyRaft.luckyTerm, UnluckyRaft.flaw) = (luckyTerm, nil)
            let failure = runOnce(UnluckyRaft.self, stage: .election) { cluster in
                cluster.conditions.setUnreliable(isLossy)
                try await cluster.agree(on: "a", servers: 3, retry: true)
            }.failure
            let message = try XCTUnwrap(failure).message
            XCTAssert(message.contains("within \(seconds) s"), "\(isLossy), \(luckyTerm): \(message)")
        }
    }

    func testElectionsThatABugSpoilsAreNotSplitVotes() throws {
        for flaw in UnluckyRaft.Flaw.allCases {
            let message = try XCTUnwrap(failure(latency: 30, luckyTerm: 15, flaw: flaw)).message
            XCTAssert(message.contains("after 5 seconds") && !message.contains("split"), "\(flaw): \(message)")
        }
    }
}

/// All servers time out together until `luckyTerm`, in which only S0 does.
private actor UnluckyRaft: Stub {
    enum Flaw: CaseIterable {
        case requestsNoVotes
        /// S2 starts no election, so one of the other two gets a majority.
        case needsAllVotes
    }

    struct RequestVote: RPC {
        typealias Reply = Bool
        var term, candidate: Int
    }

    struct Heartbeat: RPC {
        typealias Reply = Bool
        var term: Int
    }

    nonisolated(unsafe) static var luckyTerm = 0
    nonisolated(unsafe) static var flaw: Flaw?

    let site: Site
    private var role = Role.follower, term = 0, vote: Int?

    init(_ site: Site) { self.site = site }
    func status() -> (term: Int, isLeader: Bool) { (term, role == .leader) }
    func inspect() -> RaftState {
        RaftState(role: role, term: term, votedFor: vote, lastIndex: 0, lastTerm: 0, commitIndex: 0)
    }

    func run() async throws {
        node.serve(RequestVote.self) { await self.answer($0) }
        node.serve(Heartbeat.self) { _ in true }
        if Self.flaw == .needsAllVotes, site.me == 2 { return }
        while term < Self.luckyTerm - (site.me == 0 ? 0 : 1) {
            try await node.clock.sleep(for: .milliseconds(500))
            (role, term, vote) = (.candidate, term + 1, site.me)
            for peer in 0..<3 where peer != site.me && Self.flaw != .requestsNoVotes {
                Task {
                    let isGranted = await site.peers[peer].call(RequestVote(term: term, candidate: site.me))
                    guard isGranted == true, Self.flaw == nil else { return }
                    role = .leader
                    _ = await site.peers[peer].call(Heartbeat(term: term))
                }
            }
        }
    }

    private func answer(_ request: RequestVote) -> Bool {
        if request.term > term { (role, term, vote) = (.follower, request.term, request.candidate) }
        return vote == request.candidate
    }
}
