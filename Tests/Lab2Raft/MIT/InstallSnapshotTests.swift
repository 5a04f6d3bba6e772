import Harness
import Lab2RaftGrading
import LabKit
import LabRPC

/// Lab 3B and MIT3D: snapshots that are repeated or rejected, or sent while leaders change. MIT does not have these
/// tests.
extension RaftScenarios {
    /// Snapshots arrive twice and late while the log grows, and the rejection of one arrives in a later term. Every
    /// follower must catch up.
    package func testRepeatedAndLateSnapshots() {
        run(servers: 3) { cluster in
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
    package func testAMuteFollowerThatNeedsASnapshot() {
        run(servers: 3) { cluster in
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
    package func testSnapshotsOfAnOlderTermChangeNothing() {
        run(servers: 3) { cluster in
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

    /// Raft only: the leader changes every few round trips, with frequent snapshots. Followers must install them
    /// correctly over longer, shorter and newer logs.
    ///
    /// Invariants check each snapshot (`wrongSnapshot`), and the entries that a follower keeps after it (`logMismatch`,
    /// `notDurable`).
    package func testSnapshotsOfOneLeaderAfterAnother() {
        run(servers: 3, timeLimit: .seconds(800)) { cluster in
            cluster.snapshotInterval = 2 + cluster.random(below: 3)
            try await cluster.runLeaderChurn(elections: 150, crashes: true)
        }
    }

    /// Raft only: random crashes, including crashes between saves, combine with partitions and lost, duplicated and
    /// late messages. Raft's invariants must hold.
    ///
    /// The invariants check that each snapshot matches its index (`wrongSnapshot`), and is saved with its log
    /// (`notDurable`).
    package func testSnapshotsInChaos() {
        run(servers: 5) { cluster in
            // Servers take frequent snapshots, and sometimes crash right after a save.
            cluster.snapshotInterval = 7
            cluster.conditions.repliesOutliveServers = true
            cluster.nemesis.crashAfterSave = 0.002

            // Clients submit commands during 12 s of random faults.
            async let clients: Void = cluster.submitCommands(for: .seconds(12))
            try await cluster.run([.crashes, .messages], for: .seconds(12))
            try await clients
        }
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
