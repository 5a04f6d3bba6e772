import Harness
import Lab2RaftGrading
import LabKit
import LabRPC

/// Lab 3B and MIT3D: messages that reach a log after it has been compacted, snapshots in an idle cluster, and snapshots
/// in quick sequence. MIT does not have these tests.
extension RaftScenarios {
    /// Late and duplicated AppendEntries requests begin before the receiver's snapshot. The receiver must skip the
    /// entries that the snapshot covers.
    ///
    /// Invariants check Log Matching (`logMismatch`), and that each command is applied once and in order
    /// (`applyOrder`).
    package func testLateRequestsAcrossSnapshots() {
        run(servers: 3) { cluster in
            cluster.snapshotInterval = 3
            try await cluster.prepareForFaults(with: "the first")

            // Most requests are duplicated, and they take up to 250 ms.
            cluster.conditions.duplication = 0.7
            cluster.conditions.requestDelay = .zero ... .milliseconds(250)

            // Commands keep arriving, so followers take snapshots while older requests are in flight.
            for round in 0..<40 {
                for number in 0..<(1 + cluster.random(below: 5)) {
                    for server in 0..<3 { _ = cluster.submit("round \(round), \(number) at S\(server)", to: server) }
                }
                try await cluster.sleep(for: .milliseconds(cluster.random(below: 150)))
            }
        }
    }

    /// A follower whose replies are lost takes snapshots, so the leader's requests begin before them. The follower must
    /// still accept the new entries.
    ///
    /// The leader's service is slow and takes no snapshots, so each request begins at the last entry that the follower
    /// acknowledged. Invariants check that the follower puts the entries at the right indexes (`logMismatch`), and has
    /// whatever it acknowledges (`committedTooEarly`).
    package func testRequestsBeginBeforeTheSnapshot() {
        run(servers: 3) { cluster in
            for round in 0..<3 {
                cluster.snapshotInterval = 3
                try await cluster.prepareForFaults(with: "round \(round)")
                let leader = try await cluster.checkOneLeader()
                let mute = (leader + 1) % 3
                let third = (leader + 2) % 3

                // One follower applies ten commands and takes snapshots, but its replies are lost.
                cluster.setServicePause(.seconds(3), of: leader)
                cluster.setLink(from: mute, to: leader, isUp: false)
                for number in 0..<10 {
                    _ = cluster.submit("round \(round), \(number)", to: leader)
                    try await cluster.sleep(for: .milliseconds(110))
                }
                // From now on, the leader needs the follower whose replies were lost.
                cluster.disconnect(third)
                _ = cluster.submit("round \(round), without S\(third)", to: leader)
                try await cluster.sleep(for: .milliseconds(150))

                // Its replies arrive again. In the next round, all servers must apply a new command.
                cluster.setLink(from: mute, to: leader, isUp: true)
                try await cluster.sleep(for: .milliseconds(400))
                cluster.setServicePause(nil, of: leader)
                cluster.connect(third)
            }
        }
    }

    /// A follower's snapshot ends at the first entry of a new term, and the leader's requests begin in an older term.
    /// The follower must accept them.
    ///
    /// The follower's replies are lost, and the leader's service is slow and takes no snapshots.
    package func testASnapshotEndsWhereTheTermChanges() {
        run(servers: 3) { cluster in
            let interval = 3
            cluster.snapshotInterval = interval

            // Fill the log until the next entry will trigger a snapshot.
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            while (cluster.lastApplied + 1) % interval != 0 {
                try await cluster.agree(on: "one more", servers: 3, retry: true)
            }

            // A new leader appends that entry. One follower takes the snapshot, but its replies are lost.
            cluster.restart(try await cluster.checkOneLeader())
            let leader = try await cluster.checkOneLeader()
            let mute = (leader + 1) % 3
            let third = (leader + 2) % 3
            cluster.setServicePause(.seconds(3), of: leader)
            cluster.setLink(from: mute, to: leader, isUp: false)
            _ = cluster.submit("the first of its term", to: leader)
            try await cluster.sleep(for: .milliseconds(300))

            // The next commit needs that follower, which must accept a request that begins before its snapshot.
            cluster.disconnect(third)
            cluster.setLink(from: mute, to: leader, isUp: true)
            try await cluster.expectCommit(of: "with S\(mute)", by: leader, with: mute)
            cluster.setServicePause(nil, of: leader)
        }
    }

