import LabKit
import LabRPC
import Wire
import XCTest

@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The invariants do not see a vote or a commit on which nothing depends.
final class CorrectionTests: XCTestCase {
    private struct RequestVote: RPC { typealias Reply = [String: Bool] }
    private struct AppendEntries: RPC { typealias Reply = [String: Bool] }
    private struct Usual: Codable { var voteGranted: Bool }
    private struct Short: Codable { var ok: Bool }
    private struct Unknown: Codable { var isRejected: Bool }
    private struct Flat: Codable {
        var preVoteGranted = false
        var voteGranted: Bool
    }

    private func state(_ role: Role = .follower, vote: Int? = nil, log: Int = 0, commit: Int = 0) -> RaftState {
        RaftState(role: role, term: 1, votedFor: vote, lastIndex: log, lastTerm: 1, commitIndex: commit)
    }

    /// The vote that the invariants see when a server has set `votedFor` and sent this reply.
    private func vote<Request: RPC>(after reply: some Codable, to: Request.Type, _ votes: inout RefusedVotes) throws
        -> Int?
    {
        var message = LeavingMessage(RPCMethod<Request>.self, arguments: [], handledSince: 0)
        message.contents = try WireEncoder().encode(reply)
        votes.server(0, didSend: message)
        defer { votes.stepDidEnd(on: 0) }
        var seen = state(vote: 1)
        votes.correct(&seen, of: 0, after: state())
        return seen.votedFor
    }

    func testOnlyAClearRefusalHidesAVote() throws {
        func first(_ reply: some Codable, to request: (some RPC).Type) throws -> Int? {
            var votes = RefusedVotes(size: 1)
            return try vote(after: reply, to: request, &votes)
        }
        XCTAssertNil(try first(Usual(voteGranted: false), to: RequestVote.self))
        XCTAssertNil(try first(Short(ok: false), to: RequestVote.self))
        XCTAssertNil(try first(Flat(voteGranted: false), to: RequestVote.self))
        XCTAssertEqual(try first(Flat(voteGranted: true), to: RequestVote.self), 1)
        XCTAssertEqual(try first(Unknown(isRejected: false), to: RequestVote.self), 1)
        XCTAssertEqual(try first(Short(ok: false), to: AppendEntries.self), 1)
    }

    func testARefusedVoteCountsOnceItIsGranted() throws {
        var votes = RefusedVotes(size: 1)
        XCTAssertNil(try vote(after: Usual(voteGranted: false), to: RequestVote.self, &votes))
        XCTAssertNil(try vote(after: Short(ok: true), to: AppendEntries.self, &votes))
        XCTAssertEqual(try vote(after: Usual(voteGranted: true), to: RequestVote.self, &votes), 1)
    }

    func testAnUnwrittenCommitIsHiddenUntilTheLeaderActs() {
        let (appended, committed) = (state(.leader, log: 1), state(.leader, log: 1, commit: 1))
        var commits = UnwrittenCommits(size: 1)
        XCTAssertFalse(commits.isSuspect(appended, of: 0, after: state(.leader), saves: 0))
        XCTAssert(commits.isSuspect(committed, of: 0, after: appended, saves: 0))
        var seen = committed
        commits.correct(&seen, of: 0, after: appended, saved: state(log: 1))
        XCTAssertEqual(seen.commitIndex, 1)
        commits.correct(&seen, of: 0, after: appended, saved: state())
        XCTAssertEqual(seen.commitIndex, 0)
        commits.didAct(0)
        XCTAssertFalse(commits.isSuspect(committed, of: 0, after: appended, saves: 0))
    }
}
