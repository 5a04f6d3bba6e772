import Lab4ShardKVGrading
import Lab4ShardKVSolution
import LabKit
import LabRPC

// What operations, moves and waiting may cost.
extension AdverseShardKVTests {
    /// Clients come and go while shards move; no server remembers more than it needs.
    func testManyClientsComeAndGo() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            let count = 40
            for number in 0..<count {
                let client = cluster.makeClient()
                let key = "\(cluster.random(below: 10))"
                for _ in 0..<3 { try await client.append(key, " \(number)") }
                client.leave()
                if number % 10 == 0 { try await cluster.join(102) }
                if number % 10 == 5 { try await cluster.leave(102) }
            }
            try await cluster.sleep(for: .seconds(2))
            try cluster.expectBoundedMemory(clients: count)
        }
    }

    /// Operations are as fast as in Lab 3, and so is a move.
    func testSpeed() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            for key in 0..<10 { try await client.put("\(key)", "") }
            let (start, before, count) = (cluster.world.now, cluster.world.network.traffic, 200)
            for number in 0..<count { try await client.append("\(number % 10)", " \(number)") }
            let (duration, rpcs) = (cluster.world.now - start, cluster.world.network.traffic.calls - before.calls)

            // For each append: the request, and at most two messages to each follower. Besides that, ten heartbeats a
            // second and twenty questions of each group for the next configuration, each of which goes through the
            // master's log.
            let (heartbeats, questions) = (4 * 2 * 10, 3 * 20 * 5)
            let bound = count * 5 + Int(duration / .seconds(1) * Double(heartbeats + questions)) + 60
            cluster.world.enforces(2, "RPCs", .tooFewRPCs)
            for figure in [5, heartbeats + questions, 60] { cluster.world.enforces(figure, "RPCs", .tooManyRPCs) }
            if rpcs < 2 * count {
                throw LabFailure(
                    .tooFewRPCs, nodes: cluster.machines(of: [100, 101]),
                    message: """
                        the service used \(rpcs) RPCs to append \(count) times; each append takes at least a request \
                        and an entry for another server of the group.
                        """,
                    question: "Do servers, or clerks and servers, share a static variable instead of sending messages?")
            }
            if rpcs > bound {
                let failure = LabFailure(
                    .tooManyRPCs, nodes: cluster.machines(of: [100, 101]),
                    message: """
                        the service used \(rpcs) RPCs to append \(count) times, \(bound) are allowed: one request \
                        each, what Raft needs for an entry, heartbeats, and up to twenty questions a second of each \
                        group's leader for the next configuration. \(cluster.world.traffic(since: before))
                        """,
                    question:
                        "Who asks the shard master, and how often: every client for each operation, every server "
                        + "all the time?"
                )
                try cluster.report(failure, exceeding: bound, since: before, over: duration)
            }
            // Three between two heartbeats, as in Lab 3.
            let limit = Duration.seconds(Double(count) / 30)
            let cause = duration > limit ? try await cluster.requirementOfSlowRaft(probing: client) : nil
            try cluster.expectTime(
                duration, atMost: limit, to: "append \(count) times, one after the other", citing: cause)
            try await cluster.expectFewQuestions()
            try await cluster.expectQuickMove(by: client)
            try await cluster.expectLeadersToMoveShards()
            try await cluster.expectSilenceBetweenGroups()
        }
    }

    /// Clients wait for a shard that is on its way for seconds. They don't ask all the time, nor so seldom that they
    /// notice late when it is there.
    func testAWaitingClerkAsksSeldom() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            // Without a pause, answers that come at once make for very many questions.
            cluster.world.network.conditions.latency = .uniform(.microseconds(100) ... .microseconds(500))
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            guard let shard = try await cluster.shards(of: 100).first,
                let key = (0..<10).first(where: { cluster.shard(of: $0) == shard })
            else { return }
            cluster[100].crashAll()
            try await cluster.leave(100)
            try await cluster.settle()
            var waiting = [Task { try await client.append("\(key)", " at last") }]
            // It finds out first that the group is down.
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectPatience(seconds: 2)
            for _ in 0..<4 {
                let reader = cluster.makeClient()
                waiting.append(Task { _ = try await reader.get("\(key)") })
                try await cluster.sleep(for: .milliseconds(1300))
            }
            try await cluster.expectAnswers(to: waiting, onceServed: shard)
            values[key] += " at last"
            try await client.expect(values[key], at: "\(key)")
            // The same when the shard is nobody's.
            try await cluster.leave(101)
            try await cluster.sleep(for: .milliseconds(500))
            let value = values[key]
            async let answer: Void = client.expect(value, at: "\(key)")
            try await cluster.expectPatience(seconds: 2)
            try await cluster.join(101)
            try await answer
        }
    }

    /// One of two groups can't hear of the configuration in which a shard moves between them, and says "not yet" to
    /// whoever wants something of it, at once. The other group and a client ask it again, but not all the time.
    func testWhoIsBehindIsAskedSeldom() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            cluster.world.network.conditions.latency = .uniform(.microseconds(100) ... .microseconds(500))
            try await cluster.join(100, 101)
            let writer = cluster.makeClient()
            var values = try await cluster.fill(by: writer)
            for (giver, taker) in [(100, 101), (101, 100)] {
                let shard = try await cluster.shards(of: giver)[0]
                guard let key = (0..<10).first(where: { cluster.shard(of: $0) == shard }) else { continue }
                let (behind, masters) = (cluster.machines(of: [101]), cluster.master.servers.numbers)
                cluster.setLinksBetween(behind, masters, areUp: false)
                try await cluster.administrator.move(shard: shard, to: taker)
                try await cluster.sleep(for: .milliseconds(500))
                let client = cluster.makeClient()
                async let write: Void = client.append("\(key)", " at last")
                try await cluster.expectPatience(seconds: 2)
                cluster.setLinksBetween(behind, masters, areUp: true)
                try await write
                values[key] += " at last"
                try await cluster.expect(values, by: writer)
            }
        }
    }
}

