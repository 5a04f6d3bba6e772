import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2B with faults that MIT's tests lack: duplicated and late messages, one-way link failures, and elections that
/// only one server can win.
final class AdverseReplicationTests: LabTestCase {
    /// Messages arrive in bursts while leaders change, so handlers interleave. The log must stay safe.
    ///
    /// Invariants check the election restriction (`votedForOutdated`), Log Matching (`logMismatch`) and each commit
    /// (`committedTooEarly`).
    func testMessagesArriveTogether() {
        raft(Raft.self, servers: 5, points: 5, stage: .replication) { cluster in
            // Messages are delayed, duplicated, and delivered together every 20 ms, while clients submit commands.
            cluster.conditions.arrivalInterval = .milliseconds(20)
            cluster.conditions.requestDelay = .zero ... .milliseconds(60)
            cluster.conditions.duplication = 0.3
            cluster.submitAtElections()
            async let clients: Void = cluster.submitCommands(for: .seconds(16), pause: .milliseconds(20))
            for _ in 0..<16 {
                // The leader's messages take 600 ms for a while, so they often arrive during the next election.
                let leader = try await cluster.waitForLeader(among: cluster.connectedServers, within: .seconds(1))
                let victim = leader ?? cluster.random(below: 5)
                for server in 0..<5 { cluster.setLatency(.milliseconds(600), from: victim, to: server) }
                try await cluster.sleep(for: .milliseconds(300 + cluster.random(below: 500)))
                for server in 0..<5 { cluster.setLatency(nil, from: victim, to: server) }
                try await cluster.sleep(for: .milliseconds(cluster.random(below: 100)))
            }
            try await clients
        }
    }

    /// A slow service must not delay commits, other servers or elections.
    ///
    /// First the followers' services are slow, and then the leader's. Finally the leader fails while the followers'
    /// services are busy. An invariant checks that each call of `apply` is awaited before the next (`applyOrder`).
    func testSlowServicesHoldUpNobody() {
        raft(Raft.self, servers: 3, points: 1, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let leader = try await cluster.checkOneLeader()
            let term = try cluster.settledTerm()

            // The followers take 500 ms to apply a command. The leader must still commit ten in a second.
            for server in 0..<3 where server != leader { cluster.setServicePause(.milliseconds(500), of: server) }
            for number in 1...10 {
                _ = cluster.submit("slow \(number)", to: leader)
                try await cluster.sleep(for: .milliseconds(100))
            }
            try cluster.expectProgress(to: 11, of: 11, in: .seconds(1))

            // Now the leader takes 3 s to apply each command. The followers must apply new commands, and start no
            // election.
            cluster.setServicePause(.seconds(3), of: leader)
            for server in 0..<3 where server != leader { cluster.setServicePause(.zero, of: server) }
            for number in 1...4 { _ = cluster.submit("slower \(number)", to: leader) }
            try await cluster.sleep(for: .seconds(1))
            try cluster.expectProgress(to: 15, of: 15, in: .seconds(2))
            try await cluster.sleep(for: .seconds(2))
            try cluster.expectSameTerm(term, as: try cluster.settledTerm())

            // The leader is disconnected while both followers are in an `apply` of 8 s. They must elect a leader.
            for server in 0..<3 { cluster.setServicePause(server == leader ? nil : .seconds(8), of: server) }
            _ = cluster.submit("slowest", to: leader)
            try await cluster.sleep(for: .milliseconds(300))
            cluster.disconnect(leader)
            for server in 0..<3 { cluster.setServicePause(nil, of: server) }
            try await cluster.checkOneLeader()
            try await cluster.sleep(for: .seconds(6))
        }
    }

    /// Commands must be committed when every round trip takes 60 ms.
    func testASlowNetwork() {
        raft(Raft.self, servers: 3, points: 2, stage: .replication) { cluster in
            // Every message takes 30 ms. All servers must still apply five commands.
            cluster.world.setLatency(.milliseconds(30) ... .milliseconds(30))
            do {
                for number in 1...5 { try await cluster.agree(on: "slowly, \(number)", servers: 3, retry: true) }
            } catch let failure as LabFailure where failure.kind == .noAgreement {
                throw LabFailure(
                    .noAgreement, nodes: failure.nodes, section: "5.3", message: failure.message,
                    question: """
                        If your calls have timeouts, are they 100 ms or longer? In this test a round trip takes 60 ms.
                        """)
            }
        }
    }

