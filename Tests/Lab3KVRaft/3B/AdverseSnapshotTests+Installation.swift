import Lab2RaftSolution
import Lab3KVRaftGrading
import Lab3KVRaftSolution

// Snapshots that a leader sends to its followers.
extension AdverseSnapshotTests {
    /// Snapshots arrive twice and late while the log grows, and the rejection of one arrives in a later term. Every
    /// follower must catch up.
    func testRepeatedAndLateSnapshots() {
        raft(Raft.self, servers: 3, points: 5) { cluster in
            // Servers fall behind and need snapshots, while requests are duplicated and delayed. An invariant checks
            // that no service goes back to an older snapshot (`applyOrder`).
            cluster.conditions.duplication = 0.5
            cluster.conditions.requestDelay = .zero ... .milliseconds(150)
            try await cluster.runWithSnapshots(victims: .disconnected, rounds: 12)

            // On a normal network, a late rejection must not be mistaken for a success.
            cluster.conditions.duplication = 0
            cluster.conditions.requestDelay = nil
            try await cluster.expectCatchUpAfterLateRejection()
        }
    }

    /// A follower whose replies are lost receives the leader's snapshot repeatedly. InstallSnapshot must reset its
    /// election timer.
    ///
    /// Later the follower starts elections, and the leader learns the new term only from one reply to InstallSnapshot.
    func testAMuteFollowerThatNeedsASnapshot() {
        raft(Raft.self, servers: 3, points: 2) { cluster in
            let reply = cluster.world.mark("a follower that needs a snapshot reaches its leader only with a reply")
            cluster.snapshotInterval = 5
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let leader = try await cluster.checkOneLeader()
            let mute = (leader + 1) % 3

            // A follower misses entries that the leader compacts. It is down, so that its term does not advance.
            cluster.crash(mute)
            for number in 0..<20 { try await cluster.agree(on: "with two, \(number)", servers: 2, retry: true) }

            // It restarts, but its replies are lost, so it receives only snapshots. It must start no election.
            for server in 0..<3 where server != mute { cluster.setLink(from: mute, to: server, isUp: false) }
            cluster.start(mute)
            try await cluster.sleep(for: .milliseconds(300))
            try await cluster.expectNoElection(by: mute, under: leader) { try await cluster.sleep(for: .seconds(4)) }

            // Now the follower receives nothing, and moves to a newer term.
            cluster.setLink(from: leader, to: mute, isUp: false)
            try await cluster.sleep(for: .seconds(2))

            // The follower rejects a snapshot, and only that reply can reach the leader.
            cluster.world.messages.drop(.requests(from: [mute], to: Set(0..<3)))
            let answer = cluster.world.messages.hold(.replies(from: [mute], to: [leader]))
            cluster.heal()
            try await cluster.world.wait(within: .seconds(1)) { answer.heldCount > 0 }
            cluster.setLink(from: leader, to: mute, isUp: false)
            reply.reach(if: answer.heldCount > 0)

            // The reply arrives. An invariant checks that the leader steps down (`termIgnored`).
            answer.end()
            try await cluster.sleep(for: .milliseconds(600))

            // Whichever server needs a snapshot and does not reply, the leader must still serve the other follower.
            try await cluster.letEachServerLag()
        }
    }

    /// A leader of an older term sends snapshots. The receiver must reject them, and must not reset its election timer.
    func testSnapshotsOfAnOlderTermChangeNothing() {
        raft(Raft.self, servers: 3, points: 1) { cluster in
            let staleLeader = cluster.world.mark("a server that needs a snapshot is in a newer term than the leader")
            cluster.snapshotInterval = 5
            try await cluster.agree(on: "with all", servers: cluster.size, retry: true)

            // A disconnected follower misses entries that the leader compacts, and gets ahead in terms.
            let behind = (try await cluster.checkOneLeader() + 1) % cluster.size
            cluster.disconnect(behind)
            for number in 0..<20 {
                try await cluster.agree(on: "with two, \(number)", servers: cluster.size - 1, retry: true)
            }
            try await cluster.sleep(for: .seconds(2))

            // The follower can receive again but not send, so the leader stays in the older term.
            let leader = try await cluster.checkOneLeader()
            for server in 0..<cluster.size where server != behind {
                cluster.setLink(from: behind, to: server, isUp: false)
            }
            cluster.connect(behind)

            // The follower must not install that leader's snapshot.
            for _ in 0..<50 {
                let before = cluster.inspect(behind)?.snapshotIndex ?? 0
                try await cluster.sleep(for: .milliseconds(20))
                guard let state = cluster.inspect(behind), let term = cluster.status(of: leader)?.term,
                    state.term > term
                else { continue }
                if state.snapshotIndex > before {
                    return try cluster.world.report(
                        cluster.staleSnapshotFailure(behind, state.term, state.snapshotIndex, from: leader, term))
                }
            }
            // A server with PreVote does not increase its term on its own, so it may still follow this leader.
            guard let state = cluster.inspect(behind), let leaderState = cluster.inspect(leader),
                leaderState.role == .leader,
                state.term > leaderState.term
            else { return }
            staleLeader.reach()

            // The follower must keep starting elections.
            try await cluster.expectElections(by: behind, despite: leader)
        }
    }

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

extension RaftCluster {
    /// Checks that a server keeps starting elections while it receives only snapshots from the leader of an older term.
    fileprivate func expectElections(by server: Int, despite leader: Int) async throws {
        let limit = Duration.seconds(4)
        world.enforces(limit, .staleSnapshotAccepted)
        guard try await waitsBeforeElections(of: server, count: 2, within: limit).isEmpty else { return }
        // Wait longer to find the cause: a late election means long timeouts, and none means a timer reset.
        let isHeldUp = try await waitsBeforeElections(of: server, count: 1, within: limit * 3).isEmpty
        try world.report(
            LabFailure(
                isHeldUp ? .staleSnapshotAccepted : .unsuitableTimeout, nodes: [server, leader],
                term: status(of: server)?.term, section: "5.2",
                message: """
                    S\(server) started fewer than two elections in 4 s, although it receives only snapshots from \
                    S\(leader), the leader of an older term. \(situation)
                    """,
                question: isHeldUp
                    ? "Does InstallSnapshot reset the election timer only if it comes from the current leader?"
                    : "How long does a candidate wait before its next election?"))
    }

