import Lab4ShardKVGrading
import Lab4ShardKVSolution
import LabKit
import LabRPC

// The cost of operations, of moves, and of waiting.
extension AdverseShardKVTests {
    /// Forty clients write and leave while shards move. The duplicate tables must hold at most one entry for each
    /// client and shard.
    func testManyClientsComeAndGo() {
        shardKV(Lab4.self, isTimed: true, points: 2) { cluster in
            try await cluster.join(100, 101)
            let count = 40

            // Each client appends to one key three times. After every fifth client, a group joins or leaves.
            for number in 0..<count {
                let client = cluster.makeClient()
                let key = "\(cluster.random(below: 10))"
                for _ in 0..<3 { try await client.append(key, " \(number)") }
                client.leave()
                if number % 10 == 0 { try await cluster.join(102) }
                if number % 10 == 5 { try await cluster.leave(102) }
            }

            // No server may have more than forty entries in its tables, or a request that still waits.
            try await cluster.sleep(for: .seconds(2))
            try cluster.expectBoundedMemory(clients: count)
        }
    }

    /// Two hundred appends must take at most 6.7 s, and a move at most 1.5 s. Both must use few RPCs, as must an idle
    /// service.
    func testSpeed() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            for key in 0..<10 { try await client.put("\(key)", "") }

            // Measure the time and the RPCs of 200 sequential appends.
            let start = cluster.world.now
            let before = cluster.world.network.traffic
            let count = 200
            for number in 0..<count { try await client.append("\(number % 10)", " \(number)") }
            let duration = cluster.world.now - start
            let rpcs = cluster.world.network.traffic.calls - before.calls

            // Each append needs its request and at most two messages to each follower. In addition, each second allows
            // ten heartbeats and twenty polls by each group, which may go through the shard master's log.
            let heartbeats = 4 * 2 * 10
            let polls = 3 * 20 * 5
            let bound = count * 5 + Int(duration / .seconds(1) * Double(heartbeats + polls)) + 60
            cluster.world.enforces(2, "RPCs", .tooFewRPCs)
            for figure in [5, heartbeats + polls, 60] { cluster.world.enforces(figure, "RPCs", .tooManyRPCs) }
            if rpcs < 2 * count {
                throw LabFailure(
                    .tooFewRPCs, nodes: cluster.machines(of: [100, 101]),
                    message: """
                        the service used \(rpcs) RPCs for \(count) appends, but each append needs at least the clerk's \
                        request and a message to another server of the group.
                        """,
                    question: "Do servers, or clerks and servers, share a static variable instead of sending messages?")
            }
            if rpcs > bound {
                let failure = LabFailure(
                    .tooManyRPCs, nodes: cluster.machines(of: [100, 101]),
                    message: """
                        the service used \(rpcs) RPCs for \(count) appends; the limit is \(bound). That allows for one \
                        request and one log entry for each append, heartbeats, and twenty polls a second by each \
                        group's leader. \(cluster.world.traffic(since: before))
                        """,
                    question: """
                        Does the clerk cache the configuration instead of querying before every operation? Does only \
                        the leader of each group poll the shard master?
                        """
                )
                try cluster.report(failure, exceeding: bound, since: before, over: duration, appends: (count, client))
            }

            // The service must complete three operations in each heartbeat interval, as in Lab 3.
            let limit = Duration.seconds(Double(count) / 30)
            let cause = duration > limit ? try await cluster.requirementOfSlowRaft(probing: client) : nil
            try cluster.expectTime(
                duration, atMost: limit, to: "perform \(count) sequential appends", citing: cause)

            // An idle service may send only heartbeats and polls.
            try await cluster.expectLowIdleTraffic()

            // A shard must move within 1.5 s.
            try await cluster.expectQuickMove(by: client)

