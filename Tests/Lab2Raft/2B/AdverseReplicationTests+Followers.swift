import Lab2RaftGrading
import Lab2RaftSolution

// Followers that have missed requests or have conflicting entries, and the cost of bringing them up to date.
extension AdverseReplicationTests {
    /// A follower with a conflicting log rejects its leader's requests, and its replies are lost. It must not start an
    /// election.
    func testAMuteFollowerThatRefusesStaysQuiet() {
        raft(Raft.self, servers: 5, points: 1, stage: .replication) { cluster in
            let sameTerm = cluster.world.mark("a follower whose replies are lost enters the new leader's term")
            try await cluster.agree(on: "with all", servers: 5, retry: true)

            // A disconnected leader appends three entries, while the others commit a different one.
            let mute = try await cluster.checkOneLeader()
            cluster.disconnect(mute)
            for number in 0..<3 { _ = cluster.submit("lost \(number)", to: mute) }
            let second = try await cluster.checkOneLeader()
            try await cluster.agree(on: "with four", servers: 4, retry: true)

            // A third leader is elected. Its first requests will not match the old leader's log.
            cluster.disconnect(second)
            let leader = try await cluster.checkOneLeader()

            // The old leader returns and enters the new term. Its rejections are lost, so its log is never repaired.
            for server in 0..<5 where server != mute { cluster.setLink(from: mute, to: server, isUp: false) }
            cluster.connect(mute)
            let term = cluster.status(of: leader)?.term ?? 0
            while cluster.status(of: mute)?.term ?? term < term { try await cluster.sleep(for: .milliseconds(10)) }
            guard cluster.status(of: mute)?.term == term else { return }
            sameTerm.reach()

            // The requests that the old leader rejects must still reset its election timer.
            try await cluster.sleep(for: .seconds(4))
            try cluster.expectSameTerm(term, as: try cluster.settledTerm())
        }
    }

    /// A server returns with 150 conflicting entries. It must catch up within 5 seconds, although a round trip takes 50
    /// ms.
    func testALongConflictIsResolvedQuickly() {
        raft(Raft.self, servers: 3, points: 2, stage: .replication) { cluster in
            cluster.conditions.latency = .uniform(.milliseconds(20) ... .milliseconds(30))
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let leader = try await cluster.checkOneLeader()
            let others = (0..<3).filter { $0 != leader }

            // A disconnected leader appends 150 entries, while the others commit 150 different ones.
            cluster.disconnect(leader)
            for number in 0..<150 { _ = cluster.submit("lost \(number)", to: leader) }
            let second = try await cluster.checkOneLeader(among: others)
            for number in 0..<150 { _ = cluster.submit("kept \(number)", to: second) }
            try await cluster.sleep(for: cluster.electionTimeout * 2)

            // The old leader returns. A third leader must back up `nextIndex` to where their logs diverge.
            cluster.disconnect(second)
            cluster.connect(leader)
            try await cluster.checkOneLeader()

            // Backing up one entry per round trip would take 7.5 s. `last` excludes any no-op of the third leader.
            let last = min(cluster.lastApplied, cluster.inspect(second)?.lastIndex ?? 0)
            try await cluster.expectAppliedEverywhere(upTo: last, within: .seconds(5))
        }
    }

    /// All servers must apply the last command although no other follows, even if its requests were lost or the service
    /// was busy.
    ///
    /// A disconnected server must also apply what it knows to be committed.
    func testTheLastCommand() {
        raft(Raft.self, servers: 3, points: 4, stage: .replication) { cluster in
            let backlog = cluster.world.mark("a server is disconnected before it has applied all committed entries")
            try await cluster.agree(on: "the first", servers: 3, retry: true)
            let leader = try await cluster.checkOneLeader()
            let followers = (0..<3).filter { $0 != leader }
            let term = cluster.status(of: leader)?.term ?? 0

            // The requests that carry a command are lost. The leader must send it again.
            for follower in followers { cluster.setLink(from: leader, to: follower, isUp: false) }
            _ = cluster.submit("lost on its way", to: leader)
            try await cluster.sleep(for: .milliseconds(50))
            cluster.heal()
            try await cluster.expectAllApplied("the requests that carried it were lost", in: term)

            // A command is committed while every service is busy with the previous one. It must be applied afterwards.
            for server in 0..<3 { cluster.setServicePause(.milliseconds(300), of: server) }
            _ = cluster.submit("takes the service long", to: leader)
            try await cluster.sleep(for: .milliseconds(150))
            _ = cluster.submit("committed meanwhile", to: leader)
            try await cluster.expectAllApplied(
                "the service was busy with the previous command when this one was committed", in: term)

            // A slow follower learns that six more commands are committed.
            let away = (try await cluster.checkOneLeader() + 1) % 3
            let last = (0..<6).map { cluster.submit("one of six, \($0)", to: leader) }.last ?? nil
            guard let last, last.isLeader,
                try await cluster.world.wait(
                    within: .seconds(1), until: { cluster.inspect(away)?.commitIndex ?? 0 >= last.index })
            else { return }
            backlog.reach()

            // The follower is disconnected and starts elections, but must still apply all six commands.
            cluster.disconnect(away)
            try await cluster.expectAllApplied("S\(away) knew that it was committed before it was cut off", in: term)
        }
    }

