import Lab2RaftSolution
import LabHarness

/// A hidden test: followers that crash and come back, one after the other, must not disturb a leader.
final class Lab2AHiddenLeaderTests: LabTestCase {
    func testLeaderSurvivesOthersComingAndGoing() {
        raft(Raft.self, servers: 5, points: 10, stage: .election) { cluster in
            let leader = try await cluster.checkOneLeader()
            for follower in 0..<5 where follower != leader {
                cluster.crash(follower)
                try await cluster.sleep(for: .milliseconds(300))
                cluster.start(follower)
                try await cluster.sleep(for: .milliseconds(300))
            }
            let last = try await cluster.checkOneLeader()
            if last != leader {
                throw LabFailure(
                    .unstableTerm, nodes: [leader, last],
                    message: "S\(last) became the leader, although S\(leader) never failed.",
                    question: "Does a restarted server wait for a full election timeout?")
            }
        }
    }
}
