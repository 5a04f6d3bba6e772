import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2A under conditions that MIT's tests don't create: links that fail in one direction, elections that overlap,
/// leaders that come back.
final class AdverseElectionTests: LabTestCase {
    /// A deposed leader that hears nobody goes on sending heartbeats. Nobody may take them for those of a leader.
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

    /// A leader that can't send is replaced, and steps down when it hears of it.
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

    /// On a network that is slow, repeats requests and lets them overtake each other, elections overlap.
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

    /// Every server leads again and again; in the end only one of them speaks, and not more often than it should. Nor
    /// does it make up for heartbeats that it couldn't send, because its machine stood still for ten seconds. But who
    /// is deposed and leads again before its next heartbeat was due does send that.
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
                to: "go on for 100 ms as a leader that had stood still for ten seconds", since: laterTraffic,
                question: "Its clock went on: what does a leader do whose next heartbeat was due long ago?")
            cluster.connect(leader)
            for _ in 0..<12 { try await cluster.expectHeartbeatsOfWhoLeadsAgain() }

            // Nor does a follower that has stood still make up for the elections that it has missed.
            let follower = (try await cluster.checkOneLeader() + 1) % 5
            cluster.disconnect(follower)
            cluster.pause(follower, for: .seconds(4))
            try await cluster.sleep(for: .milliseconds(4200))
        }
    }

    /// A candidate's requests take a second, and meanwhile another wins the election of the same term. The first
    /// follows it, and its late requests change nothing.
    func testASlowRivalOfTheSameTerm() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            for _ in 0..<8 {
                let leader = try await cluster.checkOneLeader()
                let slow = (leader + 1 + cluster.random(below: 4)) % 5
                let others = (0..<5).filter { $0 != leader && $0 != slow }
                for server in 0..<5 where server != slow { cluster.setLatency(.seconds(1), from: slow, to: server) }
                cluster.disconnect(leader)
                let winner = try await cluster.waitForLeader(among: others, within: .seconds(2))
                if let winner, let term = cluster.status(of: winner)?.term, cluster.status(of: slow)?.term ?? 0 <= term
                {
                    try await cluster.sleep(for: .seconds(3))
                    try cluster.expectStillLeading(winner, inTerm: term, despite: slow)
                }
                for server in 0..<5 { cluster.setLatency(nil, from: slow, to: server) }
                cluster.connect(leader)
                try await cluster.sleep(for: cluster.electionTimeout)
            }
        }
    }

    /// A follower that can hear its leader but not answer goes on hearing it, however long that lasts, and so has no
    /// reason for an election. Nor has its leader one to send it more than the others.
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
                to: "let S\(leader) lead for 15 seconds while one server can't answer", since: traffic,
                question: "The next heartbeat comes anyway: what else does a leader do when one is not answered?")
            try cluster.expectSameTerm(
                term, as: try cluster.settledTerm(), though: "but one follower's answers were lost for 15 seconds")
        }
    }

    /// A server that is alone starts one election after the other, and waits another time before each, but no longer
    /// and longer, nor longer than a follower that has just heard its leader.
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

    /// News of a newer term reaches leaders at the very instant when their timers fire: what the timer has begun in the
    /// old term must not go on in the new one.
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

    /// A server was alone, and is terms ahead. It asks for votes, and that comes to the others at the very instant when
    /// they begin an election of their own. From then on they are candidates no more, and ask nobody.
    func testANewerTermMeetsCandidates() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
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
                try await cluster.waitForElection(of: ahead, within: .milliseconds(240))
                cluster.conditions.timerWait = .zero
                try await cluster.sleep(for: .milliseconds(600))
                cluster.connect(leader)
            }
        }
    }

    /// No server can talk to a majority for a long time. When two can talk, one of them leads as soon as ever.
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

    /// Servers and links are cut off, slowed down and mended at random, and messages lost, repeated and reordered.
    func testElectionsInChaos() {
        raft(Raft.self, servers: 5, points: 5, stage: .election) { cluster in
            try await cluster.run([.messages], for: .seconds(15))
        }
    }
}

extension RaftCluster {
    /// A refusal tells a leader of a newer term. If it wins the next one, it must go on leading that.
    fileprivate func expectHeartbeatsOfWhoLeadsAgain() async throws {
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
        let (calls, before) = (callsMade(by: leader), traffic)
        try await sleep(for: .seconds(1))
        try expectSameTerm(
            status.term, as: try settledTerm(),
            though: "since S\(leader), which a refusal had deposed, was elected again",
            question: """
                Does a leader send heartbeats that was deposed and elected again in less than 100 ms? What sent them \
                in its earlier term may not have noticed yet that this is over.
                """)
        try expectRPCs(
            callsMade(by: leader) - calls, within: 0...60,
            to: "let S\(leader) lead for an idle second, when it had been deposed and at once elected again",
            since: before,
            question: """
                What sent heartbeats in its earlier term may have slept all the while. When it wakes, the server \
                leads: does it look which term?
                """)
    }

    /// Ten times a follower is cut off, and waits for its first election; the last one stays alone, and holds more.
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

    /// Waits until a server that doesn't lead asks others for something: that is an election, or what comes before it.
    fileprivate func waitForElection(of server: Int, within limit: Duration) async throws {
        let calls = callsMade(by: server)
        try await world.wait(within: limit, lookingEvery: .milliseconds(1)) { callsMade(by: server) > calls }
    }
}