    /// One follower misses 120 ms of requests during a stream of commands. The leader must keep sending to it, so that
    /// no election starts.
    func testALostMessageAmongMany() {
        raft(Raft.self, servers: 5, points: 1, stage: .replication) { cluster in
            let leader = try await cluster.checkOneLeader()
            try await cluster.sleep(for: .milliseconds(300))
            let term = try cluster.settledTerm()
            for round in 0..<12 {
                // A command arrives every 30 ms. One follower's link is down for the first four.
                let follower = (leader + 1 + round % 4) % 5
                try await cluster.waitForRequest(from: leader, to: follower)
                cluster.setLink(from: leader, to: follower, isUp: false)
                for number in 0..<30 {
                    if number == 4 { cluster.setLink(from: leader, to: follower, isUp: true) }
                    _ = cluster.submit("round \(round), \(number)", to: leader)
                    try await cluster.sleep(for: .milliseconds(30))
                }
            }

            // If the leader waited for replies to the lost requests, a follower has timed out.
            let fault: String = "but what one follower was sent in 120 ms was lost"
            try cluster.expectSameTerm(term, as: try cluster.settledTerm(though: fault), though: fault)
        }
    }

    /// A leader must not send a long log to followers that already have it, or that differ only in the last entry.
    ///
    /// The test measures an election with one follower that cannot reply, the return of a server with one wrong entry,
    /// and the return of a server that lacks one entry.
    func testANewLeaderSendsNobodyWhatTheyHave() {
        raft(Raft.self, servers: 5, points: 1, stage: .replication) { cluster in
            // All servers get the same log of 100,000 bytes.
            for number in 0..<20 {
                let command = "\(number) " + cluster.randomCommand(length: 5000)
                try await cluster.agree(on: command, servers: 5, retry: true)
            }

            // Measure the heartbeats, so that their bytes are not mistaken for resent entries.
            let idleStart = cluster.world.now
            let beforeIdle = cluster.traffic
            let leader = try await cluster.checkOneLeader()
            let idle = cluster.idleTraffic(of: leader, from: idleStart, beforeIdle)

            // The leader is replaced while one follower cannot reply. The new leader must not send the log to anyone.
            let mute = (leader + 1) % 5
            for server in 0..<5 where server != mute { cluster.setLink(from: mute, to: server, isUp: false) }
            cluster.disconnect(leader)
            let before = cluster.traffic
            try await cluster.checkOneLeader(among: (0..<5).filter { $0 != leader && $0 != mute })
            try await cluster.sleep(for: .seconds(2))
            let purpose = "elect a leader and stay idle, when all have the same log of 100,000 bytes"
            try cluster.expectBytes(since: before, atMost: 50_000, given: idle, to: purpose)

            // A disconnected leader appends one entry that is not committed. Replacing it must not resend the whole
            // log.
            cluster.heal()
            cluster.connect(leader)
            let second = try await cluster.checkOneLeader()
            cluster.disconnect(second)
            _ = cluster.submit("given up", to: second)
            try await cluster.agree(on: "in its place", servers: 4, retry: true)
            let beforeReturn = cluster.traffic
            cluster.connect(second)
            try await cluster.agree(on: "with all again", servers: 5, retry: true)
            try cluster.expectBytes(
                since: beforeReturn, atMost: 80_000, given: idle,
                to: "bring back S\(second), which had one wrong entry at the end of those 100,000 bytes")

            // A follower misses one entry, and returns under a new leader. The leader must not resend the whole log
            // either.
            let third = try await cluster.checkOneLeader()
            let behind = (third + 1) % 5
            cluster.disconnect(behind)
            try await cluster.agree(on: "without one", servers: 4, retry: true)
            cluster.disconnect(third)
            let beforeElection = cluster.traffic
            cluster.connect(behind)
            try await cluster.agree(on: "with that one", servers: 4, retry: true)
            try cluster.expectBytes(
                since: beforeElection, atMost: 80_000, given: idle,
                to: "elect a leader and bring back S\(behind), which lacked the last entry after those 100,000 bytes")
        }
    }
}

extension RaftCluster {
    /// Checks that every server applies the whole log within 6 s.
    /// - Parameters:
    ///   - reason: what had happened to the last command, as a clause for the failure's message.
    ///   - term: that of the leader which was given the commands.
    fileprivate func expectAllApplied(_ reason: String, in term: Int) async throws {
        let last = (0..<size).compactMap { inspect($0)?.lastIndex }.max() ?? 0
        world.enforces(.seconds(6), .noAgreement)
        let isDone = try await world.wait(within: .seconds(6)) { (0..<size).allSatisfy { lastApplied(on: $0) >= last } }
        guard !isDone else { return }
        // Without a new command, a later leader must not commit an entry of an earlier term.
        let hasLaterLeader = (0..<size).compactMap { status(of: $0) }.contains { $0.isLeader && $0.term > term }
        if hasLaterLeader, (0..<size).allSatisfy({ inspect($0)?.commitIndex ?? 0 < last }) { return }
        throw LabFailure(
            .noAgreement, nodes: connectedServers, index: last, section: "5.3",
            message: """
                index \(last), the last in the log, was not applied by all servers within 6 s, though all are \
                connected. \(reason.prefix(1).uppercased() + reason.dropFirst()), and no other command has come since. \
                \(situation)
                """,
            question: """
                Does the leader send an entry again even if no other command arrives? After apply returns, does the \
                server check whether more entries are committed, whatever its role?
                """)
    }
}
