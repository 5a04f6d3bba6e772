import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The invariants on roles, timeouts and the origin of entries.
final class RoleRulesTests: XCTestCase {
    // MARK: - Roles

    func testAcceptStepDownWithoutQuorum() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        story.answer(from: 1, term: 1, to: 0)
        try story.step(2, term: 1)
        try story.step(2, term: 1)
        try story.step(0, .follower, term: 1, vote: 0)
    }

    func testReportStepDownWhileQuorumReplies() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(2, term: 1)
        story.answer(from: 1, term: 1, to: 0)
        assertViolates(
            .leaderSteppedDown, nodes: [0], term: 1, section: "5.1",
            says: ["S0 led term 1", "became a follower in the same term", "only for a newer term"]
        ) { try story.step(0, .follower, term: 1, vote: 0) }
    }

    func testALeaderMayStepDownJustAfterAReconnection() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        for _ in 0..<5 { try story.step(2, term: 1) }
        story.answer(from: 1, term: 1, to: 0)
        try story.step(0, .follower, term: 1, vote: 0)
    }

    func testReportLeaderBecomingCandidateInSameTerm() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        assertViolates(
            .leaderSteppedDown, nodes: [0], term: 1, section: "5.1",
            says: ["S0 led term 1 and yet became a candidate in the same term"]
        ) { try story.step(0, .candidate, term: 1, vote: 0) }
    }

    func testCandidateMayStepDownAfterDefeatOrTimeout() throws {
        var story = Story(servers: 5)
        try story.step(0, .candidate, term: 1, vote: 0)
        try story.elect(1, voters: [2, 3], term: 1)
        try story.step(0, .follower, term: 1, vote: 0)
        // Nobody wins term 2, and the candidate gives up after its timeout.
        try story.step(2, .candidate, term: 2, vote: 2)
        try story.step(3, term: 2, vote: 2)
        try story.step(4, term: 2)
        try story.step(2, .follower, term: 2, vote: 2)
    }

    func testReportCandidateSteppingDownEarly() throws {
        var story = Story()
        try story.step(0, .candidate, term: 1, vote: 0)
        story.pace = .milliseconds(20)
        assertViolates(
            .candidacyGivenUp, nodes: [0], term: 1, section: "5.2",
            says: ["for only 20 ms", "that term has no leader", "after one rejection"]
        ) { try story.step(0, .follower, term: 1, vote: 0) }
    }

    // MARK: - Votes and time-outs

    func testReportVoteForNonCandidate() throws {
        var story = Story()
        try story.step(0, .candidate, term: 1, vote: 0)
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(2, term: 1)
        assertViolates(
            .voteNotAskedFor, nodes: [2, 0], term: 2, section: "5.2",
            says: ["S2 voted in term 2 for S0", "was not a candidate in that term", "RequestVote step 1"]
        ) { try story.step(2, term: 2, vote: 0) }
    }

    func testACandidateThatVotesForAnotherHasStartedNoElection() throws {
        var story = Story()
        for server in 0..<3 { try story.step(server, term: 0) }
        try story.step(0, .candidate, term: 1, vote: 0)
        assertViolates(
            .electionTooSoon, nodes: [1], term: 1, section: "5.2", says: ["S1 voted for S0 in term 1, but is not a"]
        ) { try story.step(1, .candidate, term: 1, vote: 0) }
    }

    func testReportElectionBeforeTimeout() throws {
        var story = Story()
        story.pace = .milliseconds(60)
        for server in 0..<3 { try story.step(server, term: 0) }
        for server in 0..<3 { story.start(server) }
        try story.step(2, term: 0)
        try story.step(0, .candidate, term: 1, vote: 0)
        try story.step(1, term: 1, vote: 0)
        // A timeout has elapsed since the server started, but not since it voted.
        assertViolates(
            .electionTooSoon, nodes: [1], term: 2, section: "5.2",
            says: ["S1 started an election for term 2 only 60 ms after it granted its vote", "Is the timer reset"]
        ) { try story.step(1, .candidate, term: 2, vote: 1) }
        try story.step(2, term: 2)
        assertViolates(
            .electionTooSoon, nodes: [1], term: 3, section: "5.2", says: ["after its last election"]
        ) {
            story.pace = .milliseconds(30)
            try story.step(1, .candidate, term: 3, vote: 1)
        }
        story.start(2)
        assertViolates(.electionTooSoon, nodes: [2], term: 3, section: "5.2", says: ["30 ms after it started"]) {
            try story.step(2, .candidate, term: 3, vote: 2)
        }
    }

    func testReportElectionResumedAfterRestart() throws {
        var story = Story()
        try story.step(0, .candidate, term: 1, vote: 0)
        try story.step(0, term: 1, vote: 0, isRestart: true)
        for voter in 1...2 { try story.step(voter, term: 1, vote: 0) }
        assertViolates(
            .termSkipped, nodes: [0], term: 1, section: "5.2",
            says: ["S0 restarted in term 1 and was then elected in that same term"]
        ) { try story.step(0, .leader, term: 1, vote: 0) }
    }

    // MARK: - Logs

    func testOnlyTheLeaderAddsEntries() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.step(1, term: 1, vote: 0, log: [1])
        assertViolates(
            .foreignEntry, nodes: [1, 0], term: 1, index: 2, section: "5.3",
            says: ["S1, in term 1, accepted an entry at index 2 that S0", "Does start() check"]
        ) { try story.step(1, term: 1, vote: 0, log: [1, 1]) }
    }

    func testRejectCandidateAppendingEntry() throws {
        var story = Story()
        try story.step(0, .candidate, term: 1, vote: 0)
        assertViolates(
            .foreignEntry, nodes: [0], term: 1, index: 1, section: "5.3",
            says: ["changed its log at index 1 as a candidate, though that term has had no leader"]
        ) { try story.step(0, .candidate, term: 1, vote: 0, log: [1]) }
    }

    func testRejectEntriesFromStaleLeader() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.elect(1, voters: [2], term: 2)
        assertViolates(
            .foreignEntry, nodes: [2, 1], term: 2, index: 1, section: "5.3",
            says: ["S1, the leader of that term, does not have", "Is there an await"]
        ) { try story.step(2, term: 2, vote: 1, log: [1]) }
    }

    func testAFollowerMayFollowALeaderThatCrashedSince() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1])
        try story.step(0, term: 1, vote: 0, log: [1], isRestart: true)
        try story.step(1, term: 1, vote: 0, log: [1, 1])
    }

    func testRejectTruncationWithoutConflict() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1, 1])
        try story.step(1, term: 1, vote: 0, log: [1, 1, 1])
        assertViolates(
            .logMismatch, nodes: [1, 0], term: 1, index: 2, section: "5.3",
            says: ["S1, in term 1, removed its entry at index 2", "A late request with fewer entries"]
        ) { try story.step(1, term: 1, vote: 0, log: [1]) }
    }

    func testReportInconsistentLastTermAsMisuse() throws {
        let monitor = SafetyMonitor(size: 3, stage: .replication)
        let state = RaftState(role: .follower, term: 2, votedFor: nil, lastIndex: 1, lastTerm: 2, commitIndex: 0)
        XCTAssertThrowsError(try monitor.look(at: 1, state, time: .second) { _ in 1 }) { error in
            let failure = error as? LabFailure
            XCTAssertEqual(failure?.kind, .misuse)
            XCTAssertEqual(failure?.message.contains("reports 2 as the term of its last entry, at index 1"), true)
            XCTAssertEqual(failure?.message.contains("logTerm(at: 1) is 1"), true)
        }
    }
}