    /// Requests and replies arrive twice, late and in any order. No entry may be lost, and no commit index may
    /// decrease.
    ///
    /// Invariants check that an old request neither removes committed entries (`commitWentBack`) nor lowers the commit
    /// index (`commitIndexDecreased`).
    func testRepeatedAndReorderedMessages() {
        raft(Raft.self, servers: 5, points: 1, stage: .replication) { cluster in
            // For six seconds, clients submit commands while requests are duplicated and replies are delayed.
            cluster.conditions.duplication = 0.5
            cluster.conditions.requestDelay = .zero ... .milliseconds(80)
            cluster.conditions.replyHold = 0.2
            try await cluster.submitCommands(for: .seconds(6), pause: .milliseconds(40))

            // All servers must then apply a new command.
            cluster.conditions.replyHold = 0
            try await cluster.agree(on: "the end", servers: 5, retry: true)
        }
    }

    /// Two of four servers are not a majority, so they must not elect a leader.
    func testEvenCluster() {
        raft(Raft.self, servers: 4, points: 4, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 4, retry: true)
            let leader = try await cluster.checkOneLeader()
            let others = (0..<4).filter { $0 != leader }
            let otherHalf = Array(others[1...])

            // The network splits into two halves.
            cluster.partition([[leader, others[0]], otherHalf])
            // Committing this command is tolerated: every election quorum includes a server of the leader's half.
            try cluster.expectAccepted("with half", by: leader, at: 2...2)

            // The other half must still have no leader after three seconds.
            try await cluster.sleep(for: cluster.electionTimeout * 3)
            try cluster.checkNoLeader(among: otherHalf)
        }
    }

    /// A single server must elect itself, and commit and apply commands, including a burst of 1,100.
    func testClusterOfOne() {
        raft(Raft.self, servers: 1, points: 2, stage: .replication) { cluster in
            // The server is its own majority, so it must commit without any reply.
            for number in 1...5 {
                let index = try await cluster.agree(on: "alone \(number)", servers: 1, retry: false)
                try cluster.expect("alone \(number)", at: number, got: index)
            }

            // A burst of commands follows.
            for number in 6...1105 { _ = cluster.submit("alone \(number)", to: 0) }
            // The wait is generous, because no requirement limits how quickly the commands are applied.
            try await cluster.world.wait(within: .seconds(15)) { cluster.lastApplied >= 1105 }

            // The next command must follow the whole burst.
            let index = try await cluster.agree(on: "the last", servers: 1, retry: false)
            try cluster.expect("the last", at: 1106, got: index)
        }
    }

    /// Empty commands, equal commands and a very long command must all be applied.
    func testCommandsOfAnyBytes() {
        raft(Raft.self, servers: 3, points: 2, stage: .replication) { cluster in
            let leader = try await cluster.checkOneLeader()

            // Empty and repeated commands must each get their own index.
            for (position, command) in ["go on", "", "go on", ""].enumerated() {
                try cluster.expectAccepted(command, by: leader, at: position + 1...position + 1)
            }

            // All servers must apply them, and then a command of 200,000 bytes.
            for (position, command) in [(5, "the last short one"), (6, cluster.randomCommand(length: 200_000))] {
                let index = try await cluster.agree(on: command, servers: 3, retry: false)
                try cluster.expect(command, at: position, got: index)
            }
        }
    }

    /// The log must stay safe while clients submit commands under random partitions, slow servers, and lost, duplicated
    /// and reordered messages.
    ///
    /// Invariants check Leader Completeness (`incompleteLeader`) and State Machine Safety (`applyMismatch`).
    func testReplicationInChaos() {
        raft(Raft.self, servers: 5, points: 6, stage: .replication) { cluster in
            async let clients: Void = cluster.submitCommands(for: .seconds(12))
            try await cluster.run([.messages], for: .seconds(12))
            try await clients
        }
    }
}
