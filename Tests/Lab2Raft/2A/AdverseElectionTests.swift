import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2A with faults that MIT's tests lack: one-way link failures, overlapping elections and returning leaders.
final class AdverseElectionTests: LabTestCase {
    /// A deposed leader that receives nothing keeps sending heartbeats. The other servers must still elect a new
    /// leader.
    func testAStaleLeaderDoesNotHoldUpElections() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            let stale = try await cluster.checkOneLeader()
            cluster.disconnect(stale)
            let second = try await cluster.checkOneLeader()
            for server in 0..<5 where server != stale { cluster.setLink(from: server, to: stale, isUp: false) }
            cluster.connect(stale)
            try await cluster.sleep(for: cluster.electionTimeout)
            cluster.disconnect(second)
            let others = (0..<5).filter { $0 != stale && $0 != second }
            try await cluster.checkOneLeader(among: others)
        }
    }

    /// A leader that cannot send is replaced, and must step down when the new leader's requests reach it.
    func testAMuteLeaderStepsDown() {
        raft(Raft.self, servers: 5, points: 3, stage: .election) { cluster in
            let mute = try await cluster.checkOneLeader()
            for server in 0..<5 where server != mute { cluster.setLink(from: mute, to: server, isUp: false) }
            let others = (0..<5).filter { $0 != mute }
            let leader = try await cluster.checkOneLeader(among: others)
            try await cluster.sleep(for: cluster.electionTimeout)
            try cluster.expectFollower(mute, of: leader)
        }
    }

    /// Leaders must be elected on a slow network that duplicates and reorders requests, so that elections overlap.
    func testOverlappingElections() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            cluster.conditions.requestDelay = .zero ... .milliseconds(100)
            cluster.conditions.duplication = 0.3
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
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            for _ in 0..<10 {
                let leader = try await cluster.checkOneLeader()
                cluster.disconnect(leader)
                try await cluster.checkOneLeader()
                cluster.connect(leader)
            }
            try await cluster.sleep(for: cluster.electionTimeout)
            let leader = try await cluster.checkOneLeader()
            let (before, traffic) = ((0..<5).map { cluster.callsMade(by: $0) }, cluster.traffic)
            try await cluster.sleep(for: .seconds(2))
            for server in 0..<5 {
                // An answer may be a message of its own: then each follower sends one for each heartbeat.
                let (role, most) = server == leader ? ("lead", 100) : ("follow", 25)
                try cluster.expectRPCs(
                    cluster.callsMade(by: server) - before[server], within: 0...most,
                    to: "let S\(server) \(role) for two idle seconds after many elections", since: traffic)
            }

            // Cut off, so that it doesn't hear of its successor first.
            cluster.disconnect(leader)
            cluster.pause(leader, for: .seconds(10))
            try await cluster.sleep(for: .milliseconds(9990))
            let (calls, laterTraffic) = (cluster.callsMade(by: leader), cluster.traffic)
            try await cluster.sleep(for: .milliseconds(110))
            try cluster.expectRPCs(
                cluster.callsMade(by: leader) - calls, within: 0...40,
                to: "run for 100 ms as a leader that had been paused for ten seconds", since: laterTraffic,
                question: """
                    The clock advanced during the pause. Does the leader send all the heartbeats that it missed? One \
                    round is enough.
                    """)
            cluster.connect(leader)
            for _ in 0..<12 { try await cluster.expectHeartbeatsOfWhoLeadsAgain() }

            // Nor does a follower that has stood still make up for the elections that it has missed.
            let follower = (try await cluster.checkOneLeader() + 1) % 5
            cluster.disconnect(follower)
            cluster.pause(follower, for: .seconds(4))
            try await cluster.sleep(for: .milliseconds(4200))
        }
    }

    /// One candidate's requests take a second, and another wins the same term. The loser must follow the winner, and
    /// its late requests must change nothing.
    func testASlowRivalOfTheSameTerm() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            let rivalry = cluster.world.mark("a candidate wins the term in which a slow rival is also a candidate")
            for _ in 0..<8 {
                let leader = try await cluster.checkOneLeader()
                let slow = (leader + 1 + cluster.random(below: 4)) % 5
                let others = (0..<5).filter { $0 != leader && $0 != slow }
                for server in 0..<5 where server != slow { cluster.setLatency(.seconds(1), from: slow, to: server) }
                cluster.disconnect(leader)
                let winner = try await cluster.waitForLeader(among: others, within: .seconds(2))
                if let winner, let term = cluster.status(of: winner)?.term, cluster.status(of: slow)?.term ?? 0 <= term
                {
                    rivalry.reach(if: cluster.inspect(slow).map { $0.term == term && $0.votedFor == slow } ?? false)
                    try await cluster.sleep(for: .seconds(3))
                    try cluster.expectStillLeading(winner, inTerm: term, despite: slow)
                }
                for server in 0..<5 { cluster.setLatency(nil, from: slow, to: server) }
                cluster.connect(leader)
                try await cluster.sleep(for: cluster.electionTimeout)
            }
        }
    }

    /// One follower's replies are lost for 15 seconds. The leader must keep sending it heartbeats at the normal rate,
    /// and no election may start.
    func testAMuteFollowerStaysQuiet() {
        raft(Raft.self, servers: 5, points: 3, stage: .election) { cluster in
            let leader = try await cluster.checkOneLeader()
            try await cluster.sleep(for: .milliseconds(200))
            let term = try cluster.settledTerm()
            cluster.setLink(from: (leader + 1) % 5, to: leader, isUp: false)
            let (calls, traffic) = (cluster.callsMade(by: leader), cluster.traffic)
            try await cluster.sleep(for: .seconds(15))
            try cluster.expectRPCs(
                cluster.callsMade(by: leader) - calls, within: 0...750,
                to: "let S\(leader) lead for 15 seconds while one server cannot reply", since: traffic,
                question: """
                    Does the leader retry a heartbeat that got no reply? It should wait for the next regular \
                    heartbeat.
                    """)
            try cluster.expectSameTerm(
                term, as: try cluster.settledTerm(), though: "but one follower's replies were lost for 15 seconds")
        }
    }

    /// An isolated server must keep starting elections, with timeouts that vary and do not grow.
    ///
    /// Its timeouts are also compared with those of followers that have just lost their leader.
    func testTimeOutsAreDrawnAnew() {
        raft(Raft.self, servers: 3, points: 3, stage: .election) { cluster in
            let alone = (try await cluster.checkOneLeader() + 1) % 3
            cluster.disconnect(alone)
            let waits = try await cluster.waitsBeforeElections(of: alone, count: 6, within: .seconds(12))
            try cluster.expectDifferent(waits, of: alone)
            try cluster.expectShort(waits, of: alone)
            cluster.connect(alone)
            try await cluster.compareFirstAndLaterWaits()
        }
    }

    /// A newer term reaches a leader at the instant when its timer fires. The leader must not send heartbeats in the
    /// new term.
    func testMessagesMeetTimers() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            cluster.conditions.timerWait = .milliseconds(110)
            for _ in 0..<16 {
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
    func testANewerTermMeetsCandidates() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            let newerTerm = cluster.world.mark(
                "a server with a much newer term starts an election just after it returns")
            for _ in 0..<12 {
                let leader = try await cluster.checkOneLeader()
                let ahead = (leader + 1 + cluster.random(below: 4)) % 5
                cluster.disconnect(ahead)
                try await cluster.sleep(for: .seconds(2))
                try await cluster.waitForElection(of: ahead, within: .seconds(1))
                try await cluster.sleep(for: .milliseconds(330))
                cluster.disconnect(leader)
                cluster.connect(ahead)
                // Its next election comes before any of the others'. What they send is not to wait.
                cluster.conditions.timerWait = .milliseconds(500)
                let hasStarted = try await cluster.waitForElection(of: ahead, within: .milliseconds(240))
                newerTerm.reach(if: hasStarted)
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
                // One stays alone, so that it doesn't help if one of three happens to be awake.
                cluster.disconnect(round)
                cluster.partition([])
                try await cluster.sleep(for: .seconds(40))
                cluster.heal()
                try await cluster.checkOneLeader(among: (0..<3).filter { $0 != round })
                cluster.connect(round)
            }
        }
    }

    /// Elections must stay safe under random disconnections, partitions, slow servers, and lost, duplicated and
    /// reordered messages.
    func testElectionsInChaos() {
        raft(Raft.self, servers: 5, points: 5, stage: .election) { cluster in
            try await cluster.run([.messages], for: .seconds(15))
        }
    }
}