            // Only leaders may work on a migration, and they must stop when it is complete.
            try await cluster.expectLeadersToMoveShards()
            try await cluster.expectSilenceBetweenGroups()
        }
    }

    /// Clients wait several seconds for a shard. They must pause between retries, yet get their answers within 2 s
    /// after the shard is served.
    func testAWaitingClerkAsksSeldom() {
        shardKV(Lab4.self, maxRaftState: 500, isTimed: true, points: 2) { cluster in
            // With fast replies, a clerk that does not pause sends very many requests.
            cluster.world.network.conditions.latency = .uniform(.microseconds(100) ... .microseconds(500))
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            guard let shard = try await cluster.shards(of: 100).first,
                let key = (0..<10).first(where: { cluster.shard(of: $0) == shard })
            else { return }

            // Group 100 crashes and leaves, so an append has to wait for its shard.
            cluster[100].crashAll()
            try await cluster.leave(100)
            try await cluster.settle()
            var waiting = [Task { try await client.append("\(key)", " at last") }]

            // Once the clerk has found out that the group is down, it must retry at a moderate rate.
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectModerateRetries(seconds: 2)

            // Four readers begin to wait at different times.
            for _ in 0..<4 {
                let reader = cluster.makeClient()
                waiting.append(Task { _ = try await reader.get("\(key)") })
                try await cluster.sleep(for: .milliseconds(1300))
            }

            // Refused commands fill the log too, so the group must go on taking snapshots.
            try cluster.expectSizes()

            // The group restarts and hands over the shard. All five clients must then be answered within 2 s.
            try await cluster.expectAnswers(to: waiting, onceServed: shard)
            values[key] += " at last"
            try await client.expect(values[key], at: "\(key)")

            // A clerk must also pause while the shard has no owner.
            try await cluster.leave(101)
            try await cluster.sleep(for: .milliseconds(500))
            let value = values[key]
            async let answer: Void = client.expect(value, at: "\(key)")
            try await cluster.expectModerateRetries(seconds: 2)
            try await cluster.join(101)
            try await answer
        }
    }

    /// One of two groups has not learned of a move, and refuses requests about that shard at once. Clients and the
    /// other group must pause between retries.
    func testWhoIsBehindIsAskedSeldom() {
        shardKV(Lab4.self, isTimed: true, points: 1) { cluster in
            // With fast replies, a caller that does not pause sends very many requests.
            cluster.world.network.conditions.latency = .uniform(.microseconds(100) ... .microseconds(500))
            try await cluster.join(100, 101)
            let writer = cluster.makeClient()
            var values = try await cluster.fill(by: writer)
            for (oldOwner, newOwner) in [(100, 101), (101, 100)] {
                let shard = try await cluster.firstShard(of: oldOwner)
                guard let key = (0..<10).first(where: { cluster.shard(of: $0) == shard }) else { continue }

                // Group 101 cannot learn that it gains a shard or, in the second round, that it loses one.
                let behind = cluster.machines(of: [101])
                let masters = cluster.master.servers.numbers
                cluster.setLinksBetween(behind, masters, areUp: false)
                try await cluster.administrator.move(shard: shard, to: newOwner)
                try await cluster.sleep(for: .milliseconds(500))

                // A client and group 100 keep retrying, and must stay within the limit on RPCs.
                let client = cluster.makeClient()
                async let write: Void = client.append("\(key)", " at last")
                try await cluster.expectModerateRetries(seconds: 2)

                // Group 101 learns of the move. The append must complete, and take effect once.
                cluster.setLinksBetween(behind, masters, areUp: true)
                try await write
                values[key] += " at last"
                try await cluster.expect(values, by: writer)
            }
        }
    }
}

extension ShardCluster {
    /// Checks that an idle service sends only heartbeats and polls for the next configuration.
    fileprivate func expectLowIdleTraffic() async throws {
        let before = world.network.traffic
        let seconds = 2
        try await expectQuietFollowers(for: seconds, in: groupNumbers, while: "no client made a request")
        let rpcs = world.network.traffic.calls - before.calls
        // Each second allows ten heartbeats and twenty polls by each group. A poll takes one request, and at most two
        // messages to each follower of the shard master.
        let bound = seconds * (4 * 2 * 10 + 3 * 20 * 5)
        guard rpcs > bound else { return }
        let failure = LabFailure(
            .tooManyRPCs, nodes: master.servers.numbers,
            message: """
                the service used \(rpcs) RPCs in \(seconds) s without any client request; the limit is \(bound). That \
                allows for heartbeats, and twenty polls a second by each group's leader. \
                \(world.traffic(since: before))
                """,
            question:
                "Does only the leader of each group poll the shard master, and at most twenty times a second?")
        try report(failure, exceeding: bound, since: before, over: .seconds(seconds))
    }