    /// A follower with slow replies receives a newer snapshot with each heartbeat, sometimes two at once, and later one
    /// as a candidate. It must apply them in order.
    ///
    /// Invariants check the order (`applyOrder`), and that a candidate follows the leader of its term
    /// (`leaderNotFollowed`).
    package func testOneSnapshotAfterAnother() {
        run(servers: 3) { cluster in
            // A follower receives a stream of snapshots, and must start no election.
            let behind = try await cluster.sendOneSnapshotAfterAnother()

            // The follower falls behind again, and receives a snapshot as a candidate.
            try await cluster.sendSnapshotToCandidate(behind)

            // The follower must have caught up.
            try await cluster.agree(on: "with all again", servers: 3, retry: true)
        }
    }

    /// The leader takes a new snapshot just as an older one is about to be sent. The bytes that it sends must match the
    /// index in the request.
    ///
    /// One follower's replies arrive at the instant of the leader's heartbeats, so the leader commits and takes a
    /// snapshot then.
    package func testASnapshotIsTakenWhileOneLeaves() {
        run(servers: 3) { cluster in
            cluster.snapshotInterval = 1
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let behind = (try await cluster.checkOneLeader() + 1) % 3

            // A follower misses entries that the leader compacts. It is down, so that its term does not advance.
            cluster.crash(behind)
            for number in 0..<3 { try await cluster.agree(on: "with two, \(number)", servers: 2, retry: true) }
            let leader = try await cluster.checkOneLeader()
            // Its replies are lost, so it receives a snapshot with each heartbeat.
            for server in 0..<3 where server != behind { cluster.setLink(from: behind, to: server, isUp: false) }
            cluster.conditions.timerWait = .milliseconds(110)
            cluster.start(behind)

            // Each command triggers a snapshot. An invariant checks every one that arrives (`wrongSnapshot`).
            for number in 0..<80 {
                _ = cluster.submit("meanwhile, \(number)", to: leader)
                try await cluster.sleep(for: .milliseconds(50))
            }
        }
    }

    /// The leader takes a newer snapshot before a follower's reply to the previous one arrives. It must still send the
    /// follower what is missing.
    package func testTheLeaderGoesOnBeforeTheAnswer() {
        run(servers: 3) { cluster in
            let slowReply = cluster.world.mark(
                "the leader receives commands while the reply to a snapshot is in flight")
            cluster.snapshotInterval = 4
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            for round in 0..<2 {
                let leader = try await cluster.checkOneLeader()
                let behind = (leader + 1) % 3

                // A follower is down, and misses entries that the leader compacts.
                cluster.crash(behind)
                for number in 0..<8 {
                    try await cluster.agree(on: "round \(round), with two, \(number)", servers: 2, retry: true)
                }

                // It restarts and installs the snapshot. Its reply takes 100 ms.
                let before = cluster.inspect(leader)?.snapshotIndex ?? 0
                cluster.setLatency(.milliseconds(100), from: behind, to: leader)
                cluster.start(behind)
                let isInstalled = try await cluster.world.wait(within: .seconds(3), lookingEvery: .microseconds(200)) {
                    cluster.inspect(behind)?.snapshotIndex ?? 0 >= before
                }
                slowReply.reach(if: isInstalled)

                // Meanwhile the leader takes a newer snapshot. The follower is cut off too briefly to start an
                // election.
                cluster.setLink(from: leader, to: behind, isUp: false)
                for number in 0..<4 { _ = cluster.submit("round \(round), meanwhile, \(number)", to: leader) }
                try await cluster.sleep(for: .milliseconds(130))

                // The reply confirmed only the older snapshot, so the leader must send the rest.
                cluster.setLink(from: leader, to: behind, isUp: true)
                cluster.setLatency(nil, from: behind, to: leader)
                try await cluster.expectCatchUp(
                    of: behind, to: cluster.lastApplied, within: .seconds(6), after: "the leader could reach it again")
            }
        }
    }

    /// A slow service hands its snapshot to Raft after a newer snapshot has arrived from the leader. Raft must keep
    /// the newer one.
    package func testASnapshotOvertakesTheService() {
        run(servers: 3) { cluster in
            let interval = 3
            cluster.snapshotInterval = interval
            try await cluster.agree(on: "with all", servers: cluster.size, retry: true)
            let slow = (try await cluster.checkOneLeader() + 1) % cluster.size

            // Fill the log until the next entry will trigger a snapshot.
            while (cluster.lastApplied(on: slow) + 1) % interval != 0 {
                try await cluster.agree(on: "one more", servers: cluster.size, retry: true)
            }

            // One follower's service takes 5 s to apply that entry.
            cluster.setServicePause(.seconds(5), of: slow)
            try await cluster.agree(on: "what takes long", servers: cluster.size, retry: true)

            // Meanwhile the follower misses eight commands.
            cluster.disconnect(slow)
            cluster.setServicePause(nil, of: slow)
            for number in 0..<8 {
                try await cluster.agree(on: "with two, \(number)", servers: cluster.size - 1, retry: true)
            }

            // It receives the leader's snapshot, and then its service offers the older one. An invariant checks that
            // Raft keeps the newer (`wrongSnapshot`).
            cluster.connect(slow)
            try await cluster.sleep(for: .seconds(5))
            try await cluster.agree(on: "with all again", servers: cluster.size, retry: true)

            // The follower must also be able to restart from what it has saved.
            cluster.restart(slow)
            try await cluster.agree(on: "after its restart", servers: cluster.size, retry: true)
        }
    }

