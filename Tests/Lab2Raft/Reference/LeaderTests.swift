import XCTest

@testable import Lab2Raft

/// Section 5.3 and Figure 2, "Rules for Servers: Leaders": what a leader sends, and what it learns from the answers.
final class LeaderTests: XCTestCase {
    // MARK: - Requests

    /// Section 5.3: "The leader appends the command to its log as a new entry". Other servers reject commands.
    func testOnlyALeaderTakesCommands() {
        for var core in RaftCore.everyRole(term: 5, log: [1]) {
            core.effects = Effects()
            let isLeader = core.isLeader
            XCTAssertEqual(core.append([7]), isLeader ? 2 : nil)
            XCTAssertEqual(core.log.lastIndex, isLeader ? 2 : 1)
            XCTAssertEqual(core.effects.mustSave, isLeader)
            if isLeader { XCTAssertEqual(core.log[2], LogEntry(term: 5, command: [7])) }
        }
    }

    /// Figure 2: a request carries the entry before the new ones, all that follow it, and the leader's commit index.
    func testAppendEntriesCarriesMissingEntries() {
        var core = RaftCore.leader(2, of: 3, term: 5, log: [1, 1, 4])
        _ = core.append([9])
        core.receiveSuccess(upTo: 4, from: 0)
        core.receiveRefusal(after: 3, index: 2, from: 1)
        let request = core.appendEntries(for: 1)
        XCTAssertEqual(request?.term, 5)
        XCTAssertEqual(request?.leaderID, 2)
        XCTAssertEqual(request?.prevLogIndex, 1)
        XCTAssertEqual(request?.prevLogTerm, 1)
        XCTAssertEqual(request?.entries.map(\.term), [1, 4, 5])
        XCTAssertEqual(request?.leaderCommit, 4)
    }

    /// Section 5.2: heartbeats are "AppendEntries RPCs that carry no log entries". Acknowledged entries are not resent.
    func testUpToDateFollowerGetsEmptyHeartbeat() {
        var core = RaftCore.leader(term: 5, log: [1])
        _ = core.append([9])
        core.receiveSuccess(upTo: 2, from: 1)
        XCTAssertEqual(core.idlePeersThatLackEntries(), [2])
        XCTAssertEqual(core.appendEntries(for: 1)?.entries, [])
        XCTAssertEqual(core.appendEntries(for: 1)?.prevLogIndex, 2)
    }

    /// Followers and candidates send no entries.
    func testOnlyALeaderSendsEntries() {
        for core in RaftCore.everyRole(term: 5, log: [1]) where !core.isLeader {
            XCTAssertNil(core.appendEntries(for: 1))
            XCTAssertEqual(core.idlePeersThatLackEntries(), [])
        }
    }

    /// New entries are sent at once, unless a request to that peer is in flight. They then form the next batch.
    func testEntriesAreBatchedWhileRequestIsInFlight() {
        var core = RaftCore.leader(term: 5)
        _ = core.append([1])
        core.replicate()
        guard case .entries(let first, let number)? = core.effects.requests.first?.request else { return XCTFail() }
        XCTAssertEqual(core.effects.requests.map(\.peer), [1, 2])
        for command: UInt8 in 2...3 {
            _ = core.append([command])
            XCTAssertEqual(core.idlePeersThatLackEntries(), [])
        }
        core.effects = Effects()
        core.receive(AppendEntries.Reply(term: 5, success: true), to: first, number: number, from: 1)
        guard case .entries(let next, _)? = core.effects.requests.first?.request else { return XCTFail() }
        XCTAssertEqual(core.effects.requests.map(\.peer), [1])
        XCTAssertEqual(next.entries.map(\.command), [[2], [3]])
    }

    /// A lost request is not retried at once, and does not block later ones. When the call fails, a newer heartbeat
    /// still counts as in flight.
    func testLostRequestDoesNotBlockReplication() {
        var core = RaftCore.leader(term: 5)
        _ = core.append([1])
        core.replicate()
        guard case .entries(let lost, let number)? = core.effects.requests.first?.request else { return XCTFail() }
        core.sendHeartbeats()
        core.effects = Effects()
        core.receive(nil, to: lost, number: number, from: 1)
        XCTAssertEqual(core.idlePeersThatLackEntries(), [], "the heartbeat is under way")
        core.receive(nil, to: lost, number: number + 1, from: 1)
        XCTAssertTrue(core.effects.requests.isEmpty)
        XCTAssertEqual(core.idlePeersThatLackEntries(), [1])
    }

    // MARK: - Replies

    /// Figure 2: "If successful: update nextIndex and matchIndex for follower". A reply confirms only the entries that
    /// were sent, even if the log has grown since.
    func testSuccessAdvancesMatchIndexToLastSentEntry() {
        var core = RaftCore.leader(term: 5, log: [1])
        _ = core.append([2])
        let request = core.appendEntries(for: 1)!
        _ = core.append([3])
        core.receive(AppendEntries.Reply(term: 5, success: true), to: request, from: 1)
        XCTAssertEqual(core.progress(of: 1)?.matchIndex, 2)
        XCTAssertEqual(core.progress(of: 1)?.nextIndex, 3)
        XCTAssertEqual(core.progress(of: 2)?.matchIndex, 0, "another peer's answer says nothing about this one")
        XCTAssertEqual(core.commitIndex, 2)
    }

