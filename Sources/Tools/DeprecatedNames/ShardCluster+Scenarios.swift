#if Lab4ShardKV
    import Lab4ShardKVGrading

    /// Further scenarios of Lab 4B, each of which is the whole body of a test.
    @available(*, deprecated, message: "write the scenario in your own test")
    extension ShardCluster {
        /// The scenario of `testTheMasterIsUnreachable`.
        public func goOnWithoutTheMaster() async throws {
            try await join(100, 101)
            try await appendAllTheTime {
                try await sleep(for: .milliseconds(500))
                let masters = master.servers.numbers
                let servers = machines(of: groupNumbers)
                setLinks(from: masters, to: servers, areUp: false)
                setLinks(from: servers, to: masters, areUp: false)
                try await join(102)
                try await sleep(for: .seconds(2))
                try await leave(100)
                try await sleep(for: .seconds(2))
                try await join(100)
                try await leave(101)
                setLinks(from: masters, to: servers, areUp: true)
                setLinks(from: servers, to: masters, areUp: true)
                try await sleep(for: .seconds(2))
            }
        }

        /// The scenario of `testJoinAndLeaveAtOnce`.
        public func joinAndLeaveAtOnce() async throws {
            try await join(100)
            try await appendAllTheTime {
                for _ in 0..<3 {
                    try await join(101)
                    try await leave(101)
                    try await sleep(for: .milliseconds(random(below: 150)))
                    try await join(102)
                    try await join(101)
                    try await leave(102)
                    try await leave(101)
                    try await sleep(for: .milliseconds(random(below: 600)))
                }
            }
        }

        /// The scenario of `testConcurrentMoves`.
        public func moveShardsAllTheTime() async throws {
            try await join(100, 101)
            let movers = (0..<2).map { _ in master.makeAdministrator() }
            try await useRandomKeys {
                try await withThrowingTaskGroup(of: Void.self) { tasks in
                    for mover in movers {
                        tasks.addTask {
                            for _ in 0..<12 {
                                try await mover.move(shard: self.random(below: 10), to: 100 + self.random(below: 2))
                                try await self.sleep(for: .milliseconds(self.random(below: 300)))
                            }
                        }
                    }
                    tasks.addTask {
                        for _ in 0..<2 {
                            try await self.join(102)
                            try await self.sleep(for: .milliseconds(self.random(below: 900)))
                            try await self.leave(102)
                            try await self.sleep(for: .milliseconds(self.random(below: 900)))
                        }
                    }
                    try await tasks.waitForAll()
                }
            }
        }

        /// The scenario of `testCrashBetweenHandOverAndAcknowledgement`.
        public func crashAtHandOvers() async throws {
            try await join(100)
            let isOneDown = Flag()
            let crashes = Counter()
            didArrive = { [weak self] _, _ in
                guard let self, !isOneDown.isSet, crashes.count < 12, self.random(below: 2) == 0 else { return }
                isOneDown.isSet = true
                crashes.count += 1
                let group = self.groupNumbers[self.random(below: self.groupNumbers.count)]
                self[group].crashAll()
                self.world.after(.milliseconds(50 + self.random(below: 400))) {
                    self[group].startAll()
                    isOneDown.isSet = false
                }
            }
            defer { didArrive = nil }
            try await appendAllTheTime {
                for _ in 0..<2 {
                    try await join(101)
                    try await sleep(for: .milliseconds(600))
                    try await join(102)
                    try await leave(100)
                    try await sleep(for: .milliseconds(900))
                    try await join(100)
                    try await leave(101, 102)
                    try await sleep(for: .milliseconds(900))
                }
            }
        }

        /// The scenario of `testHandOverRepliesAreLostAndRepeated`.
        public func loseHandOverReplies() async throws {
            try await join(100)
            try await appendAllTheTime {
                world.network.conditions.duplication = 0.4
                for round in 0..<4 {
                    let (some, others) = round % 2 == 0 ? ([100], [101, 102]) : ([101, 102], [100])
                    setLinks(from: machines(of: some), to: machines(of: others), areUp: false)
                    try await round % 2 == 0 ? join(101) : leave(101)
                    try await sleep(for: .milliseconds(400 + random(below: 600)))
                    setLinks(from: machines(of: some), to: machines(of: others), areUp: true)
                    try await round < 2 ? join(102) : leave(102)
                    setLinks(from: machines(of: others), to: machines(of: some), areUp: false)
                    try await sleep(for: .milliseconds(200 + random(below: 400)))
                    if round == 0 { try await moveBackAndForth() }
                    try await sleep(for: .milliseconds(200))
                    setLinks(from: machines(of: others), to: machines(of: some), areUp: true)
                    try await sleep(for: .milliseconds(300))
                }
            }
        }

        private func moveBackAndForth() async throws {
            let shards = try await shards(of: 102)
            for group in [101, 102] {
                for shard in shards { try await administrator.move(shard: shard, to: group) }
                try await sleep(for: .milliseconds(300))
            }
        }

        /// The scenario of `testAShardReturnsBeforeItsAcknowledgement`.
        public func returnBeforeTheAcknowledgement() async throws {
            try await join(100, 101, 102)
            let client = makeClient()
            var values = try await fill(by: client)
            for _ in 0..<4 {
                let owned = try await shards(of: 100)
                let shard = owned[random(below: owned.count)]
                let delay = Duration.milliseconds(300 + random(below: 90))
                setLatency(delay, from: machines(of: [101]), to: machines(of: [100]))
                for group in [101, 102, 100, 102] { try await administrator.move(shard: shard, to: group) }
                try await sleep(for: .seconds(1))
                setLatency(nil, from: machines(of: [101]), to: machines(of: [100]))
                try await expectAndAppend(&values, by: client)
                try await administrator.move(shard: shard, to: 100)
            }
        }

        /// The scenario of `testSeveralConfigurationsBehind`.
        public func fallBehind() async throws {
            try await join(100, 101)
            let client = makeClient()
            var values = try await fill(by: client)
            self[101].crashAll()
            try await join(102)
            try await administrator.move(shard: 0, to: 101)
            try await administrator.move(shard: 1, to: 101)
            try await leave(101)
            try await administrator.move(shard: 1, to: 102)
            try await join(101)
            try await sleep(for: .seconds(1))
            self[101].startAll()
            try await expectAndAppend(&values, by: client)
            try await leave(100)
            try await expectAndAppend(&values, by: client)
        }

        /// The scenario of `testRestartInAMigration`.
        public func restartInAMigration() async throws {
            try await join(100, 101)
            let client = makeClient()
            var values = try await fill(20, by: client)
            for group in [100, 101] {
                let others = groupNumbers.filter { $0 != group }
                setLinks(from: machines(of: [group]), to: machines(of: others), areUp: false)
                setLinks(from: machines(of: others), to: machines(of: [group]), areUp: false)
                try await leave(group)
                try await join(102)
                try await sleep(for: .milliseconds(700))
                restartAll()
                try await sleep(for: .milliseconds(700))
                restartAll()
                setLinks(from: machines(of: [group]), to: machines(of: others), areUp: true)
                setLinks(from: machines(of: others), to: machines(of: [group]), areUp: true)
                try await expectAndAppend(&values, by: client)
                try await join(group)
                try await leave(102)
                try await expectAndAppend(&values, by: client)
            }
        }

        /// The scenario of `testADeposedLeaderAnswersNobody`.
        public func askDeposedLeaders() async throws {
            try await join(100, 101)
            let writer = makeClient()
            _ = try await fill(by: writer)
            for round in 0..<4 {
                let group = 100 + round / 2
                let keys = try await keys(of: group)
                let readers = keys.map { _ in makeClient() }
                for (key, reader) in zip(keys, readers) { try await reader.get(key) }
                guard let leader = self[group].leader else { continue }
                let heal = cutOff(self[group].numbers[leader], with: readers, from: writer)
                for key in keys { try await writer.append(key, " round \(round)") }
                if round % 2 == 1 {
                    try await leave(group)
                    for key in keys { try await writer.append(key, " elsewhere") }
                }
                try await withThrowingTaskGroup(of: Void.self) { tasks in
                    for (key, reader) in zip(keys, readers) { tasks.addTask { try await reader.get(key) } }
                    try await sleep(for: .milliseconds(600))
                    heal()
                    try await tasks.waitForAll()
                }
                if round % 2 == 1 { try await join(group) }
            }
        }

        private func keys(of group: Int) async throws -> [String] {
            let config = try await administrator.query()
            return (0..<10).map(String.init).filter { config.shards[config.shard(of: $0)] == group }
        }

        private func cutOff(
            _ server: Int, with clients: [KVClient<Clerk>], from client: KVClient<Clerk>
        ) -> () -> Void {
            let island = [server] + clients.map { $0.machineNumber }
            let servers = master.servers.numbers + machines(of: groupNumbers)
            let rest = servers.filter { $0 != server } + [client.machineNumber]
            let change = { [self] (areUp: Bool) in
                setLinks(from: island, to: rest, areUp: areUp)
                setLinks(from: rest, to: island, areUp: areUp)
            }
            change(false)
            return { change(true) }
        }

        /// The scenario of `testTheLastGroupLeaves`.
        public func leaveNobody() async throws {
            try await join(100)
            let client = makeClient()
            var values = try await fill(by: client)
            for group in [101, 102, 100] {
                for present in try await administrator.query().groups.keys.sorted() { try await leave(present) }
                try await sleep(for: .milliseconds(random(below: 600)))
                try await join(group)
                try await expectAndAppend(&values, by: client)
            }
        }

        /// The scenario of `testManyClientsComeAndGo`.
        public func rememberLittle() async throws {
            try await join(100, 101)
            let count = 40
            for number in 0..<count {
                let client = makeClient()
                for _ in 0..<3 { try await client.append("\(random(below: 10))", " \(number)") }
                client.leave()
                if number % 10 == 0 { try await join(102) }
                if number % 10 == 5 { try await leave(102) }
            }
            try await sleep(for: .seconds(2))
            // Each client may have an entry for each shard.
            try expectBoundedMemory(clients: count * ShardConfig.shardCount)
        }

        /// The scenario of `testSpeed`.
        public func measureSpeed() async throws {
            try await join(100, 101)
            let client = makeClient()
            for key in 0..<10 { try await client.put("\(key)", "") }
            let start = world.seconds
            let calls = world.network.traffic.calls
            let count = 200
            for number in 0..<count { try await client.append("\(number % 10)", " \(number)") }
            let seconds = world.seconds - start
            let rpcs = world.network.traffic.calls - calls
            try expectTime(seconds, atMost: Double(count) / 30, to: "append \(count) times, one after the other")
            let heartbeats = 4 * 2 * 10
            let questions = 3 * 20 * 5
            let bound = count * 5 + Int(seconds * Double(heartbeats + questions)) + 60
            if rpcs > bound {
                throw LabFailure(
                    .tooManyRPCs, nodes: machines(of: [100, 101]),
                    message: "the service used \(rpcs) RPCs to append \(count) times, but \(bound) are allowed.")
            }
            try await expectFewQuestions()
            try await expectQuickMove(by: client)
        }

        private func expectFewQuestions() async throws {
            let calls = world.network.traffic.calls
            let seconds = 2
            try await sleep(for: .seconds(seconds))
            let rpcs = world.network.traffic.calls - calls
            let bound = seconds * (4 * 2 * 10 + 3 * 20 * 3)
            guard rpcs > bound else { return }
            throw LabFailure(
                .tooManyRPCs, nodes: master.servers.numbers,
                message: "the idle service used \(rpcs) RPCs in \(seconds) s, but \(bound) are allowed.")
        }

        private func expectQuickMove(by client: KVClient<Clerk>) async throws {
            let shards = try await administrator.query().shards
            try await administrator.move(shard: 0, to: shards[0] == 100 ? 101 : 100)
            let key = (0..<10).first { ShardConfig().shard(of: "\($0)") == 0 } ?? 0
            let start = world.seconds
            while reached(by: 100) < master.latestNumber, world.seconds - start < 3 {
                try await sleep(for: .milliseconds(10))
            }
            try await client.append("\(key)", " moved")
            try expectTime(world.seconds - start, atMost: 1.5, to: "move a shard to the other group and serve it there")
        }

        private func expectTime(_ seconds: Double, atMost bound: Double, to purpose: String) throws {
            guard seconds > bound else { return }
            throw LabFailure(
                .tooSlow, nodes: machines(of: [100, 101]),
                message: "the service took more than \(bound) s to \(purpose).")
        }
    }
#endif
