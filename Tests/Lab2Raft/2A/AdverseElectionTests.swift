import KitSupport
import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2A with faults that MIT's tests lack: one-way link failures, overlapping elections and returning leaders.
final class AdverseElectionTests: LabTestCase {
    /// A deposed leader that receives nothing keeps sending heartbeats. The other servers must still elect a new
    /// leader.
    func testAStaleLeaderDoesNotHoldUpElections() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            // The leader is disconnected and replaced.
            let stale = try await cluster.checkOneLeader()
            cluster.disconnect(stale)
            let second = try await cluster.checkOneLeader()

            // The old leader can send again but receives nothing, so it never learns that it was deposed.
            for server in 0..<5 where server != stale { cluster.setLink(from: server, to: stale, isUp: false) }
            cluster.connect(stale)
            try await cluster.sleep(for: cluster.electionTimeout)

            // The new leader fails. The stale heartbeats must not keep the other three from electing a leader.
            cluster.disconnect(second)
            let others = (0..<5).filter { $0 != stale && $0 != second }
            try await cluster.checkOneLeader(among: others)
        }
    }

    /// A leader that cannot send is replaced, and must step down when the new leader's requests reach it.
    func testAMuteLeaderStepsDown() {
        raft(Raft.self, servers: 5, points: 1, stage: .election) { cluster in
            // All messages from the leader are lost, so the others must elect a new one.
            let mute = try await cluster.checkOneLeader()
            for server in 0..<5 where server != mute { cluster.setLink(from: mute, to: server, isUp: false) }
            let others = (0..<5).filter { $0 != mute }
            let leader = try await cluster.checkOneLeader(among: others)

            // The old leader receives the new one's heartbeats, and must step down within a second.
            try await cluster.sleep(for: cluster.electionTimeout)
            try cluster.expectFollower(mute, of: leader)
        }
    }

    /// Leaders must be elected on a slow network that duplicates and reorders requests, so that elections overlap.
    ///
    /// Invariants check that votes go to candidates of the current term (`voteNotAskedFor`), that a vote resets the
    /// timer (`electionTooSoon`), and that a candidate follows the winner (`leaderNotFollowed`).
    func testOverlappingElections() {
        raft(Raft.self, servers: 5, points: 2, stage: .election) { cluster in
            // Requests take up to 100 ms, and some arrive twice.
            cluster.conditions.requestDelay = .zero ... .milliseconds(100)
            cluster.conditions.duplication = 0.3

            // Twelve times, the leader is disconnected and must be replaced.
            for _ in 0..<12 {
                let leader = try await cluster.checkOneLeader()
                cluster.disconnect(leader)
                try await cluster.checkOneLeader()
                cluster.connect(leader)
            }
        }
    }

    /// A leader must keep to ten heartbeats a second after many elections, a ten-second pause, or an immediate
    /// re-election.
    ///
    /// A leader that is deposed and elected again before its next heartbeat is due must run exactly one heartbeat loop.
    /// A follower that was paused must not make up for the elections that it missed.
    func testALeaderThatComesBackSendsNoMore() {
        raft(Raft.self, servers: 5, points: 1, stage: .election) { cluster in
            // The leader changes ten times, so servers lead more than once.
            for _ in 0..<10 {
                let leader = try await cluster.checkOneLeader()
                cluster.disconnect(leader)
                try await cluster.checkOneLeader()
                cluster.connect(leader)
            }

            // No task of an earlier term may still be sending. Count each server's RPCs for two idle seconds.
            try await cluster.sleep(for: cluster.electionTimeout)
            let leader = try await cluster.checkOneLeader()
            let before = (0..<5).map { cluster.callsMade(by: $0) }
            let traffic = cluster.traffic
            try await cluster.sleep(for: .seconds(2))
            for server in 0..<5 {
                // Followers get an allowance too, because some solutions send heartbeat replies as separate RPCs.
                let (role, most) = server == leader ? ("lead", 100) : ("follow", 25)
                try cluster.expectRPCs(
                    cluster.callsMade(by: server) - before[server], within: 0...most,
                    to: "let S\(server) \(role) for two idle seconds after many elections", since: traffic)
            }

            // The leader is paused, and disconnected so that it does not learn of its successor. When it resumes, it
            // must not send all the heartbeats that it missed.
            cluster.disconnect(leader)
            cluster.pause(leader, for: .seconds(10))
            try await cluster.sleep(for: .milliseconds(9990))
            let calls = cluster.callsMade(by: leader)
            let laterTraffic = cluster.traffic
            try await cluster.sleep(for: .milliseconds(110))
            try cluster.expectRPCs(
                cluster.callsMade(by: leader) - calls, within: 0...40,
                to: "run for 100 ms as a leader that had been paused for ten seconds", since: laterTraffic,
                question: """
                    The clock advanced during the pause. Does the leader send all the heartbeats that it missed? One \
                    round is enough.
                    """)

            // Leaders are deposed, and some are elected again at once.
            cluster.connect(leader)
            for _ in 0..<12 { try await cluster.expectHeartbeatsAfterReelection() }

            // A follower is paused. An invariant checks that it does not start several elections at once when it
            // resumes (`electionTooSoon`).
            let follower = (try await cluster.checkOneLeader() + 1) % 5
            cluster.disconnect(follower)
            cluster.pause(follower, for: .seconds(4))
            try await cluster.sleep(for: .milliseconds(4200))
        }
    }

    /// One candidate's requests take a second, and another wins the same term. The loser must follow the winner, and
    /// its late requests must change nothing.
    func testASlowRivalOfTheSameTerm() {
        raft(Raft.self, servers: 5, points: 2, stage: .election) { cluster in
            let rivalry = cluster.world.mark("a candidate wins the term in which a slow rival is also a candidate")
            for _ in 0..<8 {
                // One follower's messages take a second, and the leader is disconnected.
                let leader = try await cluster.checkOneLeader()
                let slow = (leader + 1 + cluster.random(below: 4)) % 5
                let others = (0..<5).filter { $0 != leader && $0 != slow }
                for server in 0..<5 where server != slow { cluster.setLatency(.seconds(1), from: slow, to: server) }
                cluster.disconnect(leader)

                // Another server wins, perhaps while the slow one is a candidate in the same term.
                let winner = try await cluster.waitForLeader(among: others, within: .seconds(2))
                if let winner, let term = cluster.status(of: winner)?.term, cluster.status(of: slow)?.term ?? 0 <= term
                {
                    rivalry.reach(if: cluster.inspect(slow).map { $0.term == term && $0.votedFor == slow } ?? false)

                    // The winner must keep leading. An invariant checks that the loser follows it
                    // (`leaderNotFollowed`).
                    try await cluster.sleep(for: .seconds(3))
                    try cluster.expectStillLeading(winner, inTerm: term, despite: slow)
                }

                // The faults end before the next round.
                for server in 0..<5 { cluster.setLatency(nil, from: slow, to: server) }
                cluster.connect(leader)
                try await cluster.sleep(for: cluster.electionTimeout)
            }
        }
    }

    /// One follower's replies are lost for 15 seconds. The leader must keep sending it heartbeats at the normal rate,
    /// and no election may start.
    func testAMuteFollowerStaysQuiet() {
        raft(Raft.self, servers: 5, points: 1, stage: .election) { cluster in
            let leader = try await cluster.checkOneLeader()
            try await cluster.sleep(for: .milliseconds(200))
            let term = try cluster.settledTerm()

            // All messages from one follower to the leader are lost. The leader must not send more because of that.
            cluster.setLink(from: (leader + 1) % 5, to: leader, isUp: false)
            let calls = cluster.callsMade(by: leader)
            let traffic = cluster.traffic
            try await cluster.sleep(for: .seconds(15))
            try cluster.expectRPCs(
                cluster.callsMade(by: leader) - calls, within: 0...750,
                to: "let S\(leader) lead for 15 seconds while one server cannot reply", since: traffic,
                question: """
                    Does the leader retry a heartbeat that got no reply? It should wait for the next regular \
                    heartbeat.
                    """)

            // The follower must have kept receiving heartbeats, so the term must be unchanged.
            let fault: String = "but one follower's replies were lost for 15 seconds"
            try cluster.expectSameTerm(term, as: try cluster.settledTerm(though: fault), though: fault)
        }
    }

    /// An isolated server must keep starting elections, with timeouts that vary and do not grow.
    ///
    /// The disconnected server's timeouts are also compared with those of followers that have just lost their leader.
    func testTimeOutsAreDrawnAnew() {
        raft(Raft.self, servers: 3, points: 1, stage: .election) { cluster in
            // A follower is disconnected, so it loses one election after another.
            let alone = (try await cluster.checkOneLeader() + 1) % 3
            cluster.disconnect(alone)

            // The intervals between its elections must vary, and be at most 2.5 s.
            var waits = try await cluster.waitsBeforeElections(of: alone, count: 6, within: .seconds(12))
            // A timer that ticks has few values to draw from, so six can be equal by chance.
            if let shortest = waits.min(), waits.allSatisfy({ $0 - shortest < .milliseconds(5) }) {
                waits += try await cluster.waitsBeforeElections(of: alone, count: 40, within: .seconds(30))
            }
            try cluster.expectDifferent(waits, of: alone)
            try cluster.expectShort(waits, of: alone)

            // Timeouts after a lost election must not be much longer than a follower's.
            cluster.connect(alone)
            try await cluster.expectTimeoutsNotToGrow()
        }
    }

    /// A newer term reaches a leader at the instant when its timer fires. The leader must not send heartbeats in the
    /// new term.
    ///
    /// Invariants check that only a term's leader sends heartbeats (`falseLeader`), and that no election starts just
    /// after a reset of the timer (`electionTooSoon`).
    func testMessagesMeetTimers() {
        raft(Raft.self, servers: 5, points: 1, stage: .election) { cluster in
            // The network holds each message until a timer of its receiver fires.
            cluster.conditions.timerWait = .milliseconds(110)
            for _ in 0..<16 {
                // One follower stops receiving heartbeats, so it starts an election, whose request deposes the leader.
                let leader = try await cluster.checkOneLeader()
                let rival = (leader + 1 + cluster.random(below: 4)) % 5
                cluster.setLink(from: leader, to: rival, isUp: false)
                try await cluster.sleep(for: .milliseconds(900))
                cluster.heal()
            }
        }
    }

    /// A request with a much newer term reaches servers at the instant when they start an election. They must become
    /// followers and stop requesting votes.
    ///
    /// Invariants check that no term decreases (`termWentBack`), and that every leader has a majority of the votes of
    /// its own term (`unelectedLeader`).
    func testANewerTermMeetsCandidates() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            let newerTerm = cluster.world.mark(
                "a server with a much newer term starts an election just after it returns")
            for _ in 0..<12 {
                // A disconnected follower gets several terms ahead.
                let leader = try await cluster.checkOneLeader()
                let ahead = (leader + 1 + cluster.random(below: 4)) % 5
                cluster.disconnect(ahead)
                try await cluster.sleep(for: .seconds(2))

                // Shortly before that follower's next election, it is reconnected and the leader is disconnected.
                try await cluster.waitForElection(of: ahead, within: .seconds(1))
                try await cluster.sleep(for: .milliseconds(330))
                cluster.disconnect(leader)
                cluster.connect(ahead)

                // The network holds its requests until the other servers' timers fire.
                cluster.conditions.timerWait = .milliseconds(500)
                let hasStarted = try await cluster.waitForElection(of: ahead, within: .milliseconds(240))
                newerTerm.reach(if: hasStarted)

                // Later messages travel normally while the election is decided.
                cluster.conditions.timerWait = .zero
                try await cluster.sleep(for: .milliseconds(600))
                cluster.connect(leader)
            }
        }
    }

    /// No majority can communicate for 40 seconds. When two of three servers reconnect, they must elect a leader within
    /// 5 seconds.
    func testAMajorityIsBackAfterLong() {
        raft(Raft.self, servers: 3, points: 3, stage: .election) { cluster in
            for round in 0..<2 {
                // All servers are isolated for 40 s, so every election fails.
                cluster.disconnect(round)
                cluster.partition([])
                try await cluster.sleep(for: .seconds(40))

                // Two servers are reconnected. The third stays away, so that its timer cannot hide long timeouts in the
                // other two.
                cluster.heal()
                try await cluster.checkOneLeader(among: (0..<3).filter { $0 != round })
                cluster.connect(round)
            }
        }
    }

    /// Elections must stay safe under random disconnections, partitions, slow servers, and lost, duplicated and
    /// reordered messages.
    ///
    /// Invariants check that no server votes twice in a term (`votedTwice`), and that no term has two leaders
    /// (`twoLeaders`). When the faults end, a leader must be elected (`notRecovered`).
    func testElectionsInChaos() {
        raft(Raft.self, servers: 5, points: 5, stage: .election) { cluster in
            try await cluster.run([.messages], for: .seconds(15))
        }
    }
}