extension RaftCluster {
    /// A rejection with a newer term deposes the leader. If it wins the next election, it must send heartbeats again.
    fileprivate func expectHeartbeatsOfWhoLeadsAgain() async throws {
        let reelection = world.mark("a deposed leader wins the next election")
        let leader = try await checkOneLeader()
        let (ahead, old) = ((leader + 1) % 5, status(of: leader)?.term ?? 0)
        disconnect(ahead)
        try await sleep(for: .seconds(1))
        // Only its answers are heard.
        let silence = world.messages.drop(.requests(from: [ahead], to: Set(0..<5).subtracting([ahead])))
        defer { silence.end() }
        connect(ahead)
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(5)) {
            status(of: leader).map { $0.isLeader && $0.term > old } ?? false
        }
        try await sleep(for: .milliseconds(100))
        // Another may have won, or the one that was ahead have gone on meanwhile.
        guard let status = status(of: leader), status.isLeader, status.term > old,
            connectedServers.allSatisfy({ self.status(of: $0)?.term == status.term })
        else { return }
        reelection.reach()
        let (calls, before) = (callsMade(by: leader), traffic)
        try await sleep(for: .seconds(1))
        try expectSameTerm(
            status.term, as: try settledTerm(),
            though: "since S\(leader), which a rejection had deposed, was elected again",
            question: """
                Does a leader send heartbeats if it is deposed and elected again within 100 ms? The heartbeat task of \
                its earlier term may still be asleep.
                """)
        try expectRPCs(
            callsMade(by: leader) - calls, within: 0...60,
            to: "let S\(leader) lead for an idle second, when it had been deposed and at once elected again",
            since: before,
            question: """
                Does the heartbeat task of the earlier term end? When it wakes, the server is the leader again, so the \
                task must also compare the term.
                """)
    }

    /// Times the first election of ten disconnected followers, and compares that with the later elections of the last
    /// one.
    fileprivate func compareFirstAndLaterWaits() async throws {
        var (alone, first) = (0, [Duration]())
        for _ in 0..<10 {
            connect(alone)
            let leader = try await checkOneLeader()
            alone = (leader + 1) % size
            try await waitForRequest(from: leader, to: alone)
            disconnect(alone)
            let start = world.now
            // Its answer may be a message of its own.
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
