import Lab2RaftGrading
import Lab2RaftSolution

// How soon commands are committed, whatever else is under way.
extension AdverseReplicationTests {
    /// Commands arrive faster than a message travels. The leader must commit earlier commands while later ones are in
    /// flight.
    ///
    /// With odd seeds one follower is disconnected, so the majority never has the same last entry.
    func testSteadyStream() {
        raft(Raft.self, servers: 3, points: 4, stage: .replication) { cluster in
            cluster.conditions.latency = .uniform(.milliseconds(20) ... .milliseconds(30))
            let leader = try await cluster.checkOneLeader()
            if cluster.world.seed % 2 == 1 { cluster.disconnect((leader + 1) % 3) }
            for number in 0..<400 {
                _ = cluster.submit("stream \(number)", to: leader)
                try await cluster.sleep(for: .milliseconds(5))
            }
            try cluster.expectProgress(to: 100, of: 400, in: .seconds(2))
        }
    }

    /// A leader must send new commands at once, and send the batches of a large burst without waiting for heartbeats.
    ///
    /// Fifteen rounds of commands take 1.5 s if they wait for heartbeats. The check is repeated for leaders that were
    /// disconnected with a request in flight and elected again.
    func testCommandsDoNotWaitForHeartbeats() {
        raft(Raft.self, servers: 3, points: 3, stage: .replication) { cluster in
            for term in 0..<6 {
                let leader = try await cluster.checkOneLeader()
                try await cluster.agree(on: "the first, \(term)", servers: 3, retry: true)
                try await cluster.expectCommits(ofRounds: 15, by: leader, within: .milliseconds(700))
                cluster.disconnect(leader)
                _ = cluster.submit("lost, \(term)", to: leader)
                try await cluster.checkOneLeader()
                cluster.connect(leader)
                // It may stand at once when it hears that it leads no more.
                try await cluster.sleep(for: cluster.electionTimeout)
            }
            try await cluster.agree(on: "before a burst", servers: 3, retry: true)
            try await cluster.expectNoRests(inBurstOf: 1100, to: cluster.checkOneLeader())
        }
    }

    /// One follower's replies take three seconds. They must not delay commits, or make the leader send entries again.
    ///
    /// As soon as that follower replies promptly again, the leader must use it, although its late replies are still in
    /// flight.
    func testLateAnswersHoldUpNoCommands() {
        raft(Raft.self, servers: 3, points: 3, stage: .replication) { cluster in
            let leader = try await cluster.checkOneLeader()
            try await cluster.agree(on: "the first", servers: 3, retry: true)
            let (first, second) = ((leader + 1) % 3, (leader + 2) % 3)
            cluster.setLatency(.seconds(3), from: first, to: leader)
            try await cluster.sleep(for: .milliseconds(600))
            try await cluster.expectCommits(
                ofRounds: 15, by: leader, within: .milliseconds(700), while: "the replies of S\(first) take 3 s")

            cluster.setLatency(nil, from: first, to: leader)
            try await cluster.sleep(for: .milliseconds(700))
            cluster.setLatency(.seconds(3), from: second, to: leader)
            try await cluster.sleep(for: .milliseconds(150))
            try await cluster.expectCommits(
                ofRounds: 15, by: leader, within: .milliseconds(700),
                while: "the replies of S\(second) take 3 s, and those of S\(first) did until 0.8 s ago")

            _ = cluster.submit(cluster.randomCommand(length: 100_000), to: leader)
            try await cluster.sleep(for: .milliseconds(150))
            cluster.setLatency(nil, from: second, to: leader)
            // Time enough for who awaits one answer at a time, and gives up after a second.
            try await cluster.sleep(for: .seconds(1))
            let before = cluster.bytesSent
            try await cluster.sleep(for: .seconds(3))
            try cluster.expectBytes(
                cluster.bytesSent - before, within: 0...50_000, to: "stay idle while replies arrive that are 3 s late")
            try await cluster.hearLateOfRefusals()
        }
    }
}

extension RaftCluster {
    /// Of three servers, one lacks a large command, and refuses what a new leader sends it. Its first refusals arrive
    /// when it has long had the command.
    fileprivate func hearLateOfRefusals() async throws {
        let lateReplies = world.mark("a follower's old replies arrive after it has caught up")
        let behind = (try await checkOneLeader() + 1) % size
        disconnect(behind)
        let index = try await agree(on: randomCommand(length: 100_000), servers: size - 1, retry: true)
        // It begins a term of its own, so that there is a new leader, which takes it for up to date.
        try await sleep(for: .milliseconds(1500))
        let answers = MessageMatch.replies(from: [behind], to: Set(0..<size))
        let late = world.messages.hold(answers)
        connect(behind)
        try await sleep(for: .seconds(2))
        let prompt = world.messages.delay(answers, by: .zero)
        defer { for rule in [late, prompt] { rule.end() } }
        // Who awaits one answer at a time, however long, has sent nothing more, and there is nothing to see.
        guard try await world.wait(within: .seconds(2), until: { lastApplied(on: behind) >= index }) else { return }
        // A leader that awaits one reply at a time must first give up on one that is held.
        try await sleep(for: .milliseconds(world.revision.allowsOneRequestAtATime ? 1300 : 300))
        let before = bytesSent
        lateReplies.reach(if: late.heldCount > 0)
        late.end()
        try await sleep(for: .milliseconds(500))
        try expectBytes(
            bytesSent - before, within: 0...50_000,
            to: "stay idle while rejections arrive that S\(behind) had sent before it caught up")
    }
}