extension RaftCluster {
    /// A rejection with a newer term deposes the leader. If it wins the next election, it must send heartbeats again.
    fileprivate func expectHeartbeatsAfterReelection() async throws {
        let reelection = world.mark("a deposed leader wins the next election")
        let leader = try await checkOneLeader()
        let ahead = (leader + 1) % 5
        let old = status(of: leader)?.term ?? 0

        // A disconnected follower gets ahead in terms.
        disconnect(ahead)
        try await sleep(for: .seconds(1))

        // The follower reconnects, but its requests are lost. Its reply to a heartbeat deposes the leader.
        let silence = world.messages.drop(.requests(from: [ahead], to: Set(0..<5).subtracting([ahead])))
        defer { silence.end() }
        connect(ahead)
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(5)) {
            status(of: leader).map { $0.isLeader && $0.term > old } ?? false
        }
        try await sleep(for: .milliseconds(100))

        // There is nothing to check if another server has won, or a further election has begun.
        guard let status = status(of: leader), status.isLeader, status.term > old,
            connectedServers.allSatisfy({ self.status(of: $0)?.term == status.term })
        else { return }
        reelection.reach()

        // For a second, the leader must send enough heartbeats to keep its term, but no more than usual.
        let calls = callsMade(by: leader)
        let before = traffic
        try await sleep(for: .seconds(1))
        let period: String = "since S\(leader), which a rejection had deposed, was elected again"
        try expectSameTerm(
            status.term, as: try settledTerm(though: period), though: period,
            question: """
                Does a leader send heartbeats if it is deposed and elected again within 100 ms? The heartbeat \
                \(word: .task) of its earlier term may still be asleep.
                """)
        try expectRPCs(
            callsMade(by: leader) - calls, within: 0...60,
            to: "let S\(leader) lead for an idle second, when it had been deposed and at once elected again",
            since: before,
            question: """
                Does the heartbeat \(word: .task) of the earlier term end? When it wakes, the server is the leader \
                again, so the \(word: .task) must also compare the term.
                """)
    }

    /// Times the first election of ten disconnected followers, and compares these timeouts with the last follower's
    /// later timeouts.
    fileprivate func expectTimeoutsNotToGrow() async throws {
        var alone = 0
        var first = [Duration]()
        for _ in 0..<10 {
            connect(alone)
            let leader = try await checkOneLeader()
            alone = (leader + 1) % size
            try await waitForRequest(from: leader, to: alone)
            disconnect(alone)
            let start = world.now
            // Wait, so that a heartbeat reply sent as a separate RPC is not mistaken for an election.
            try await sleep(for: .milliseconds(50))
            try await waitForElection(of: alone, within: .seconds(5))
            first.append(world.now - start)
        }
        let later = try await waitsBeforeElections(of: alone, count: 10, within: .seconds(15))
        try expect(later, of: alone, toBeLike: first)
    }

    /// Waits until a server that is not the leader sends a request, which means an election or a PreVote round.
    /// - Returns: whether it sent one within the limit.
    @discardableResult
    fileprivate func waitForElection(of server: Int, within limit: Duration) async throws -> Bool {
        let calls = callsMade(by: server)
        return try await world.wait(within: limit, lookingEvery: .milliseconds(1)) { callsMade(by: server) > calls }
    }
}
