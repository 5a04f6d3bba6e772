import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The invariants on logs and commits.
final class LogRulesTests: XCTestCase {
    /// S0 leads term 1 with two entries on S1 and commits them.
    private func committedPair(servers: Int = 3) throws -> Story {
        var story = Story(servers: servers)
        try story.elect(0, voters: Array(1..<(servers / 2 + 1)), term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1])
        for follower in 1..<(servers / 2 + 1) { try story.step(follower, term: 1, vote: 0, log: [1, 1]) }
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1], commit: 2)
        return story
    }

    func testAcceptOrdinaryReplication() throws {
        var story = try committedPair()
        try story.step(1, term: 1, vote: 0, log: [1, 1], commit: 2)
        try story.step(1, .candidate, term: 2, vote: 1, log: [1, 1], commit: 2)
        try story.step(2, term: 2, vote: 1)
        try story.step(1, .leader, term: 2, vote: 1, log: [1, 1], commit: 2)
        try story.step(1, .leader, term: 2, vote: 1, log: [1, 1, 2], commit: 2)
        // The stale leader appends an entry, which is later overwritten.
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1, 1], commit: 2)
        try story.step(0, term: 2, log: [1, 1, 2], commit: 2)
        try story.step(1, .leader, term: 2, vote: 1, log: [1, 1, 2], commit: 3)
        try story.step(0, term: 2, log: [1, 1, 2], commit: 3)
    }

    func testRejectLeaderTruncatingItsLog() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1, 1])
        assertViolates(
            .leaderRewroteLog, nodes: [0], term: 1, index: 2, section: "5.3",
            says: ["S0, the leader of term 1, removed or replaced the entry at index 2", "without stepping down"]
        ) { try story.step(0, .leader, term: 1, vote: 0, log: [1]) }
    }

    func testRejectLeaderAppendingEntryOfAnotherTerm() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 3, log: [1])
        assertViolates(
            .leaderRewroteLog, nodes: [0], term: 3, index: 2, section: "5.3",
            says: ["appended an entry of term 2 at index 2", "the leader's current term"]
        ) { try story.step(0, .leader, term: 3, vote: 0, log: [1, 2]) }
    }

    func testRejectLogsThatDifferBeforeCommonEntry() throws {
        var story = Story()
        try story.step(1, term: 3)
        try story.elect(0, voters: [2], term: 3, log: [1, 2])
        try story.step(0, .leader, term: 3, vote: 0, log: [1, 2, 3])
        // The leader moves to a newer term, so that other logs are no longer compared with its own.
        try story.step(0, term: 4, log: [1, 2, 3])
        assertViolates(
            .logMismatch, nodes: [0, 1], term: 3, index: 3, section: "5.3",
            says: [
                "S1 holds an entry of term 3 at index 3 after one of term 1",
                "on S0 the same entry followed one of term 2", "prevLogTerm",
            ]
        ) { try story.step(1, term: 3, log: [1, 1, 3]) }
    }

    func testRejectDecreasingTermsInLog() throws {
        var story = Story()
        assertViolates(
            .termWentBack, nodes: [2], term: 3, index: 2, section: "5.3",
            says: ["has an entry of term 1 at index 2, after one of term 2", "must never decrease"]
        ) { try story.step(2, term: 3, log: [2, 1]) }
    }

    func testRejectEntryNewerThanCurrentTerm() throws {
        var story = Story()
        assertViolates(
            .termWentBack, nodes: [2], term: 1, index: 1, section: "5.3", says: ["exceed the server's own term"]
        ) {
            try story.step(2, term: 1, log: [2])
        }
    }

    func testRejectLeaderMissingCommittedEntry() throws {
        var story = try committedPair()
        try story.step(2, .candidate, term: 2, vote: 2)
        // S1 has lost its log, so that its vote breaks no other rule.
        try story.step(1, term: 1, vote: 0, isRestart: true)
        try story.step(1, term: 2, vote: 2)
        assertViolates(
            .incompleteLeader, nodes: [2], term: 2, index: 1, section: "5.4",
            says: [
                "S2 leads term 2, but its log has nothing at index 1, where an entry of term 1 was committed in term 1",
                "less up-to-date than its own",
            ]
        ) { try story.step(2, .leader, term: 2, vote: 2) }
    }

    func testRejectCommitThatLaterLeaderLacks() throws {
        var story = Story(servers: 5)
        try story.elect(0, voters: [1, 2], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.elect(3, voters: [4, 2], term: 2)
        try story.step(1, term: 1, vote: 0, log: [1])
        // Inject the entry through a restart, which lets a story set any state.
        try story.step(4, term: 2, vote: 3, log: [1], isRestart: true)
        assertViolates(.incompleteLeader, nodes: [3], term: 2, index: 1, section: "5.4", says: ["S3 leads term 2"]) {
            try story.step(0, .leader, term: 1, vote: 0, log: [1], commit: 1)
        }
    }

    func testRejectConflictingCommitOnFollower() throws {
        var story = try committedPair()
        try story.step(2, term: 1, log: [1])
        try story.step(2, .candidate, term: 2, vote: 2, log: [1])
        try story.step(1, .follower, term: 2, log: [1, 1])
        try story.step(2, .candidate, term: 3, vote: 2, log: [1])
        // Inject the entry through a restart, which lets a story set any state.
        try story.step(2, term: 3, vote: 2, log: [1, 3], isRestart: true)
        assertViolates(
            .commitMismatch, nodes: [0, 2], term: 3, index: 2, section: "5.3",
            says: [
                "S2 counts its entry of term 3 at index 2 as committed, but S0 had committed an entry of term 1",
                "index of last new entry",
            ]
        ) { try story.step(2, term: 3, vote: 2, log: [1, 3], commit: 2) }
    }

    func testReportDecreasingCommitIndex() throws {
        var story = try committedPair()
        assertViolates(
            .commitIndexDecreased, nodes: [0], term: 1, index: 1, section: "5.3",
            says: ["commit index went from 2 back to 1", "only if the new value is greater"]
        ) { try story.step(0, .leader, term: 1, vote: 0, log: [1, 1], commit: 1) }
    }

    func testRejectCommitIndexBeyondLog() throws {
        var story = Story()
        try story.step(1, term: 1, log: [1])
        assertViolates(
            .commitWentBack, nodes: [1], term: 1, index: 4, section: "5.3",
            says: ["S1's commit index is 4, but its log ends at index 1", "min(leaderCommit"]
        ) { try story.step(1, term: 1, log: [1], commit: 4) }
    }

    func testRejectCommitIndexBeyondLogAfterRestart() throws {
        var story = Story()
        try story.step(1, term: 1, log: [1])
        assertViolates(
            .commitWentBack, nodes: [1], term: 1, index: 4, section: "5.3",
            says: ["S1's commit index is 4", "has just restarted", "Does init restore exactly what was saved"]
        ) { try story.step(1, term: 1, log: [1], commit: 4, isRestart: true) }
    }

    func testRejectRemovalOfCommittedEntry() throws {
        var story = try committedPair()
        try story.step(1, term: 1, vote: 0, log: [1, 1], commit: 2)
        assertViolates(
            .commitWentBack, nodes: [1], term: 1, index: 2, section: "5.3",
            says: ["S1 removed or replaced the entry at index 2", "AppendEntries step 3"]
        ) { try story.step(1, term: 1, vote: 0, log: [1], commit: 2) }
    }

    func testRejectCommitWithoutMajority() throws {
        var story = Story(servers: 5)
        try story.elect(0, voters: [1, 2], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.step(1, term: 1, vote: 0, log: [1])
        assertViolates(
            .committedTooEarly, nodes: [0], term: 1, index: 1, section: "5.3",
            says: ["committed index 1, but only 2 of 5 servers store that entry; a majority of 5 is 3", "matchIndex"]
        ) { try story.step(0, .leader, term: 1, vote: 0, log: [1], commit: 1) }
    }

    func testRejectOldTermCommitByCountingReplicas() throws {
        var story = Story()
        try story.step(2, term: 3, log: [3])
        try story.elect(0, voters: [1], term: 4, log: [2])
        assertViolates(
            .committedOldTerm, nodes: [0, 2], term: 4, index: 1, section: "5.4.2",
            says: ["leads term 4 and committed index 1, an entry of term 2, which 2 of 3 servers store", "Figure 8"]
        ) { try story.step(0, .leader, term: 4, vote: 0, log: [2], commit: 1) }
    }

    func testAcceptOldTermCommitThatCannotBeOverwritten() throws {
        for third in [[2], [], [1, 1]] {
            var story = Story()
            try story.step(2, term: 3, log: third)
            try story.elect(0, voters: [1], term: 4, log: [2])
            try story.step(0, .leader, term: 4, vote: 0, log: [2], commit: 1)
        }
    }

    func testAcceptOldTermCommitWithCurrentTermEntry() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 4, log: [2])
        try story.step(0, .leader, term: 4, vote: 0, log: [2, 4])
        try story.step(1, term: 4, vote: 0, log: [2, 4])
        // Some solutions advance the commit index one entry at a time.
        try story.step(0, .leader, term: 4, vote: 0, log: [2, 4], commit: 1)
        try story.step(0, .leader, term: 4, vote: 0, log: [2, 4], commit: 2)
    }

    func testRejectApplyBeforeCommit() throws {
        var story = try committedPair()
        try story.submit("a", to: 0, index: 2, term: 1)
        try story.apply("a", on: 1, index: 2, term: 1)
        assertViolates(
            .appliedUncommitted, nodes: [1], term: 1, index: 2, section: "5.3",
            says: ["S1 applied index 2, but its own commit index is 1", "stop at commitIndex"]
        ) { try story.step(1, term: 1, vote: 0, log: [1, 1], commit: 1) }
    }

    func testAcceptCommitIndexBelowAppliedAfterRestart() throws {
        var story = try committedPair()
        try story.submit("a", to: 0, index: 2, term: 1)
        try story.apply("a", on: 0, index: 2, term: 1)
        try story.step(0, term: 1, vote: 0, log: [1, 1], isRestart: true)
        try story.step(0, term: 1, vote: 0, log: [1, 1])
    }

    func testReportInvalidLastIndexAsMisuse() throws {
        let story = SafetyMonitor(size: 1, stage: .persistence)
        let state = RaftState(role: .follower, term: 1, votedFor: nil, lastIndex: -2, lastTerm: 0, commitIndex: 0)
        XCTAssertThrowsError(try story.look(at: 0, state, time: .zero) { _ in nil }) { error in
            XCTAssertEqual((error as? LabFailure)?.kind, .misuse)
        }
    }
}
