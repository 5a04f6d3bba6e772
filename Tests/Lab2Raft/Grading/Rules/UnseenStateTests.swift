import XCTest

@testable import Lab2RaftRules
@testable import SimulatedWorld

/// One step may handle several messages, so the invariants must allow for intermediate states that they never see.
final class UnseenStateTests: XCTestCase {
    func testUnseenVoteCountsOnlyIfRequested() throws {
        for isAsked in [true, false] {
            var story = Story()
            for server in 0...2 { try story.step(server, term: 0) }
            try story.step(0, .candidate, term: 1, vote: 0)
            if isAsked { story.cluster.noteRequest(at: 1, from: 0) }
            try story.step(1, .candidate, term: 2, vote: 1)
            guard !isAsked else {
                try story.step(0, .leader, term: 1, vote: 0)
                continue
            }
            assertViolates(.unelectedLeader, nodes: [0], term: 1, section: "5.2", says: ["the votes of S0 ("]) {
                try story.step(0, .leader, term: 1, vote: 0)
            }
        }
    }

    func testEntriesAreCheckedWhenTermChangesInSameStep() throws {
        var story = Story()
        try story.elect(0, voters: [1, 2], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.step(1, .candidate, term: 2, vote: 1, log: [1])
        assertViolates(.foreignEntry, nodes: [2, 0], term: 2, index: 2, section: "5.3", says: ["does not have"]) {
            try story.step(2, term: 2, log: [1, 1])
        }
        try story.step(0, term: 2, log: [1, 1])
    }

    func testAcceptLeaderElectedAndDeposedInOneStep() throws {
        var story = Story()
        try story.step(0, .candidate, term: 1, vote: 0)
        try story.step(1, term: 1, vote: 0)
        try story.step(2, .candidate, term: 2, vote: 2)
        try story.step(0, term: 2, log: [1])
        try story.step(1, term: 1, vote: 0, log: [1])
    }

    func testAcceptVoteForLoserAndWinnersEntriesInOneStep() throws {
        var story = Story(servers: 5)
        try story.step(4, term: 0)
        try story.step(3, .candidate, term: 1, vote: 3)
        try story.elect(0, voters: [1, 2], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.step(4, term: 1, vote: 3, log: [1])
    }

    /// S0 is the only voter when it commits index 1. The membership at index 2 also needs S1.
    func testCommitMayUseMembershipReplacedInSameStep() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        story.cluster.electorate = Voters([0, 1])
        try story.step(0, .leader, term: 1, vote: 0, log: [1, 1], commit: 1)
        assertViolates(.committedTooEarly, nodes: [0], term: 1, index: 2, section: "6", says: ["without a quorum"]) {
            try story.step(0, .leader, term: 1, vote: 0, log: [1, 1], commit: 2)
        }
    }
}

/// A membership whose only quorum is all of its voters.
final class Voters: Electorate {
    private let voters: [Int]

    init(_ voters: [Int]) { self.voters = voters }

    func isQuorum(for server: Int, _ condition: (Int) -> Bool) -> Bool { voters.allSatisfy(condition) }
    func hasVote(_ voter: Int, for server: Int) -> Bool { voters.contains(voter) }
    func quorum(for server: Int) -> String { "all voters" }
}
