import Harness
import Lab2RaftGrading
import LabKit

/// Lab 2C and MIT3C: MIT's tests of persistence (Figure 2 and section 5.4 of the Raft paper).
///
/// In every test, invariants check that a server saves its term, vote and log before it relies on them (`notDurable`),
/// and that each leader has all committed entries (`incompleteLeader`).
extension RaftScenarios {
    /// The cluster must keep committing after restarts of all servers, of the leader, and of a follower.
    package func testPersist1() {
        run(servers: 3) { cluster in
            // All servers restart after one command, and must then commit another.
            try await cluster.agree(on: "before", servers: 3, retry: true)
            for server in 0..<3 { cluster.crash(server) }
            cluster.startAll()
            try await cluster.agree(on: "after all restarted", servers: 3, retry: true)

            // The leader restarts.
            let first = try await cluster.checkOneLeader()
            cluster.restart(first)
            try await cluster.agree(on: "after the leader restarted", servers: 3, retry: true)

            // The leader is disconnected, misses a command, and restarts.
            let second = try await cluster.checkOneLeader()
            cluster.disconnect(second)
            try await cluster.agree(on: "while the leader is cut off", servers: 2, retry: true)
            cluster.restart(second)
            // The restarted server must learn what was committed while it was away.
            _ = try await cluster.waitForCommit(at: 4, servers: 3)

            // The same happens to a follower.
            let follower = (try await cluster.checkOneLeader() + 1) % 3
            cluster.disconnect(follower)
            try await cluster.agree(on: "while a follower is cut off", servers: 2, retry: true)
            cluster.restart(follower)
            try await cluster.agree(on: "after the follower restarted", servers: 3, retry: true)
        }
    }

    /// Committed entries must survive when consecutive majorities overlap in only one restarted server.
    package func testPersist2() {
        run(servers: 5) { cluster in
            for round in 0..<5 {
                // All five servers apply a command.
                try await cluster.agree(on: "round \(round), all", servers: 5, retry: true)
                let leader = try await cluster.checkOneLeader()
                func server(_ offset: Int) -> Int { (leader + offset) % 5 }

                // Two followers miss the next command. Then the three servers that have it are disconnected.
                cluster.disconnect(server(1))
                cluster.disconnect(server(2))
                try await cluster.agree(on: "round \(round), three", servers: 3, retry: true)
                cluster.disconnect(leader)
                cluster.disconnect(server(3))
                cluster.disconnect(server(4))

                // The two outdated servers restart, and then one that has the command. Only that one may be elected.
                cluster.restart(server(1))
                cluster.restart(server(2))
                try await cluster.sleep(for: cluster.electionTimeout)
                cluster.restart(server(3))
                try await cluster.agree(on: "round \(round), another three", servers: 3, retry: true)

                // The other two servers reconnect, and must catch up.
                cluster.connect(server(4))
                cluster.connect(leader)
            }
            try await cluster.agree(on: "the end", servers: 5, retry: true)
        }
    }

    /// A leader and a follower crash. The restarted leader must continue with a server that missed a committed entry.
    package func testPersist3() {
        run(servers: 3) { cluster in
            // One follower is disconnected, and misses the second command.
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let leader = try await cluster.checkOneLeader()
            let follower = (leader + 1) % 3
            let absent = (leader + 2) % 3
            cluster.disconnect(absent)
            try await cluster.agree(on: "without the third", servers: 2, retry: true)

            // Both servers that have the command crash.
            cluster.crash(leader)
            cluster.crash(follower)

            // The old leader restarts. It must restore the command from its disk, and pass it to the third server.
            cluster.connect(absent)
            cluster.start(leader)
            try await cluster.agree(on: "with the third", servers: 2, retry: true)

            // The follower restarts too, and must catch up.
            cluster.start(follower)
            try await cluster.agree(on: "with all again", servers: 3, retry: true)
        }
    }

    /// Leaders crash in 1,000 rounds, often just after they accept a command, as in Figure 8. The logs must agree at
    /// the end.
    ///
    /// Invariants check each commit (`committedOldTerm`), and that all servers apply the same commands
    /// (`applyMismatch`).
    package func testFigure8() {
        run(servers: 5) { cluster in
            try await cluster.agree(on: "the first", servers: 1, retry: true)
            for iteration in 0..<1000 {
                // Every server is offered a command, which only a leader accepts.
                var leader: Int?
                for server in 0..<5 {
                    let submission = cluster.submit("command \(iteration) at \(server)", to: server)
                    if submission?.isLeader == true { leader = server }
                }

                // The leader crashes, perhaps before it has replicated the command.
                try await cluster.pauseBriefly()
                if let leader { cluster.crash(leader) }

                // If no majority is running, a random server may restart.
                if cluster.runningServers.count < 3 {
                    let server = cluster.random(below: 5)
                    if !cluster.isRunning(server) { cluster.start(server) }
                }
            }

            // All servers run again, and must apply the whole log and a new command.
            cluster.startAll()
            try await cluster.agree(on: "the last", servers: 5, retry: true)
        }
    }