extension ShardCluster {
    /// While nobody asks for anything, there are heartbeats, and questions for the next configuration.
    fileprivate func expectFewQuestions() async throws {
        let (before, seconds) = (world.network.traffic, 2)
        try await expectQuietFollowers(for: seconds, in: groupNumbers, while: "no client asked for anything")
        let rpcs = world.network.traffic.calls - before.calls
        // Ten heartbeats a second; twenty questions of each group, each of which is one request, and at most two
        // messages to each follower of the master's leader.
        let bound = seconds * (4 * 2 * 10 + 3 * 20 * 5)
        guard rpcs > bound else { return }
        let failure = LabFailure(
            .tooManyRPCs, nodes: master.servers.numbers,
            message: """
                in \(seconds) seconds in which no client asked for anything, the service used \(rpcs) RPCs; \(bound) \
                are allowed: heartbeats, and up to twenty questions a second of each group's leader for the next \
                configuration. \(world.traffic(since: before))
                """,
            question:
                "Which servers of a group ask the shard master, and which of them can do something with the answer?")
        try report(failure, exceeding: bound, since: before, over: .seconds(seconds))
    }

    /// A group can't hear of the configurations in which it gets shards and gives them away again. Whoever sends them
    /// or asks for them, all that time, it is a leader's task, also when others have led before.
    fileprivate func expectLeadersToMoveShards() async throws {
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: false)
        try await join(102)
        try await expectQuietFollowers(for: 2, in: [100, 101], while: "group 102 couldn't take its shards")
        try await deposeLeaders(of: [100, 101])
        try await expectQuietFollowers(
            for: 2, in: [100, 101], while: "group 102 couldn't take its shards, and others led than before")
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: true)
        try await settle()
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: false)
        try await leave(102)
        try await expectQuietFollowers(for: 2, in: [100, 101], while: "group 102 couldn't give its shards away")
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: true)
    }

    /// Shards have moved, and all can talk. Soon there is a second in which no group calls another.
    fileprivate func expectSilenceBetweenGroups() async throws {
        try await settle()
        let pairs = groupNumbers.flatMap { from in groupNumbers.filter { $0 != from }.map { (from: from, to: $0) } }
        let seconds = 10
        world.enforces(.seconds(seconds), .tooManyRPCs)
        for second in 1...seconds {
            let calls = pairs.map {
                world.messages.count(.requests(from: Set(self[$0.from].numbers), to: Set(self[$0.to].numbers)))
            }
            try await sleep(for: .seconds(1))
            for rule in calls { rule.end() }
            guard let (pair, rule) = zip(pairs, calls).first(where: { $0.1.count > 0 }) else { return }
            guard second == seconds else { continue }
            try world.report(
                LabFailure(
                    .tooManyRPCs, nodes: machines(of: [pair.from, pair.to]),
                    message: """
                        for \(seconds) seconds there was no new configuration, and all could talk. Still group \
                        \(pair.from) called group \(pair.to) \(rule.count) times in the last of them.
                        """,
                    question: """
                        A group sends a shard, or says that one is here, until the other has answered. Where does it \
                        note that answer, so that it stops?
                        """))
        }
    }

    /// Cuts the leaders off from their groups until others lead.
    private func deposeLeaders(of groups: [Int]) async throws {
        let leaders = groups.compactMap { group in self[group].leader.map { (group, $0) } }
        for (group, leader) in leaders { setLinksInGroup(group, of: leader, areUp: false) }
        try await sleep(for: .milliseconds(1500))
        for (group, leader) in leaders { setLinksInGroup(group, of: leader, areUp: true) }
        try await sleep(for: .milliseconds(500))
    }

    /// The followers of a group have nothing to ask anybody.
    /// - Parameters:
    ///   - seconds: how long to look at them.
    ///   - groups: whose followers.
    ///   - situation: what happens meanwhile, in words: "no client asked for anything".
    fileprivate func expectQuietFollowers(for seconds: Int, in groups: [Int], while situation: String) async throws {
        let (before, leaders, bound) = (world.network.traffic, groups.map { self[$0].leader }, 10)
        world.enforces(bound, "RPCs", .tooManyRPCs)
        try await sleep(for: .seconds(seconds))
        for (group, leader) in zip(groups, leaders) where self[group].leader == leader {
            for (server, number) in self[group].numbers.enumerated() where server != leader {
                let calls = world.network.traffic.callsMade[number] - before.callsMade[number]
                guard calls > bound else { continue }
                let failure = LabFailure(
                    .tooManyRPCs, nodes: [number],
                    message: """
                        \(self[group].names[server]), which does not lead group \(group), made \(calls) calls in \
                        \(seconds) seconds in which \(situation); only leaders send heartbeats, ask the shard master \
                        and move shards. \(world.traffic(since: before))
                        """,
                    question: """
                        Which servers of a group ask the shard master or other groups, and which of them can do \
                        something with the answer?
                        """)
                try world.report(failure)
            }
        }
    }

    fileprivate func expectQuickMove(by client: KVClient<Clerk>) async throws {
        let shards = try await administrator.query().shards
        try await administrator.move(shard: 0, to: shards[0] == 100 ? 101 : 100)
        let key = (0..<10).first { shard(of: $0) == 0 } ?? 0
        // The old group may not have heard of it yet, so wait until it has.
        let start = world.now
        try await world.wait(within: .seconds(3), lookingEvery: .milliseconds(10)) {
            reached(by: 100) >= master.latestNumber
        }
        try await client.append("\(key)", " moved")
        try expectTime(
            world.now - start, atMost: .milliseconds(1500), to: "move a shard to the other group and serve it there")
    }

    fileprivate func expectTime(
        _ duration: Duration, atMost bound: Duration, to purpose: String, citing requirement: String? = nil
    ) throws {
        world.enforces(bound, .tooSlow)
        guard duration > bound else { return }
        try world.report(
            LabFailure(
                .tooSlow, nodes: machines(of: [100, 101]),
                message: "the service took \(duration.inSeconds) s to \(purpose); \(bound.inSeconds) s are allowed.",
                question: """
                    Who waits, and for what: a clerk for the shard master before each operation, or for a group that \
                    doesn't have the key; a group's leader for its next look at the shard master; a shard for its turn?
                    """
            ).citing(requirement))
    }

    /// Group 100 comes back and hands over a shard to group 101, and whoever has waited for it must soon have an
    /// answer.
    fileprivate func expectAnswers(to waiting: [Task<Void, any Error>], onceServed shard: Int) async throws {
        let isServed = Flag()
        didArrive = { arrived, group in if arrived == shard, group == 101 { isServed.isSet = true } }
        defer { didArrive = nil }
        self[100].startAll()
        // If it never comes, the clients' patience ends the run.
        while !isServed.isSet { try await sleep(for: .milliseconds(20)) }
        let limit = Duration.seconds(2)
        world.enforces(limit, .tooSlow)
        try await expect(within: limit) {
            for answer in waiting { try await answer.value }
        } orReport: {
            LabFailure(
                .tooSlow, nodes: machines(of: [101]),
                message: """
                    clients had waited for shard \(shard) for up to nine seconds; group 101 has served it for two, and \
                    one of them still has no answer.
                    """,
                question: "How long does a clerk wait before it asks again, after many unsuccessful tries?")
        }
    }

    fileprivate func expectPatience(seconds: Int) async throws {
        let before = world.network.traffic
        try await sleep(for: .seconds(seconds))
        let rpcs = world.network.traffic.calls - before.calls
        // Heartbeats and questions for the next configuration as ever. And each time that a clerk tries, it may ask two
        // services for something that goes through their logs; fifty times a second is often. Besides, groups may try
        // twenty times a second to move five shards with three servers that are down.
        let bound = seconds * (4 * 2 * 10 + 3 * 20 * 5 + 50 * 2 * 5 + 20 * 5 * 3)
        world.enforces(bound / seconds, "RPCs", .tooManyRPCs)
        guard rpcs > bound else { return }
        let failure = LabFailure(
            .tooManyRPCs, nodes: machines(of: [101]),
            message: """
                in \(seconds) seconds in which one client waited for a shard that its group did not serve, the service \
                used \(rpcs) RPCs; \(bound) are allowed, which is enough for a clerk that tries again fifty times a \
                second. \(world.traffic(since: before))
                """,
            question: """
                A group refuses, or says that it can't take or give a shard yet: what does whoever hears that, a clerk \
                or another group, do before it asks again?
                """)
        try report(failure, exceeding: bound, since: before, over: .seconds(seconds))
    }
}
