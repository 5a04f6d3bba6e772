#if Lab4ShardMaster
    import Lab4ShardMasterGrading

    /// Scenarios of Lab 4A, each of which is the whole body of a test.
    @available(*, deprecated, message: "write the scenario in your own test")
    extension MasterCluster {
        /// The scenario of `testBasic`.
        public func comeAndGo() async throws {
            let administrator = makeAdministrator()
            var remembered = [try await expectGroups([], by: administrator)]
            try await administrator.join(names([1]))
            remembered.append(try await expectGroups([1], by: administrator))
            try await administrator.join(names([2]))
            remembered.append(try await expectGroups([1, 2], by: administrator))
            try await administrator.leave([1])
            remembered.append(try await expectGroups([2], by: administrator))
            try await administrator.leave([2])
            remembered.append(try await expectGroups([], by: administrator))
            try await administrator.query(1000)

            for server in 0..<servers.size {
                servers.crash(server)
                for config in remembered { try await administrator.query(config.number) }
                servers.start(server)
            }
            try await moveShards(by: administrator)
        }

        private func moveShards(by administrator: Administrator<Clerk>) async throws {
            try await administrator.join(names([503]))
            try await administrator.join(names([504]))
            let wanted = try await administrator.query().shards.map { $0 == 503 ? 504 : 503 }
            for (shard, group) in wanted.enumerated() {
                let before = try await administrator.query()
                try await administrator.move(shard: shard, to: group)
                let after = try await administrator.query()
                if after.number <= before.number {
                    throw LabFailure(
                        .wrongValue, nodes: servers.numbers, index: after.number,
                        message: "the move of shard \(shard) returned, but made no new configuration.")
                }
            }
            let config = try await administrator.query()
            guard config.shards == wanted else {
                throw LabFailure(
                    .wrongValue, nodes: servers.numbers, index: config.number,
                    message: "after ten moves, the shards are \(config.shards) instead of \(wanted).")
            }
            try await administrator.move(shard: 0, to: 505)
            try await expectGroups([503, 504], by: administrator)
            try await administrator.leave([503])
            try await administrator.leave([504])
        }

        /// The scenario of `testConcurrentJoinAndLeave`.
        public func comeAndGoTogether(isMulti: Bool) async throws {
            let administrator = makeAdministrator()
            let groups = (0..<10).map { 100 + 10 * $0 }
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                for group in groups {
                    let own = makeAdministrator()
                    tasks.addTask {
                        if isMulti {
                            try await own.join(self.names([group, group + 1000, group + 2000]))
                            try await own.leave([group + 1000, group + 2000])
                        } else {
                            try await own.join(self.names([group + 1000]))
                            try await own.join(self.names([group]))
                            try await own.leave([group + 1000])
                        }
                    }
                }
                try await tasks.waitForAll()
            }
            try await expectGroups(groups, by: administrator)
            let more = (11...15).map { $0 }
            if isMulti {
                try await administrator.join(names(more))
                try await expectGroups(groups + more, by: administrator)
                try await administrator.leave(more)
            } else {
                for group in more { try await administrator.join(names([group])) }
                try await expectGroups(groups + more, by: administrator)
                for group in more { try await administrator.leave([group]) }
            }
            try await expectGroups(groups, by: administrator)
        }

        /// The scenario of `testMulti`.
        public func comeAndGoInGroups() async throws {
            let administrator = makeAdministrator()
            try await administrator.join(names([1, 2]))
            try await expectGroups([1, 2], by: administrator)
            try await administrator.join(names([3]))
            try await expectGroups([1, 2, 3], by: administrator)
            try await administrator.leave([1, 3])
            try await expectGroups([2], by: administrator)
            try await administrator.leave([2])
            try await expectGroups([], by: administrator)
        }

        /// The scenario of `testSameConfigurationOnAllServers`.
        public func agreeAcrossLeaders() async throws {
            let administrator = makeAdministrator()
            try await administrator.join(names(Array(1...7)))
            for _ in 0..<servers.size {
                let before = try await administrator.query()
                guard let leader = servers.leader else { continue }
                servers.crash(leader)
                let after = try await administrator.query()
                guard before == after else {
                    throw LabFailure(
                        .configurationsDiffer, nodes: servers.numbers, index: after.number,
                        message: "the next leader answers with \(after.shards) instead of \(before.shards).")
                }
                servers.start(leader)
                try await administrator.join(names([8]))
                try await administrator.leave([8])
            }
        }

        /// The scenario of `testMoreGroupsThanShards`.
        public func outnumberTheShards() async throws {
            let administrator = makeAdministrator()
            var present: [Int] = []
            for group in (1...14).shuffled(using: &world.random) {
                try await administrator.join(names([group]))
                present.append(group)
                try await expectGroups(present, by: administrator)
            }
            present.shuffle(using: &world.random)
            while !present.isEmpty {
                let count = min(present.count, 1 + Int(world.random.next(below: 3)))
                try await administrator.leave(Array(present.suffix(count)))
                present.removeLast(count)
                try await expectGroups(present, by: administrator)
            }
        }

        /// The scenario of `testAnythingWhileServersCrash`.
        public func askForAnything(until end: Double) async throws {
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                for number in 0..<3 {
                    let own = makeAdministrator()
                    tasks.addTask { try await self.askForAnything(own, number, until: end) }
                }
                tasks.addTask {
                    while self.world.seconds < end {
                        try await self.sleep(for: self.world.random.duration(in: .milliseconds(200) ... .seconds(1)))
                        let server = Int(self.world.random.next(below: UInt64(self.servers.size)))
                        self.servers.crash(server)
                        try await self.sleep(for: self.world.random.duration(in: .zero ... .milliseconds(400)))
                        self.servers.start(server)
                    }
                }
                try await tasks.waitForAll()
            }
        }

        private func askForAnything(_ administrator: Administrator<Clerk>, _ number: Int, until end: Double)
            async throws
        {
            var absent = (0..<4).map { 10 * (number + 1) + $0 }
            var present: [Int] = []
            while world.seconds < end {
                switch world.random.next(below: 8) {
                case 0...2 where !absent.isEmpty:
                    let group = absent.removeFirst()
                    try await administrator.join(names([group]))
                    present.append(group)
                case 3...4 where !present.isEmpty:
                    let group = present.removeFirst()
                    try await administrator.leave([group])
                    absent.append(group)
                case 5:
                    try await administrator.query()
                default:
                    guard let target = present.randomElement(using: &world.random) else { break }
                    try await administrator.move(shard: Int(world.random.next(below: 10)), to: target)
                }
                try await sleep(for: world.random.duration(in: .zero ... .milliseconds(150)))
            }
        }

        /// The scenario of `testRepeatedMovesUndoNothing`.
        public func repeatRequests() async throws {
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                let first = makeAdministrator()
                try await first.join(names([1, 2, 3]))
                let end = world.seconds + 8
                for group in 1...3 {
                    let own = makeAdministrator()
                    tasks.addTask {
                        while self.world.seconds < end {
                            try await own.move(shard: Int(self.world.random.next(below: 3)), to: group)
                            try await self.sleep(for: self.world.random.duration(in: .zero ... .milliseconds(60)))
                        }
                    }
                }
                tasks.addTask {
                    while self.world.seconds < end {
                        self.world.network.conditions.replyLoss = 0.8
                        try await self.sleep(for: .milliseconds(200))
                        self.world.network.conditions.replyLoss = 0
                        try await self.sleep(for: .milliseconds(300))
                    }
                }
                try await tasks.waitForAll()
            }
        }

        /// The scenario of `testADeposedLeaderAnswersNobody`.
        public func askADeposedMaster() async throws {
            let writer = makeAdministrator()
            for round in 0..<4 {
                try await writer.join(names([10 + round]))
                guard let leader = servers.leader else { continue }
                let reader = makeAdministrator()
                setReach(of: reader, to: [leader])
                let others = (0..<servers.size).filter { $0 != leader }
                setLinks(of: leader, areUp: false)
                setReach(of: writer, to: others)
                try await writer.join(names([20 + round]))
                async let config = reader.query()
                try await sleep(for: .milliseconds(800))
                setLinks(of: leader, areUp: true)
                setReach(of: reader, to: Array(0..<servers.size))
                setReach(of: writer, to: Array(0..<servers.size))
                _ = try await config
            }
        }

        /// The scenario of `testManyAdministrators`.
        public func rememberLittle() async throws {
            let count = 40
            for number in 0..<count {
                let administrator = makeAdministrator()
                try await administrator.join(names([number]))
                try await administrator.query()
                try await administrator.leave([number])
            }
            try await sleep(for: .seconds(1))
            for server in 0..<servers.size {
                guard let state = servers.look(at: server, { $0.inspect() }) else { continue }
                let name = servers.names[server]
                guard state.duplicateTableEntries <= count, state.waitingRequests == 0 else {
                    throw LabFailure(
                        .memoryGrows, nodes: [servers.numbers[server]],
                        message: "\(name) has \(state.duplicateTableEntries) entries for \(count) administrators, "
                            + "and \(state.waitingRequests) waiting requests.")
                }
            }
        }
    }
#endif