    fileprivate func staleSnapshotFailure(
        _ server: Int, _ term: Int, _ index: Int, from leader: Int, _ older: Int
    ) -> LabFailure {
        LabFailure(
            .staleSnapshotAccepted, nodes: [server, leader], term: term, index: index, section: "7",
            message: """
                S\(server) is in term \(term), but installed a snapshot up to index \(index) from S\(leader), the \
                leader of the older term \(older).
                """,
            question: """
                Does the InstallSnapshot handler check the term first, and reject a request from an older term (Figure \
                13, step 1)?
                """)
    }

    /// One of three servers needs a snapshot, but rejects it because it is in a newer term. One rejection deposes the
    /// leader, and the others arrive after it has been elected again.
    fileprivate func expectCatchUpAfterLateRejection() async throws {
        let lateRejection = world.mark("a rejection arrives after the leader has been elected again")
        let leader = try await checkOneLeader()
        let behind = (leader + 1) % size
        let third = (leader + 2) % size
        let term = status(of: leader)?.term ?? 0
        let messages = world.messages
        let toBehind = MessageMatch.requests(from: [leader, third], to: [behind])

        // An isolated follower misses entries that the leader compacts, and moves to a newer term.
        messages.drop(.requests(from: [behind], to: [leader, third]))
        let lostRequests = messages.drop(toBehind)
        for number in 0..<20 { try await agree(on: "with two, \(number)", servers: size - 1, retry: true) }
        // A server with PreVote does not increase its term on its own, so this case cannot arise.
        guard try await world.wait(within: .seconds(2), until: { status(of: behind)?.term ?? 0 > term }) else {
            return messages.endAll()
        }
        // Slow the other servers' clocks, so that the same leader wins the next election.
        for server in [behind, third] { setClockRate(0.05, of: server) }

        // The follower rejects several snapshots, and the network holds its replies.
        let rejections = messages.hold(.replies(from: [behind], to: [leader]))
        lostRequests.end()
        try await world.wait(within: .milliseconds(500)) { rejections.heldCount > 1 }
        messages.drop(toBehind)

        // The first rejection deposes the leader. The others arrive after its re-election.
        rejections.release(1)
        var isElected = try await world.wait(within: .seconds(2)) {
            status(of: leader).map { $0.isLeader && $0.term > term } ?? false
        }
        if !isElected {
            isElected = try await forceElection(of: leader, after: term)
        }
        lateRejection.reach(if: isElected && rejections.heldCount > 0)
        rejections.end()
        try await sleep(for: .milliseconds(20))

        // The faults end. The leader must send the snapshot again, so that the follower catches up.
        messages.endAll()
        for server in [behind, third] { setClockRate(1, of: server) }
        let index = lastApplied
        try await expectCatchUp(within: .seconds(6)) {
            lastApplied(on: behind) >= index
        } otherwise: { kind, time in
            LabFailure(
                kind, nodes: [behind, leader], index: index, section: "7",
                message: """
                    S\(behind) rejected a snapshot of term \(term), and S\(leader) received the rejection as the \
                    leader of a later term. All servers have been connected for \(time.inSeconds) s since then, but \
                    S\(behind) has applied entries only up to index \(lastApplied(on: behind)) instead of \(index). \
                    \(situation)
                    """,
                question: """
                    Only the term distinguishes a rejected snapshot from an installed one. Does the leader ignore a \
                    reply to a request that it sent in an earlier term?
                    """)
        }
    }
}
