import Lab3KVRaftGrading
import Lab3KVRaftSolution

// Snapshots that a leader sends to its followers.
extension AdverseSnapshotTests {
    /// A write and a get wait on a deposed leader when a snapshot that covers their indexes arrives. The server must
    /// not answer either from the snapshot.
    ///
    /// Other commands were committed at those indexes, so the write has not been executed. The snapshot is also too old
    /// for the get, because more was written after it.
    func testASnapshotAnswersNobody() {
        keyValue(KVServer.self, Clerk.self, maxRaftState: 200, isTimed: true, points: 4) { cluster in
            for round in 0..<8 {
                let client = cluster.makeClient()
                let reader = cluster.makeClient()
                let other = cluster.makeClient()
                try await client.put("k", "begin \(round)")
                try await reader.get("k")

                // The leader is cut off with two clients, while the majority commits and compacts twenty puts.
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.servers.partition([[leader], others])
                for client in [client, reader] { cluster.setReach(of: client, to: [leader]) }
                cluster.setReach(of: other, to: others)
                for number in 0..<20 { try await other.put("other", "\(round).\(number)") }

                // An append and a get wait on the old leader. The get must return the last of those puts.
                async let write: Void = client.append("k", " and more")
                async let read: Void = reader.expect("\(round).19", at: "other")
                try await cluster.sleep(for: .milliseconds(30))

                // The network heals, and the new leader sends its snapshot.
                cluster.servers.heal()
                try await cluster.sleep(for: .milliseconds(150))

                // Both clerks must retry, and the append must take effect once.
                for client in [client, reader, other] { cluster.setReach(of: client, to: Array(0..<cluster.size)) }
                _ = try await (write, read)
                try await other.expect("begin \(round) and more", at: "k")
            }
        }
    }

    /// A new leader must not send its snapshot to a follower that already has it and lacks only later entries, or none.
    ///
    /// This also holds if the follower has conflicting entries after the snapshot, or if its reply to an older snapshot
    /// arrives late.
    func testANewLeaderSendsNobodyItsSnapshot() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1000, isTimed: true, points: 2) { cluster in
            let election = cluster.world.mark("a leader is elected when all servers have the same snapshot")
            let catchUp = cluster.world.mark("a server returns and needs only entries after the leader's snapshot")
            let lateReply = cluster.world.mark("a follower's old replies arrive after it has caught up")

            // All servers build a snapshot of 80,000 bytes.
            let client = cluster.makeClient()
            let value = String(repeating: "v", count: 2000)
            for number in 0..<40 {
                try await client.put("\(number)", value)
                try await cluster.sleep(for: .milliseconds(50))
            }
            // Wait for all followers to catch up, so that a snapshot transfer still in progress does not count towards
            // the traffic limit below.
            let areCaughtUp = try await cluster.world.wait(within: .seconds(5)) {
                Set((0..<cluster.size).map { cluster.servers.inspect($0)?.commitIndex }).count == 1
            }
            guard areCaughtUp else { return }

            // All servers restart. The election and an idle second must cost less than half a snapshot.
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            cluster.servers.startAll()
            let before = cluster.servers.bytesSent
            let end = cluster.servers.inspect(0)?.lastIndex ?? 0
            try await cluster.servers.checkOneLeader()
            try await cluster.sleep(for: .seconds(1))
            let purpose = "elect a leader and stay idle when all servers have the same snapshot of 80,000 bytes"
            try cluster.servers.expectBytes(cluster.servers.bytesSent - before, within: 0...40_000, to: purpose)
            election.reach()

            // The same traffic limit applies when a server reconnects with a missing or conflicting entry.
            for isWrong in [false, true] {
                try await cluster.reconnectOldLeader(
                    withWrongEntries: isWrong, behind: end, by: client, reaching: catchUp)
            }

            // The same traffic limit applies when replies to an older snapshot arrive late.
            try await cluster.expectNoResendAfterLateReply(by: client, reaching: lateReply)
        }
    }

    /// A snapshot with a 98,000-byte value reaches a follower over a network that duplicates and reorders requests. It
    /// must replace the follower's whole state.
    ///
    /// The follower then becomes the leader, and a client reads the values from it.
    func testALargeSnapshotReplacesAll() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 20_000, isTimed: true, points: 3) { cluster in
            // All servers store two values.
            let client = cluster.makeClient()
            let part = cluster.world.randomWord(length: 7000)
            for key in ["emptied", "replaced"] { try await client.put(key, "old") }
            for key in ["emptied", "replaced"] { try await client.get(key) }
            try await cluster.sleep(for: .milliseconds(200))

            // A follower is disconnected, while both values change and a long one is added.
            let behind = (try await cluster.servers.checkOneLeader() + 1) % cluster.size
            cluster.servers.disconnect(behind)
            try await client.put("emptied", "")
            try await client.put("replaced", "new")
            for _ in 0..<14 { try await client.append("long", part) }

            // The follower reconnects and receives the snapshot, while requests are duplicated and reordered.
            let usual = cluster.servers.conditions
            cluster.servers.conditions.duplication = 0.5
            cluster.servers.conditions.requestDelay = .zero ... .milliseconds(20)
            cluster.servers.connect(behind)
            try await cluster.world.wait(within: .seconds(30)) {
                cluster.servers.inspect(behind)?.commitIndex == cluster.servers.commitCount
            }
            cluster.servers.conditions = usual

            // The follower becomes the leader, and must return the new values.
            try await cluster.forceElection(of: behind)
            try await client.expect("", at: "emptied")
            try await client.expect("new", at: "replaced")
            try await client.expect(String(repeating: part, count: 14), at: "long")
        }
    }
}

