import Lab2RaftGrading
import Lab2RaftSolution

// How quickly commands are committed while other messages are in flight.
extension AdverseReplicationTests {
    /// Commands arrive faster than a message travels. The leader must commit earlier commands while later ones are in
    /// flight.
    ///
    /// With odd seeds one follower is disconnected, so every commit needs the other, which always lags the leader.
    func testSteadyStream() {
        raft(Raft.self, servers: 3, points: 2, stage: .replication) { cluster in
            // A round trip takes about 50 ms.
            cluster.conditions.latency = .uniform(.milliseconds(20) ... .milliseconds(30))
            let leader = try await cluster.checkOneLeader()
            if cluster.world.seed % 2 == 1 { cluster.disconnect((leader + 1) % 3) }

            // A command arrives every 5 ms for two seconds.
            for number in 0..<400 {
                _ = cluster.submit("stream \(number)", to: leader)
                try await cluster.sleep(for: .milliseconds(5))
            }

            // At least a quarter of the commands must have been applied by now.
            try cluster.expectProgress(to: 100, of: 400, in: .seconds(2))
        }
    }

    /// A leader must send new commands at once, and send the batches of a large burst without waiting for heartbeats.
    ///
    /// Fifteen rounds of commands take 1.5 s if they wait for heartbeats. The check is repeated for leaders that were
    /// disconnected with a request in flight and elected again.
    func testCommandsDoNotWaitForHeartbeats() {
        raft(Raft.self, servers: 3, points: 2, stage: .replication) { cluster in
            for term in 0..<6 {
                // The leader must commit fifteen rounds of one to three commands within 700 ms.
                let leader = try await cluster.checkOneLeader()
                try await cluster.agree(on: "the first, \(term)", servers: 3, retry: true)
                try await cluster.expectCommits(ofRounds: 15, by: leader, within: .milliseconds(700))

                // The leader is disconnected with a request in flight, and replaced. It may lead again in a later
                // round.
                cluster.disconnect(leader)
                _ = cluster.submit("lost, \(term)", to: leader)
                try await cluster.checkOneLeader()
                cluster.connect(leader)
                // Let the cluster settle, because a deposed leader may start an election at once.
                try await cluster.sleep(for: cluster.electionTimeout)
            }

            // A single command must not wait for a heartbeat either, and neither must the batches of a burst.
            try await cluster.agree(on: "before a burst", servers: 3, retry: true)
            try await cluster.expectCommits(ofSingleCommands: 15, within: .milliseconds(700))
            try await cluster.expectNoRests(inBurstOf: 1100, to: cluster.checkOneLeader())
        }
    }

    /// One follower's replies take three seconds. They must not delay commits, or make the leader send entries again.
    ///
    /// As soon as that follower replies promptly again, the leader must use it, although its late replies are still in
    /// flight.
    func testLateAnswersHoldUpNoCommands() {
        raft(Raft.self, servers: 3, points: 1, stage: .replication) { cluster in
            let leader = try await cluster.checkOneLeader()
            try await cluster.agree(on: "the first", servers: 3, retry: true)
            let first = (leader + 1) % 3
            let second = (leader + 2) % 3

            // The first follower's replies become slow. The leader must commit promptly with the second.
            cluster.setLatency(.seconds(3), from: first, to: leader)
            let idleStart = cluster.world.now
            let beforeIdle = cluster.traffic
            try await cluster.sleep(for: .milliseconds(600))
            let idle = cluster.idleTraffic(of: leader, from: idleStart, beforeIdle)
            try await cluster.expectCommits(
                ofRounds: 15, by: leader, within: .milliseconds(700), while: "the replies of S\(first) take 3 s")

            // The followers swap roles. The leader must use the first, although its old replies are still in flight.
            cluster.setLatency(nil, from: first, to: leader)
            try await cluster.sleep(for: .milliseconds(700))
            cluster.setLatency(.seconds(3), from: second, to: leader)
            try await cluster.sleep(for: .milliseconds(150))
            try await cluster.expectCommits(
                ofRounds: 15, by: leader, within: .milliseconds(700),
                while: "the replies of S\(second) take 3 s, and those of S\(first) did until 0.8 s ago")

            // A large command is replicated, and the second follower's new replies become prompt again.
            _ = cluster.submit(cluster.randomCommand(length: 100_000), to: leader)
            try await cluster.sleep(for: .milliseconds(150))
            cluster.setLatency(nil, from: second, to: leader)
            // Allow one second for a stop-and-wait leader to time out on its pending request.
            try await cluster.sleep(for: .seconds(1))

            // The old replies arrive. They must not make the leader send the large command again.
            let before = cluster.traffic
            try await cluster.sleep(for: .seconds(3))
            try cluster.expectBytes(
                since: before, atMost: 50_000, given: idle, to: "stay idle while replies arrive that are 3 s late")

            // Old rejections must not make the leader resend the command either.
            try await cluster.expectNoResendAfterLateRejections()
        }
    }

    /// Streams of commands arrive with gaps from 0.2 ms to 440 ms, while a round trip takes from 0.02 ms to 60 ms. The
    /// leader must keep committing (2B.20) and stay the leader (2B.22).
    func testCommandRates() {
        raft(Raft.self, servers: 3, points: 0, stage: .replication) { try await $0.runStreamsAtAllRates() }
    }
}

extension RaftCluster {
    /// A follower lacks a large command, so it rejects a new leader's requests. These rejections arrive after it has
    /// caught up, and the leader must not send the command again.
    fileprivate func expectNoResendAfterLateRejections() async throws {
        let lateReplies = world.mark("a follower's old replies arrive after it has caught up")
        let behind = (try await checkOneLeader() + 1) % size
        disconnect(behind)
        let index = try await agree(on: randomCommand(length: 100_000), servers: size - 1, retry: true)

        // The follower's newer term will force an election, whose winner assumes that all logs match its own.
        try await sleep(for: .milliseconds(1500))

        // The follower returns, and the network holds its rejections.
        let answers = MessageMatch.replies(from: [behind], to: Set(0..<size))
        let late = world.messages.hold(answers)
        connect(behind)
        try await sleep(for: .seconds(2))

        // Its later replies arrive normally, so it catches up.
        let prompt = world.messages.delay(answers, by: .zero)
        defer { for rule in [late, prompt] { rule.end() } }
        // If the leader waits indefinitely for each reply, it has sent nothing more, and there is nothing to check.
        guard try await world.wait(within: .seconds(2), until: { lastApplied(on: behind) >= index }) else { return }
        // A leader that awaits one reply at a time must first give up on the held reply.
        try await sleep(for: .milliseconds(1300))

        // The old rejections arrive.
        let before = bytesSent
        lateReplies.reach(if: late.heldCount > 0)
        late.end()
        try await sleep(for: .milliseconds(500))
        try expectBytes(
            bytesSent - before, within: 0...50_000,
            to: "stay idle while rejections arrive that S\(behind) had sent before it caught up")
    }
}