    /// A deposed leader with a long uncommitted log receives a snapshot that conflicts with that log. It must discard
    /// the whole log.
    package func testASnapshotReplacesALongerLog() {
        run(servers: 3) { cluster in
            cluster.snapshotInterval = 4
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let leader = try await cluster.checkOneLeader()

            // A disconnected leader appends thirty entries, while the others commit nine and take snapshots.
            cluster.disconnect(leader)
            for number in 0..<30 { _ = cluster.submit("alone, \(number)", to: leader) }
            for number in 0..<9 { try await cluster.agree(on: "with two, \(number)", servers: 2, retry: true) }

            // The old leader reconnects and must catch up. An invariant checks that it keeps none of the thirty
            // (`logMismatch`).
            cluster.connect(leader)
            try await cluster.expectCatchUp(
                of: leader, to: cluster.lastApplied, within: .seconds(6), after: "it was reconnected")
        }
    }

    /// A server installs a snapshot and becomes the leader before taking one of its own. It must send that snapshot to
    /// a lagging follower.
    package func testASnapshotIsPassedOn() {
        run(servers: 5) { cluster in
            let election = cluster.world.mark("a server that installed a snapshot becomes the leader")
            cluster.snapshotInterval = 4
            for number in 1...4 { try await cluster.agree(on: "with all, \(number)", servers: 5, retry: true) }
            let leader = try await cluster.checkOneLeader()
            let nextLeader = (leader + 1) % 5
            let last = (leader + 2) % 5
            let others = (0..<5).filter { $0 != nextLeader && $0 != last }

            // Two followers are down, and miss entries that the others compact.
            for server in [nextLeader, last] { cluster.crash(server) }
            for number in 1...8 { try await cluster.agree(on: "with three, \(number)", servers: 3, retry: true) }

            // The first follower restarts, and installs the leader's snapshot.
            cluster.start(nextLeader)
            try await cluster.agree(on: "with four", servers: 4, retry: true)

            // The others restart with slow clocks, so that this follower wins the election.
            for server in others {
                cluster.setClockRate(0.05, of: server)
                cluster.restart(server)
            }
            var isElected = try await cluster.world.wait(within: .seconds(3)) {
                cluster.status(of: nextLeader)?.isLeader == true
            }
            if !isElected {
                isElected = try await cluster.forceElection(of: nextLeader)
            }
            election.reach(if: isElected)
            for server in others { cluster.setClockRate(1, of: server) }

            // The second follower restarts and must catch up. An invariant checks the snapshot that it gets
            // (`wrongSnapshot`).
            cluster.start(last)
            try await cluster.agree(on: "with all again", servers: 5, retry: true)
        }
    }

    /// A follower in an idle cluster receives only a snapshot. Its service must get that state at once, and again after
    /// a restart.
    ///
    /// After the restart, Raft may deliver the snapshot, or the service may read it from the disk.
    package func testASnapshotReachesAnIdleService() {
        run(servers: 3) { cluster in
            let isIdle = cluster.world.mark("an idle leader has a snapshot that a follower lacks")
            cluster.snapshotInterval = 4
            let leader = try await cluster.checkOneLeader()
            let away = (leader + 1) % 3

            // A follower is down for eight commands, so the others' snapshots cover their whole logs.
            cluster.crash(away)
            for number in 1...8 { try await cluster.agree(on: "number \(number)", servers: 2, retry: true) }
            // Restart the others, so that the next leader has to send a snapshot that it loaded from disk.
            for server in 0..<3 where server != away { cluster.restart(server) }
            let next = try await cluster.checkOneLeader()
            // The restart may have come before a snapshot was written. Only a new command would commit the rest again.
            let known: Int = cluster.inspect(next).map { min(8, max($0.snapshotIndex, $0.commitIndex)) } ?? 8
            isIdle.reach(if: cluster.inspect(next)?.snapshotIndex ?? 0 > 0)

            // The follower starts. Its service must get the snapshot, although no command follows.
            cluster.start(away)
            try await cluster.expectCatchUp(
                of: away, to: known, within: .seconds(4), after: "it started and was connected")

            // The follower restarts, and its service must get that state again.
            cluster.restart(away)
            try await cluster.expectRestored(upTo: known, on: away)
        }
    }

