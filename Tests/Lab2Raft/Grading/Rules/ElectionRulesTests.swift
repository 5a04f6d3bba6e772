import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The invariants on terms, votes and leaders.
final class ElectionRulesTests: XCTestCase {
    func testAcceptOrdinaryElections() throws {
        var story = Story()
        try story.elect(0, voters: [1, 2], term: 1)
        // S1 wins term 2, then steps down and votes for S2 in term 3.
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(2, term: 2)
        try story.step(0, term: 2, vote: 1)
        try story.step(1, .leader, term: 2, vote: 1)
        try story.step(2, .candidate, term: 3, vote: 2)
        try story.step(1, .follower, term: 3, vote: 2)
        try story.step(2, .leader, term: 3, vote: 2)
    }

    func testRejectSecondLeaderWithoutQuorum() throws {
        var story = Story(servers: 5)
        try story.elect(0, voters: [1, 2], term: 1)
        // No server votes twice, so S3 has only two of the five votes.
        try story.step(3, .candidate, term: 1, vote: 3)
        try story.step(4, term: 1, vote: 3)
        assertViolates(
            .unelectedLeader, nodes: [3], term: 1, section: "5.2",
            says: ["S3 became leader of term 1 with the votes of S3, S4", "a majority of 5 is 3", "counted once"]
        ) { try story.step(3, .leader, term: 1, vote: 3) }
    }

    func testRejectTwoLeadersInOneTerm() throws {
        // Call the invariant directly, because the checks of the votes would fail first.
        let view = ClusterView(names: ["S0", "S1", "S2"])
        let safety = ElectionSafety()
        for server in [0, 2] {
            let state = RaftStates.leader(term: 4, vote: server)
            let change = try XCTUnwrap(
                view.look(at: server, state, isRestart: false, time: .second, logTerm: { _ in nil }))
            if server == 0 {
                try safety.didChange(change, in: view)
            } else {
                assertViolates(
                    .twoLeaders, nodes: [0, 2], term: 4, section: "5.2",
                    says: ["S0 and S2 were both elected leader of term 4", "vote for two candidates"]
                ) { try safety.didChange(change, in: view) }
            }
        }
    }

    func testRejectLeaderWithoutVotes() throws {
        var story = Story()
        try story.step(1, term: 0)
        assertViolates(
            .unelectedLeader, nodes: [1], term: 1, section: "5.2",
            says: ["with the votes of no server", "Does inspect() report votedFor"]
        ) { try story.step(1, .leader, term: 1) }
    }

    func testRejectSecondVoteInOneTerm() throws {
        var story = Story()
        try story.step(2, term: 4, vote: 0)
        assertViolates(
            .votedTwice, nodes: [2, 0, 1], term: 4, section: "5.2",
            says: ["S2 changed its votedFor within term 4, from S0 to S1", "if votedFor names another one"]
        ) { try story.step(2, term: 4, vote: 1) }
    }

    func testRejectVoteClearedWithinTerm() throws {
        var story = Story()
        try story.step(2, .candidate, term: 4, vote: 2)
        assertViolates(
            .votedTwice, nodes: [2], term: 4, section: "5.2",
            says: ["S2 forgot in term 4 that it had voted for S2", "only when the term increases"]
        ) { try story.step(2, .candidate, term: 4) }
    }

    func testAFollowerMayReleaseAVoteForALoser() throws {
        var story = Story(servers: 7)
        for rival in [4, 5] { try story.step(rival, .candidate, term: 1, vote: rival) }
        try story.step(6, term: 1, vote: 4)
        try story.elect(0, voters: [1, 2, 3], term: 1)
        for server in [4, 6] {
            story.reply(server)
            try story.step(server, term: 1)
            try story.trial(server, term: 1)
            try story.step(server, term: 1, vote: 5)
        }
    }

    func testRejectReleaseOfVoteThatCanStillCount() throws {
        // Neither the leader nor its voter may clear `votedFor` during the term.
        for server in [0, 1] {
            var story = Story()
            try story.elect(0, voters: [1], term: 1)
            assertViolates(.votedTwice, nodes: [server], term: 1, section: "5.2", says: ["had voted for S0"]) {
                try story.step(server, term: 1)
            }
        }
        var story = Story()
        try story.step(0, .candidate, term: 1, vote: 0)
        try story.step(1, term: 1, vote: 0)
        assertViolates(.votedTwice, nodes: [1], term: 1, section: "5.2", says: ["had voted for S0"]) {
            try story.step(1, term: 1)
        }
    }