    /// Late, duplicated or reordered acknowledgements never undo a follower's progress (Figure 2: matchIndex "increases
    /// monotonically").
    func testReorderedRepliesNeverLowerMatchIndex() {
        var core = RaftCore.leader(term: 5, log: [1, 1, 1])
        for index in [2, 3, 1, 3, 0] { core.receiveSuccess(upTo: index, from: 1) }
        XCTAssertEqual(core.progress(of: 1)?.matchIndex, 3)
        XCTAssertEqual(core.progress(of: 1)?.nextIndex, 4)
    }

    /// A reply to a request from an earlier term is ignored, even if this server is the leader again. The follower's
    /// log may have changed since.
    func testAnswersFromAnEarlierTermAreIgnored() {
        var core = RaftCore.leader(term: 3, log: [1])
        _ = core.append([3])
        _ = core.answer(heartbeat(term: 4))
        core.startElection()
        core.receiveVote(from: 2)
        _ = core.append([5])
        XCTAssertEqual(core.log.terms, [1, 3, 5])
        let before = core
        core.receiveSuccess(upTo: 3, from: 1, sentIn: 3)
        core.receiveRefusal(after: 2, index: 1, from: 1, sentIn: 3)
        XCTAssertEqual(core.role, before.role)
        XCTAssertEqual(core.commitIndex, 0)
        core.receiveSuccess(upTo: 3, from: 1)
        XCTAssertEqual(core.commitIndex, 3)
    }

    /// Answers that reach a server which no longer leads change nothing.
    func testAnswersToAFormerLeaderAreIgnored() {
        for var core in RaftCore.everyRole(term: 5, log: [1]) where !core.isLeader {
            let role = core.role
            core.receiveSuccess(upTo: 1, from: 1)
            core.receiveSuccess(upTo: 1, from: 2)
            core.receiveRefusal(after: 1, index: 1, from: 1)
            XCTAssertEqual(core.role, role)
            XCTAssertEqual(core.commitIndex, 0)
        }
    }

    // MARK: - Log backtracking

    /// End of section 5.3: the conflict in a rejection determines the new `nextIndex`.
    func testRefusalsMoveNextIndexBack() {
        let cases: [(conflict: (term: Int?, index: Int), nextIndex: Int, why: String)] = [
            ((nil, 5), 5, "the follower's log ends at 4"),
            ((nil, 1), 1, "the follower's log is empty"),
            ((3, 6), 6, "we have no entry of term 3: skip all of the follower's"),
            ((3, 4), 4, "we have no entry of term 3: skip all of the follower's"),
            ((4, 4), 6, "our last entry of term 4 is at 5, and the follower has it"),
            ((1, 1), 4, "our last entry of term 1 is at 3, and the follower has it"),
            ((7, 5), 5, "a later term than any of ours"),
        ]
        for (conflict, nextIndex, why) in cases {
            var core = RaftCore.leader(term: 8, log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6])
            core.receiveRefusal(after: 10, term: conflict.term, index: conflict.index, from: 1)
            XCTAssertEqual(core.progress(of: 1)?.nextIndex, nextIndex, why)
            XCTAssertEqual(core.progress(of: 1)?.matchIndex, 0, why)
            XCTAssertEqual(core.progress(of: 2)?.nextIndex, 11, "another peer's answer says nothing about this one")
        }
    }

    /// A rejection is ignored if another reply has changed `nextIndex` since the request was sent.
    func testLateRefusalsAreIgnored() {
        var core = RaftCore.leader(term: 8, log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6])
        core.receiveRefusal(after: 10, index: 6, from: 1)
        XCTAssertEqual(core.progress(of: 1)?.nextIndex, 6)
        core.receiveRefusal(after: 10, index: 3, from: 1)
        XCTAssertEqual(core.progress(of: 1)?.nextIndex, 6, "the same request was answered before")
        core.receiveRefusal(after: 5, index: 4, from: 1)
        XCTAssertEqual(core.progress(of: 1)?.nextIndex, 4, "a refusal of the present guess counts")
        core.receiveSuccess(upTo: 7, from: 1)
        core.receiveRefusal(after: 3, index: 2, from: 1)
        XCTAssertEqual(core.progress(of: 1)?.nextIndex, 8)
        XCTAssertEqual(core.progress(of: 1)?.matchIndex, 7)
    }

    /// A rejection never lowers `nextIndex` to or below the peer's `matchIndex`.
    func testNextIndexStaysAboveMatchIndex() {
        var core = RaftCore.leader(term: 8, log: [1, 1, 1, 4])
        core.receiveSuccess(upTo: 3, from: 1)
        _ = core.append([8])
        // This rejection predates the acknowledgement above, but looks current because `nextIndex` has not changed.
        core.receiveRefusal(after: 4, index: 2, from: 1)
        XCTAssertEqual(core.progress(of: 1)?.matchIndex, 3)
        XCTAssertEqual(core.progress(of: 1)?.nextIndex, 4)
    }

    /// Figure 3, Leader Append-Only: a leader's own log grows and never changes, whatever arrives in its term.
    func testLeaderOnlyAppends() {
        var core = RaftCore.leader(term: 5, log: [1, 2])
        _ = core.append([1])
        let before = core.log
        _ = core.answer(voteRequest(term: 5, lastIndex: 9, lastTerm: 5))
        _ = core.answer(appendRequest(term: 4, previous: 0, terms: [3, 3]))
        core.receiveRefusal(after: 2, term: 1, index: 1, from: 1)
        core.receiveSuccess(upTo: 1, from: 2)
        XCTAssertTrue(core.isLeader)
        XCTAssertEqual(core.log, before)
    }
}