    /// Raft only: copies of old requests of every kind are the first to reach a restarted follower. It must keep its
    /// snapshot, its log and its vote.
    package func testOldRequestsAfterRestarts() {
        run(servers: 3) { try await $0.runOldRequestsAfterRestarts() }
    }
}

extension RaftCluster {
    /// Checks that a leader commits a command with a follower whose snapshot covers the start of the leader's requests.
    fileprivate func expectCommit(of command: String, by leader: Int, with follower: Int) async throws {
        let isNeeded = world.mark(
            "the leader needs a follower whose snapshot ends at the first entry of a term")
        guard let submission = submit(command, to: leader), submission.isLeader else { return }
        try await expectCatchUp(within: .seconds(2)) {
            // A leader that was elected again between two looks must not commit an entry of its earlier term.
            inspect(leader)?.commitIndex ?? 0 >= submission.index || status(of: leader)?.isLeader != true
                || status(of: leader)?.term != submission.term
        } otherwise: { kind, time in
            LabFailure(
                kind, nodes: [leader, follower], term: submission.term, index: submission.index, section: "7",
                message: """
                    S\(leader) has not committed index \(submission.index) within \(time.inSeconds) s, although it is \
                    connected to S\(follower) and the two form a majority. S\(follower)'s snapshot ends at index \
                    \(inspect(follower)?.snapshotIndex ?? 0), the first entry of a term, and the leader's requests may \
                    begin before that. \(situation)
                    """,
                question: """
                    After a follower skips the entries that its snapshot covers, which term does it use for the \
                    consistency check? The request's prevLogTerm belongs to an earlier entry.
                    """)
        }
        isNeeded.reach(if: inspect(leader)?.commitIndex ?? 0 >= submission.index)
    }

    /// A follower whose replies take four seconds needs a snapshot while the leader keeps committing, so each heartbeat
    /// brings a newer one. For a while, some of them arrive at the same instant.
    /// - Returns: the follower, which is running.
    /// - Throws: the failure of `expectNoElection` if the follower starts an election.
    fileprivate func sendOneSnapshotAfterAnother() async throws -> Int {
        snapshotInterval = 3
        try await agree(on: "with all", servers: size, retry: true)
        let leader = try await checkOneLeader()
        let behind = (leader + 1) % size
        // Crash the server, because it would start new terms if it were only disconnected.
        crash(behind)
        for number in 0..<8 { try await agree(on: "with two, \(number)", servers: size - 1, retry: true) }
        for server in 0..<size where server != behind { setLatency(.seconds(4), from: behind, to: server) }
        conditions.arrivalInterval = .milliseconds(150)
        conditions.arrivalReceivers = [behind]
        start(behind)
        try await sleep(for: .milliseconds(300))
        try await expectNoElection(by: behind, under: leader, though: "except that S\(behind)'s replies take 4 s") {
            for number in 0..<150 {
                _ = submit("in a row, \(number)", to: leader)
                try await sleep(for: .milliseconds(20))
                if number == 60 { conditions.arrivalInterval = .zero }
            }
        }
        conditions.arrivalReceivers = nil
        for server in 0..<size { setLatency(nil, from: behind, to: server) }
        return behind
    }

    /// An isolated server becomes a candidate in the current leader's term, and then receives that leader's snapshot.
    /// - Parameter server: the server that becomes the candidate.
    fileprivate func sendSnapshotToCandidate(_ server: Int) async throws {
        let sameTerm = world.mark("a server that needs a snapshot is a candidate in the leader's term")
        crash(server)
        heal()
        // The others must be several terms ahead, because the isolated server keeps starting new terms.
        for _ in 0..<3 { restart(try await checkOneLeader()) }
        for number in 0..<8 { try await agree(on: "before, \(number)", servers: size - 1, retry: true) }
        let leader = try await checkOneLeader()
        for other in 0..<size where other != server {
            setLink(from: server, to: other, isUp: false)
            setLink(from: other, to: server, isUp: false)
        }
        start(server)
        let isCandidate = try await world.wait(within: .seconds(6), lookingEvery: .milliseconds(1)) {
            guard let state = inspect(server), let leaderState = inspect(leader) else { return true }
            return state.role == .candidate && state.term == leaderState.term
        }
        sameTerm.reach(if: isCandidate)
        for other in 0..<size where other != server { setLink(from: other, to: server, isUp: true) }
        try await sleep(for: .milliseconds(300))
        heal()
    }
}
