import Harness
import Lab2RaftGrading
import LabKit

/// Lab 2A and MIT3A: MIT's tests of leader election (sections 5.1, 5.2 and 5.4.1 of the Raft paper).
///
/// Besides a test's own checks, the graders check Raft's invariants throughout, and that the cluster recovers at the
/// end. See Sources/Lab2Raft/HANDOUT.md#what-is-checked
extension RaftScenarios {
    /// Three new servers must elect a leader, and keep the same term while nothing fails.
    package func testInitialElection() {
        run(servers: 3, stage: .election) { cluster in
            // The servers start in term 0, and must elect a leader.
            try cluster.expectFirstBoot()
            let leader = try await cluster.checkOneLeader()

            // After its first heartbeat, all servers must be in the leader's term.
            try await cluster.sleep(for: .milliseconds(50))
            let term = try cluster.checkTerms()
            try cluster.expectFirstTerm(term, of: leader)

            // Nothing fails for two seconds, so there should be no further election.
            try await cluster.sleep(for: cluster.electionTimeout * 2)
            try cluster.expectSameTerm(term, as: try cluster.checkTerms())
            try await cluster.checkOneLeader()
        }
    }

    /// A new leader must replace a disconnected one, and no leader may be elected without a majority.
    package func testReElection() {
        run(servers: 3, stage: .election) { cluster in
            // The leader is disconnected. The other two must elect a new one.
            let first = try await cluster.checkOneLeader()
            cluster.disconnect(first)
            try await cluster.checkOneLeader()

            // The old leader returns. There must still be a leader, and only one in each term.
            cluster.connect(first)
            let second = try await cluster.checkOneLeader()
            if second != first {
                // The old leader has a second in all to learn of its successor (2A.21).
                try await cluster.world.wait(within: .milliseconds(550)) { cluster.status(of: first)?.isLeader != true }
            }

            // Two servers are disconnected. The third has no majority, so it must not become the leader.
            let other = (second + 1) % cluster.size
            cluster.disconnect(second)
            cluster.disconnect(other)
            try await cluster.sleep(for: cluster.electionTimeout * 2)
            try cluster.checkNoLeader()

            // One server reconnects, which makes a majority again.
            cluster.connect(other)
            try await cluster.checkOneLeader()

            // The last server reconnects, and there must still be a leader.
            cluster.connect(second)
            try await cluster.checkOneLeader()
        }
    }

    /// Seven servers must have a leader in each of nine rounds, with up to three of them disconnected.
    ///
    /// Invariants check that no server votes twice in a term (`votedTwice`), and that no term has two leaders
    /// (`twoLeaders`).
    package func testManyElections() {
        run(servers: 7, stage: .election) { cluster in
            try await cluster.checkOneLeader()
            for _ in 0..<9 {
                // Up to three random servers are disconnected. The others must keep their leader or elect one.
                let victims = (0..<3).map { _ in cluster.random(below: cluster.size) }
                for victim in victims { cluster.disconnect(victim) }
                try await cluster.checkOneLeader()
                for victim in victims { cluster.connect(victim) }
            }

            // All servers are connected again.
            try await cluster.checkOneLeader()
        }
    }
}