extension KVCluster {
    /// Holds a follower's first replies until it has caught up and the leader has newer snapshots.
    fileprivate func expectNoResendAfterLateReply(by client: KVClient<Clerk>, reaching mark: Mark) async throws {
        setReach(of: client, to: Array(0..<size))
        let leader = try await servers.checkOneLeader()
        let behind = (leader + 1) % size
        let value = String(repeating: "w", count: 2000)

        // A follower misses three puts. It restarts and receives a snapshot, but the network holds its replies.
        servers.crash(behind)
        for number in 0..<3 { try await client.put("\(number)", value) }
        let answers = MessageMatch.replies(from: [behind], to: [leader])
        let late = world.messages.hold(answers)
        servers.start(behind)
        try await sleep(for: .milliseconds(250))

        // Its later replies arrive normally, because the newer rule takes precedence.
        world.messages.delay(answers, by: .zero)
        for number in 0..<3 {
            try await sleep(for: .milliseconds(300))
            try await client.put("\(number)", value)
        }
        let areCaughtUp = try await world.wait(within: .seconds(1)) {
            Set((0..<size).map { servers.inspect($0)?.commitIndex }).count == 1
        }
        guard areCaughtUp else { return }
        try await sleep(for: .milliseconds(300))

        // The old replies arrive, and must not make the leader send a snapshot again.
        let before = servers.bytesSent
        mark.reach(if: late.heldCount > 0)
        late.end()
        try await sleep(for: .seconds(1))
        try servers.expectBytes(
            servers.bytesSent - before, within: 0...40_000,
            to: "stay idle when old replies arrive from S\(behind), which has since acknowledged all 80,000 bytes")
    }

    /// Restarts the other servers with very slow clocks, so that the given server's election timer expires first.
    fileprivate func forceElection(of nextLeader: Int) async throws {
        let election = world.mark("the follower that was behind becomes the leader")
        let others = (0..<size).filter { $0 != nextLeader }
        for server in others {
            servers.setClockRate(0.05, of: server)
            servers.restart(server)
        }
        var isElected = try await world.wait(within: .seconds(3)) { servers.status(of: nextLeader)?.isLeader == true }
        if !isElected {
            isElected = try await servers.forceElection(of: nextLeader)
        }
        election.reach(if: isElected)
        for server in others { servers.setClockRate(1, of: server) }
    }

    /// Reconnects an old leader that lacks the last entry and may have conflicting ones. The new leader must repair
    /// that log with entries, without sending its snapshot.
    /// - Parameter end: the last log index when all servers last restarted.
    fileprivate func reconnectOldLeader(
        withWrongEntries: Bool, behind end: Int, by client: KVClient<Clerk>, reaching mark: Mark
    ) async throws {
        let stranded = makeClient()
        try await stranded.put("k", "with all")
        let leader = try await servers.checkOneLeader()
        let others = (0..<size).filter { $0 != leader }
        setReach(of: stranded, to: withWrongEntries ? [leader] : [])
        setReach(of: client, to: others)
        servers.disconnect(leader)
        let write = Task { try await stranded.put("k", "given up") }
        try await sleep(for: .milliseconds(100))
        stranded.leave()
        write.cancel()
        try await client.put("k", "in its place")
        // Force an election, so that `nextIndex` for the disconnected server is reset to the end of the log.
        servers.restart(try await servers.checkOneLeader(among: others))
        try await servers.checkOneLeader(among: others)
        let before = servers.bytesSent
        servers.connect(leader)
        try await sleep(for: .seconds(2))
        // Skip the check if a server has compacted further, because sending that snapshot may be necessary.
        guard others.allSatisfy({ servers.inspect($0)?.snapshotIndex ?? .max <= end }) else { return }
        mark.reach()
        try servers.expectBytes(
            servers.bytesSent - before, within: 0...40_000,
            to: "catch up S\(leader), which has the same snapshot of 80,000 bytes and needs only the entries after it")
    }
}