    /// Keeps one group from learning the configurations in which it gains and loses shards. Only the current leaders of
    /// the other groups may try to move those shards.
    fileprivate func expectLeadersToMoveShards() async throws {
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: false)
        try await join(102)
        try await expectQuietFollowers(for: 2, in: [100, 101], while: "group 102 could not accept its shards")
        try await deposeLeaders(of: [100, 101])
        try await expectQuietFollowers(
            for: 2, in: [100, 101], while: "group 102 could not accept its shards and the leaders had changed")
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: true)
        try await settle()
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: false)
        try await leave(102)
        try await expectQuietFollowers(for: 2, in: [100, 101], while: "group 102 could not hand over its shards")
        setLinksBetween(machines(of: [102]), master.servers.numbers, areUp: true)
    }

    /// Checks that, after all shards have moved, there is soon a second in which no group calls another.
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
                        there has been no new configuration for \(seconds) s, and all servers are connected, but group \
                        \(pair.from) still called group \(pair.to) \(rule.count) times in the last second.
                        """,
                    question: """
                        Does a group record that a hand-over or an acknowledgement has been answered, so that it stops \
                        resending it?
                        """))
        }
    }

    /// Cuts the leaders off from their groups until new leaders are elected.
    private func deposeLeaders(of groups: [Int]) async throws {
        let leaders = groups.compactMap { group in self[group].leader.map { (group, $0) } }
        for (group, leader) in leaders { setLinksInGroup(group, of: leader, areUp: false) }
        try await sleep(for: .milliseconds(1500))
        for (group, leader) in leaders { setLinksInGroup(group, of: leader, areUp: true) }
        try await sleep(for: .milliseconds(500))
    }

    /// Checks that followers make almost no calls.
    /// - Parameters:
    ///   - seconds: how long to observe them.
    ///   - groups: the groups whose followers are observed.
    ///   - situation: describes that period for the message, such as "no client made a request".
    fileprivate func expectQuietFollowers(for seconds: Int, in groups: [Int], while situation: String) async throws {
        let before = world.network.traffic
        let leaders = groups.map { self[$0].leader }
        let bound = 10
        world.enforces(bound, "RPCs", .tooManyRPCs)
        // Some solutions answer the leader with a separate RPC, so allow one call for each request from the group.
        var answers: [Int: MessageRule] = [:]
        for numbers in groups.map({ self[$0].numbers }) {
            for number in numbers {
                answers[number] = world.messages.count(.requests(from: [number], to: Set(numbers)))
            }
        }
        defer { for number in answers.keys.sorted() { answers[number]?.end() } }
        try await sleep(for: .seconds(seconds))
        for (group, leader) in zip(groups, leaders) where self[group].leader == leader {
            for (server, number) in self[group].numbers.enumerated() where server != leader {
                let traffic = world.network.traffic
                let received = traffic.requestsReceived[number] - before.requestsReceived[number]
                let calls =
                    traffic.callsMade[number] - before.callsMade[number] - min(received, answers[number]?.count ?? 0)
                guard calls > bound else { continue }
                let failure = LabFailure(
                    .tooManyRPCs, nodes: [number],
                    message: """
                        \(self[group].names[server]), a follower in group \(group), made \(calls) calls in \(seconds) \
                        s while \(situation). Only leaders should send heartbeats, poll the shard master and move \
                        shards. \(world.traffic(since: before))
                        """,
                    question: """
                        Does a server check that it is the leader before it calls the shard master or another group? \
                        Does it stop retrying when it is deposed?
                        """)
                try world.report(failure)
            }
        }
    }

    /// Checks that a shard is served by its new owner within 1.5 s of a move.
    fileprivate func expectQuickMove(by client: KVClient<Clerk>) async throws {
        let shards = try await administrator.query().shards
        try await administrator.move(shard: 0, to: shards[0] == 100 ? 101 : 100)
        let key = (0..<10).first { shard(of: $0) == 0 } ?? 0
        // Wait until the old owner has applied the new configuration.
        let start = world.now
        try await world.wait(within: showsShards ? .seconds(3) : .seconds(1), lookingEvery: .milliseconds(10)) {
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
                message: "the service took \(duration.inSeconds) s to \(purpose); the limit is \(bound.inSeconds) s.",
                question: """
                    Does the clerk query the shard master before every operation, or wait for the wrong group? Does \
                    the leader poll for configurations often enough? Do shards move concurrently?
                    """
            ).citing(requirement))
    }

    /// Restarts group 100, which hands over a shard to group 101. The clients that wait for that shard must then get
    /// their answers promptly.
    fileprivate func expectAnswers(to waiting: [Task<Void, any Error>], onceServed shard: Int) async throws {
        let isServed = Flag()
        didArrive = { arrived, group in if arrived == shard, group == 101 { isServed.isSet = true } }
        defer { didArrive = nil }
        self[100].startAll()
        // If the shard never arrives, the check for stuck clients ends the run.
        guard showsShards else {
            for answer in waiting { try await answer.value }
            return
        }
        while !isServed.isSet { try await sleep(for: .milliseconds(20)) }
        let limit = Duration.seconds(2)
        world.enforces(limit, .tooSlow)
        try await expect(within: limit) {
            for answer in waiting { try await answer.value }
        } orReport: {
            LabFailure(
                .tooSlow, nodes: machines(of: [101]),
                message: """
                    clients had waited up to 9 s for shard \(shard). Group 101 has now served it for 2 s, but one of \
                    them still has no answer.
                    """,
                question: "Does the clerk's pause stay short, even after many unsuccessful attempts?")
        }
    }

    /// Checks the rate of RPCs while a client waits for a shard.
    fileprivate func expectModerateRetries(seconds: Int) async throws {
        let before = world.network.traffic
        try await sleep(for: .seconds(seconds))
        let rpcs = world.network.traffic.calls - before.calls
        // Allow for the usual heartbeats and polls. A clerk may retry fifty times a second, and each attempt may go
        // through the logs of two services. Groups may also try twenty times a second to move five shards to or from
        // three servers that are down.
        let bound = seconds * (4 * 2 * 10 + 3 * 20 * 5 + 50 * 2 * 5 + 20 * 5 * 3)
        world.enforces(bound / seconds, "RPCs", .tooManyRPCs)
        guard rpcs > bound else { return }
        let failure = LabFailure(
            .tooManyRPCs, nodes: machines(of: [101]),
            message: """
                the service used \(rpcs) RPCs in \(seconds) s while one client waited for a shard; the limit is \
                \(bound), which allows a clerk fifty retries a second. \(world.traffic(since: before))
                """,
            question: """
                Does the clerk pause after a group refuses its key? Does a group pause after another group is not \
                ready for a hand-over?
                """)
        try report(failure, exceeding: bound, since: before, over: .seconds(seconds))
    }
}