    /// Five concurrent clients must get 246 commands committed while one message in ten is lost.
    package func testUnreliableAgree() {
        run(servers: 5, isUnreliable: true) { cluster in
            // Each of 49 rounds submits five commands at once. At least one server must apply each of them.
            try await withThrowingTaskGroup(of: Void.self) { group in
                for round in 1..<50 {
                    for client in 0..<4 {
                        group.addTask {
                            try await cluster.agree(on: "round \(round), client \(client)", servers: 1, retry: true)
                        }
                    }
                    try await cluster.agree(on: "round \(round)", servers: 1, retry: true)
                }
                try await group.waitForAll()
            }

            // The network becomes reliable, and all servers must catch up.
            cluster.conditions.setUnreliable(false)
            try await cluster.agree(on: "the end", servers: 5, retry: true)
        }
    }

    /// Leaders are disconnected in 1,000 rounds while messages are lost and replies arrive seconds late. A final
    /// command must still be committed.
    ///
    /// Replies are delayed and reordered from round 200 on. The invariants are those of `testFigure8`.
    package func testFigure8Unreliable() {
        run(servers: 5, isUnreliable: true) { cluster in
            try await cluster.agree(on: "the first", servers: 1, retry: true)
            for iteration in 0..<1000 {
                if iteration == 200 { cluster.conditions.setLongReordering(true) }

                // Every server is offered a command, so disconnected leaders collect entries that they cannot commit.
                var leader: Int?
                for server in 0..<5 {
                    let submission = cluster.submit("command \(iteration) at \(server)", to: server)
                    if submission?.isLeader == true, cluster.isConnected(server) { leader = server }
                }

                // Half of the time, the leader is disconnected. If no majority is left, a random server may return.
                try await cluster.pauseBriefly()
                if let leader, cluster.chance(0.5) { cluster.disconnect(leader) }
                if cluster.connectedCount < 3 { cluster.connect(cluster.random(below: 5)) }
            }

            // All servers return. The leader has 10 s to repair their logs, although the network is still faulty.
            for server in 0..<5 { cluster.connect(server) }
            try await cluster.agree(on: "the last", servers: 5, retry: true)
        }
    }

    /// Clients submit commands while servers crash, restart and disconnect. No applied command may be lost.
    package func testReliableChurn() {
        run(servers: 5) { cluster in try await cluster.churn() }
    }

    /// Clients submit commands while servers crash, restart and disconnect, and one message in ten is lost. No applied
    /// command may be lost.
    package func testUnreliableChurn() {
        run(servers: 5, isUnreliable: true) { cluster in try await cluster.churn() }
    }
}

extension RaftCluster {
    /// The pause between two iterations of Figure 8: mostly a few milliseconds, sometimes up to half a second.
    fileprivate func pauseBriefly() async throws {
        let longest = chance(0.1) ? electionTimeout / 2 : .milliseconds(13)
        try await sleep(for: world.random.duration(in: .zero...longest))
    }

    /// The scenario of `testReliableChurn` and `testUnreliableChurn`.
    fileprivate func churn() async throws {
        // Three clients submit commands during the faults, and record which of them were applied.
        let isOver = Flag()
        let seen = try await withThrowingTaskGroup(of: [String].self) { clients in
            for number in 0..<3 {
                clients.addTask { try await self.runChurnClient(number, until: isOver) }
            }
            try await injectRandomFaults()
            isOver.isSet = true
            return try await clients.reduce(into: []) { $0 += $1 }
        }

        // All servers must now apply the whole log, and it must contain every recorded command.
        try await sleep(for: electionTimeout)
        let last = try await agree(on: "the end of the churn", servers: size, retry: true)
        var log: Set<String> = []
        for index in 1...last {
            guard let command = try await waitForCommit(at: index, servers: size) else { continue }
            log.insert(command)
        }
        try expectAll(seen, in: log, seenBy: "its client saw it applied")
    }

    /// Cuts off, restarts and crashes servers for 14 seconds, then brings all back.
    private func injectRandomFaults() async throws {
        for _ in 0..<20 {
            if chance(0.2) { disconnect(random(below: size)) }
            if chance(0.5) {
                let server = random(below: size)
                start(server)
            }
            if chance(0.2) { crash(random(below: size)) }
            // This is shorter than an election timeout, so the next fault can come before the cluster has reacted.
            try await sleep(for: electionTimeout * 7 / 10)
        }
        try await sleep(for: electionTimeout)
        conditions.setUnreliable(false)
        startAll()
    }

    /// A client: submits to every server, and waits a while for its command to be applied.
    /// - Returns: the commands that it saw applied.
    private func runChurnClient(_ number: Int, until isOver: Flag) async throws -> [String] {
        var applied: [String] = []
        var count = 0
        while !isOver.isSet {
            count += 1
            let command = "client \(number), command \(count)"
            var index: Int?
            for server in 0..<size {
                if let submission = submit(command, to: server), submission.isLeader { index = submission.index }
            }
            guard let index else {
                try await sleep(for: .milliseconds(79 + 17 * number))
                continue
            }
            for pause in [10, 20, 50, 100, 200] {
                if let found = self.command(at: index) {
                    if found == command { applied.append(command) }
                    break
                }
                try await sleep(for: .milliseconds(pause))
            }

            // Pause, so that a fast Raft does not build a huge log. MIT's clients need no pause, because most solutions
            // there replicate only with each heartbeat.
            try await sleep(for: .milliseconds(20 + random(below: 40)))
        }
        return applied
    }
}
