import LabKit
import XCTest

@testable import Lab2RaftRules
@testable import SimulatedWorld

/// Elections and commits must be durable on a quorum, but not on every server.
final class DurableQuorumTests: XCTestCase {
    /// S0 leads term 1 with all votes, and has committed an entry that all have in memory.
    /// - Parameter saved: the servers that have persisted the vote and the entry; the others' disks are empty.
    private func check(saved: [Int], commit: Int = 1) throws -> DurableQuorum {
        var story = Story()
        try story.elect(0, voters: [1, 2], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        for server in 1...2 { try story.step(server, term: 1, vote: 0, log: [1]) }
        try story.step(0, .leader, term: 1, vote: 0, log: [1], commit: commit)
        return DurableQuorum(in: story.cluster, suspicion: LabFailure(.notDurable, message: "")) { server, look in
            let isSaved = saved.contains(server)
            look(isSaved ? story.cluster.servers[server].state : RaftStates.follower(term: 0)) { _ in isSaved ? 1 : nil
            }
        }
    }

    func testAcceptStateSavedOnQuorum() throws {
        var votes = try check(saved: [1, 2], commit: 0)
        try votes.didSendRequest(0)
        try check(saved: [1, 2]).checkEntries(committedBy: 0)
    }

    func testRejectElectionWithUnsavedVotes() throws {
        var votes = try check(saved: [0], commit: 0)
        assertViolates(
            .notDurable, nodes: [1, 2, 0], term: 1, section: "Figure 2",
            says: [
                "S0 was elected in term 1", "only S0 would restart", "or with a later term",
                "S0 would restart in term 1 with a vote for S0.", "S1, S2 would restart in term 0 without a vote.",
                "or not restored, on S1, S2",
            ]
        ) { try votes.didSendRequest(0) }
    }

    func testRejectCommitOfUnsavedEntries() throws {
        assertViolates(
            .notDurable, nodes: [0, 2], term: 1, index: 1, section: "Figure 2",
            says: [
                "S0 committed the entries up to index 1", "only S1 would restart with them in term 1 or later",
                "a majority of 3 is 2", "S1 would restart in term 1 with a log up to index 1.",
            ]
        ) { try check(saved: [1]).checkEntries(committedBy: 0) }
    }
}