    func testARestartedServerMayAbstain() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        story.reply(1)
        try story.step(1, term: 1, vote: 1, isRestart: true)
        assertViolates(.votedTwice, nodes: [1], term: 1, section: "5.2", says: ["had voted for S0"]) {
            try story.step(1, term: 1)
        }
    }

    func testADeposedLeaderMayDropItsUncommittedEntries() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(0, term: 2, vote: 1)
    }

    func testHalfOfAnEvenClusterMayCommit() throws {
        var story = Story(servers: 4)
        try story.elect(0, voters: [1, 2], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1])
        try story.step(1, term: 1, vote: 0, log: [1])
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1], commit: 1)
        assertViolates(.committedTooEarly, nodes: [0], term: 1, index: 2, section: "5.3", says: ["only 1 of 4"]) {
            try story.step(0, .leader, term: 1, vote: 0, log: [1, 1], commit: 2)
        }
    }

    func testReleasedVoteDoesNotCountTowardsQuorum() throws {
        var story = Story()
        try story.step(0, .candidate, term: 1, vote: 0)
        try story.step(1, term: 1, vote: 0)
        try story.step(0, term: 1)
        assertViolates(.unelectedLeader, nodes: [0], term: 1, section: "5.2", says: ["with the votes of S1 ("]) {
            try story.step(0, .leader, term: 1)
        }
    }

    func testRejectSecondVoteAfterRestart() throws {
        var story = Story()
        try story.step(2, term: 4, vote: 0)
        story.reply(2)
        try story.step(2, term: 4, vote: 0, isRestart: true)
        assertViolates(.votedTwice, nodes: [2, 0, 1], term: 4, section: "5.2", says: ["votedFor within term 4"]) {
            try story.step(2, term: 4, vote: 1)
        }
    }

    /// A follower may set `votedFor` to the leader of its term. That elects nobody, so it does not matter if the
    /// leader's log is shorter, or if a crash loses the value.
    func testAcceptVotedForSetToElectedLeader() throws {
        var story = Story()
        try story.step(2, term: 1, log: [1, 1])
        try story.elect(0, voters: [1], term: 2, log: [1])
        try story.step(2, term: 2, vote: 0, log: [1, 1])
        story.reply(2)
        try story.trial(2, term: 2, log: [1, 1])
        // A server that voted for the loser may also set `votedFor` to the winner. Its disk must hold one of the two.
        try story.step(1, term: 3, vote: 1, log: [1])
        story.reply(1)
        try story.step(2, .candidate, term: 3, vote: 2, log: [1, 1])
        try story.step(0, term: 3, vote: 2, log: [1])
        try story.step(2, .leader, term: 3, vote: 2, log: [1, 1])
        try story.step(1, term: 3, vote: 2, log: [1])
        try story.trial(1, term: 3, vote: 1, log: [1])
        try story.trial(1, term: 3, vote: 2, log: [1])
        assertViolates(
            .notDurable, nodes: [1], term: 3, section: "Figure 2", says: ["without a vote, but had voted for S1"]
        ) { try story.trial(1, term: 3, log: [1]) }
    }

    func testRejectDecreasingTerm() throws {
        var story = Story()
        try story.step(1, term: 5)
        assertViolates(
            .termWentBack, nodes: [1], term: 3, section: "5.1",
            says: ["S1 went from term 5 back to term 3", "only if it is greater"]
        ) { try story.step(1, term: 3) }
    }

    func testRejectVoteForOlderLastTerm() throws {
        var story = Story()
        try story.step(0, .candidate, term: 3, vote: 0, log: [1, 1, 1])
        try story.step(1, term: 2, log: [1, 2])
        assertViolates(
            .votedForOutdated, nodes: [1, 0], term: 3, section: "5.4.1",
            says: [
                "S1 voted for S0 in term 3, though",
                "its own log ends with index 2 of term 2 and S0's log ends with index 3 "
                    + "of term 1",
                "terms of the last entries first",
            ]
        ) { try story.step(1, term: 3, vote: 0, log: [1, 2]) }
    }

    func testRejectVoteForShorterLog() throws {
        var story = Story()
        try story.step(0, .candidate, term: 3, vote: 0, log: [1])
        try story.step(1, term: 2, log: [1, 1])
        assertViolates(.votedForOutdated, nodes: [1, 0], term: 3, section: "5.4.1", says: ["the lengths only if"]) {
            try story.step(1, term: 3, vote: 0, log: [1, 1])
        }
    }

    func testAcceptVoteForUpToDateLog() throws {
        for own in [[], [1], [1, 1]] {
            var story = Story()
            try story.step(0, .candidate, term: 3, vote: 0, log: [1, 1])
            try story.step(1, term: 3, vote: 0, log: own)
        }
    }
}
