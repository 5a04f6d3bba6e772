import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The recovery check, which runs after a scenario when every fault has ended.
final class RecoveryTests: XCTestCase {
    func testRecoveryFailsIfNoServerStartsElection() throws {
        let failure = try XCTUnwrap(runOnce(Idle.self, stage: .election) { _ in }.failure)
        XCTAssertEqual(failure.kind, .notRecovered)
        XCTAssertEqual(failure.nodes, [0, 1, 2])
        XCTAssertEqual(failure.section, "5.2")
        XCTAssertEqual(failure.since?.seconds, 0, "the wait began when the scenario was over")
        for words in [
            "all faults have ended", "no server was seen to lead the newest term within 5 seconds",
            "No server was ever seen as a candidate.",
        ] {
            XCTAssert(failure.message.contains(words), failure.message)
        }
        XCTAssert(failure.question?.contains("Does the election timer run") == true)
    }

    func testRecoveryFailureExplainsSplitVote() throws {
        let failure = try XCTUnwrap(runOnce(VotesForItself.self, stage: .election) { _ in }.failure)
        XCTAssertEqual(failure.kind, .notRecovered)
        XCTAssert(
            failure.message.contains("In term 1 S1 was a candidate: S0 voted for S0; S2 voted for S2."),
            failure.message)
    }

    func testFailureNamesServerThatStartedUnexpectedTerm() throws {
        let failure = try XCTUnwrap(
            runOnce(VotesForItself.self, stage: .election) { try $0.expectSameTerm(0, as: 1) }.failure)
        XCTAssertEqual(failure.since?.seconds, 0)
        XCTAssert(failure.message.contains("S0 started the next term at 0.000000 s."), failure.message)
    }

    func testRecoveryFailureExplainsRefusedVotes() throws {
        let failure = try XCTUnwrap(runOnce(OnlyS0Asks.self, stage: .persistence) { $0.restart(2) }.failure)
        XCTAssert(
            failure.message.contains(
                "In term 1 S0 was a candidate: S1 did not vote; S2 did not vote, and its log is more up-to-date."),
            failure.message)
    }

    func testRecoveryFailsIfLeaderCommitsNothing() throws {
        let result = runOnce(LeadsAlone.self, servers: 1, stage: .replication) { _ in }
        let failure = try XCTUnwrap(result.failure)
        XCTAssertEqual(failure.kind, .notRecovered)
        XCTAssertEqual(failure.term, 1)
        XCTAssert(
            failure.message.contains("no new command was applied by all of them within 2 s at the index"),
            failure.message)
        XCTAssert(failure.question?.contains("from the current term, but S0 has not committed it") == true)
    }

    /// Advice to commit an entry of an earlier term would lead to the bug of Figure 8.
    func testALeaderIsNotToldToCommitAnEntryOfAnEarlierTerm() throws {
        let question = try XCTUnwrap(
            runOnce(LeadsWithOldEntry.self, servers: 1, stage: .replication) { _ in }.failure?.question)
        XCTAssert(question.contains("its last entry is from term 1, so it must not commit"), question)
        XCTAssertFalse(question.contains("raise commitIndex"), question)
    }

    func testRecoveryNeedsOnlyLeaderBeforeLab2B() {
        XCTAssertNil(runOnce(LeadsAlone.self, servers: 1, stage: .election) { _ in }.failure)
    }

    func testRecoveryEndsEveryFault() {
        let findings = Findings<Bool>()
        _ = runOnce(LeadsAlone.self, servers: 3) { cluster in
            cluster.nemesis.crashAfterReply = 1
            cluster.nemesis.crashAfterCommit = 1
            cluster.conditions.setUnreliable(true)
            cluster.conditions.duplication = 0.5
            cluster.partition([[0], [1, 2]])
            cluster.crash(2)
            try? await cluster.recover(to: .election)
            findings.values = [
                cluster.nemesis.crashAfterReply == 0, cluster.nemesis.crashAfterCommit == 0,
                cluster.conditions == cluster.world.faults.reliable,
                cluster.runningServers == [0, 1, 2], cluster.connectedServers == [0, 1, 2],
                cluster.world.network.canReach(from: 0, to: 2),
            ]
        }
        XCTAssertEqual(findings.values, [true, true, true, true, true, true])
    }
}

/// Never does anything.
private actor Idle: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func status() -> (term: Int, isLeader: Bool) { (0, false) }
    func inspect() -> RaftState {
        RaftState(role: .follower, term: 0, votedFor: nil, lastIndex: 0, lastTerm: 0, commitIndex: 0)
    }
}

/// Every server votes for itself and remains a candidate.
private actor VotesForItself: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func status() -> (term: Int, isLeader: Bool) { (1, false) }
    func inspect() -> RaftState {
        RaftState(role: .candidate, term: 1, votedFor: site.me, lastIndex: 0, lastTerm: 0, commitIndex: 0)
    }
}

/// S0 is a candidate that cannot win: S1 never votes, and S2, once it restarts from its disk, has a longer log.
private actor OnlyS0Asks: Stub {
    let site: Site
    private let hasLog: Bool
    init(_ site: Site) {
        self.site = site
        hasLog = site.me == 2 && !site.node.disk.raftState.isEmpty
        site.node.disk.save(raftState: [1])
    }
    func status() -> (term: Int, isLeader: Bool) { (1, false) }
    func inspect() -> RaftState {
        let length = hasLog ? 1 : 0
        return RaftState(
            role: site.me == 0 ? .candidate : .follower, term: 1, votedFor: site.me == 0 ? 0 : nil, lastIndex: length,
            lastTerm: length, commitIndex: 0)
    }
    func logTerm(at index: Int) -> Int? { hasLog && index == 1 ? 1 : nil }
}

/// Leads, takes commands, and commits none of them.
private actor LeadsAlone: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func start(_ command: [UInt8]) -> Submission {
        site.log.append(command)
        return Submission(index: site.log.count, term: 1, isLeader: site.me == 0)
    }

    func inspect() -> RaftState {
        RaftState(
            role: site.me == 0 ? .leader : .follower, term: 1, votedFor: 0, lastIndex: site.log.count,
            lastTerm: site.log.isEmpty ? 0 : 1, commitIndex: 0)
    }
}

/// Appends an entry in term 1, and then wins term 2 and takes no more commands.
private actor LeadsWithOldEntry: Stub {
    let site: Site
    private var term = 1
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try await node.clock.sleep(for: .seconds(1))
        term = 2
    }

    func start(_ command: [UInt8]) -> Submission {
        if site.log.isEmpty { site.log.append(command) }
        return Submission(index: 1, term: term, isLeader: term == 1)
    }

    func status() -> (term: Int, isLeader: Bool) { (term, true) }
    func logTerm(at index: Int) -> Int? { index == 1 && !site.log.isEmpty ? 1 : nil }

    func inspect() -> RaftState {
        RaftState(
            role: .leader, term: term, votedFor: 0, lastIndex: site.log.count, lastTerm: site.log.count, commitIndex: 0)
    }
}
