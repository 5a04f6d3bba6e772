#if Lab4ShardKV
    import Lab4ShardKVGrading

    /// MIT's scenarios of Lab 4B, each of which is the whole body of a test.
    @available(*, deprecated, message: "write the scenario in your own test")
    extension ShardCluster {
        /// The scenario of `testStaticShards`.
        public func serveWithoutTheOther() async throws {
            try await join(100)
            try await join(101)
            let client = makeClient()
            let values = try await fill(by: client)
            try await expect(values, by: client)
            self[101].crashAll()
            try expectSizes()
            try await expectAnswers(to: (0..<10).map { _ in makeClient() }, exactly: 5)
            self[101].startAll()
            try await expect(values, by: client)
        }

        private func expectAnswers(to clients: [KVClient<Clerk>], exactly wanted: Int) async throws {
            let answers = Counter()
            let work = clients.enumerated().map { key, client in
                Task {
                    try await client.get("\(key)")
                    answers.count += 1
                }
            }
            try await sleep(for: .seconds(2))
            let answered = answers.count
            for (client, task) in zip(clients, work) {
                client.leave()
                task.cancel()
            }
            guard answered != wanted else { return }
            throw LabFailure(
                answered > wanted ? .unexpectedAnswer : .tooSlow, nodes: machines(of: [100]),
                message: "\(answered) of ten clients had an answer, but group 100 has \(wanted) of the shards.")
        }

        /// The scenario of `testJoinLeave`.
        public func joinAndLeave() async throws {
            try await join(100)
            let client = makeClient()
            var values = try await fill(by: client, length: 5)
            try await expect(values, by: client)
            try await join(101)
            try await expectAndAppend(&values, by: client, length: 5)
            try await leave(100)
            try await expectAndAppend(&values, by: client, length: 5)
            try await sleep(for: .seconds(1))
            try expectSizes()
            self[100].crashAll()
            try await expect(values, by: client)
        }

        /// The scenario of `testSnapshot`.
        public func moveWithSnapshots() async throws {
            try await join(100)
            let client = makeClient()
            var values = try await fill(30, by: client)
            try await expect(values, by: client)
            try await join(101)
            try await join(102)
            try await leave(100)
            try await expectAndAppend(&values, by: client)
            try await leave(101)
            try await join(100)
            try await expectAndAppend(&values, by: client)
            try await sleep(for: .seconds(1))
            try await expect(values, by: client)
            try await sleep(for: .seconds(1))
            try expectSizes()
            restartAll()
            try await expect(values, by: client)
        }

        /// The scenario of `testMissChange`.
        public func missChanges() async throws {
            try await join(100)
            let client = makeClient()
            var values = try await fill(by: client)
            try await join(101)
            for group in groupNumbers { self[group].crash(0) }
            try await join(102)
            try await leave(101)
            try await leave(100)
            try await expectAndAppend(&values, by: client)
            try await join(101)
            try await expectAndAppend(&values, by: client)
            for group in groupNumbers { self[group].start(0) }
            try await expectAndAppend(&values, by: client)
            try await sleep(for: .seconds(2))
            for group in groupNumbers { self[group].crash(1) }
            try await join(100)
            try await leave(102)
            try await expectAndAppend(&values, by: client)
            for group in groupNumbers { self[group].start(1) }
            try await expect(values, by: client)
        }

        /// The scenario of `testConcurrent1`.
        public func appendWhileGroupsRestart() async throws {
            try await join(100)
            try await appendAllTheTime {
                try await sleep(for: .milliseconds(300))
                try await join(101)
                try await join(102)
                try await leave(100)
                restartAll()
                try await sleep(for: .milliseconds(300))
                try await leave(101)
                try await leave(102)
                try await join(100)
                try await sleep(for: .seconds(2))
            }
        }

        /// The scenario of `testConcurrent2`.
        public func appendWhileGroupsSwap() async throws {
            try await join(100, 102)
            try await appendAllTheTime {
                try await leave(102)
                try await join(101)
                try await sleep(for: .seconds(2))
                try await leave(100)
                try await join(102)
                try await leave(101)
                try await join(100)
                try await sleep(for: .seconds(2))
                self[101].crashAll()
                self[102].crashAll()
                try await sleep(for: .seconds(1))
                self[101].startAll()
                self[102].startAll()
                try await sleep(for: .seconds(2))
            }
        }

        /// The scenario of `testConcurrent3`.
        public func appendThroughRestarts(rounds: Int) async throws {
            try await join(100)
            try await appendAllTheTime {
                for _ in 0..<rounds {
                    try await join(102)
                    try await join(101)
                    try await sleep(for: .milliseconds(random(below: 900)))
                    restartAll()
                    try await sleep(for: .milliseconds(random(below: 900)))
                    try await leave(101)
                    try await leave(102)
                    try await sleep(for: .milliseconds(random(below: 900)))
                }
                try await sleep(for: .seconds(2))
            }
        }

        /// The scenario of `testUnreliable1`.
        public func moveWhileMessagesAreLost() async throws {
            try await join(100)
            let client = makeClient()
            var values = try await fill(by: client)
            try await join(101)
            try await join(102)
            try await leave(100)
            for _ in 0..<2 { try await expectAndAppend(&values, by: client, length: 5) }
            try await join(100)
            try await leave(101)
            for _ in 0..<2 { try await expect(values, by: client) }
        }

        private func changeGroups() async throws {
            try await sleep(for: .milliseconds(150))
            try await join(101)
            try await sleep(for: .milliseconds(500))
            try await join(102)
            try await sleep(for: .milliseconds(500))
            try await leave(100)
            try await sleep(for: .milliseconds(500))
            try await leave(101)
            try await sleep(for: .milliseconds(500))
            try await join(101)
            try await join(100)
            try await sleep(for: .seconds(2))
        }

        /// The scenario of `testUnreliable2`.
        public func appendWhileMessagesAreLost() async throws {
            try await join(100)
            try await appendAllTheTime { try await changeGroups() }
        }

        /// The scenario of `testUnreliable3`.
        public func shareKeysWhileMessagesAreLost() async throws {
            try await join(100)
            try await useRandomKeys { try await changeGroups() }
        }

        /// The scenario of `testChallenge1Delete`.
        public func deleteWhatWasGiven() async throws {
            try await join(100)
            let client = makeClient()
            let values = try await fill(30, by: client, length: 1000)
            for key in 0..<3 { try await client.expect(values[key], at: "\(key)") }
            for _ in 0..<2 {
                try await join(101)
                try await leave(100)
                try await join(102)
                try await sleep(for: .seconds(3))
                try await leave(101)
                try await join(100)
                try await leave(102)
                try await sleep(for: .seconds(3))
            }
            try await join(101)
            try await join(102)
            for _ in 0..<3 {
                try await sleep(for: .seconds(1))
                try await expect(values, by: client)
            }
            try expectTotalSize(atMost: 3 * (27 * 1000 + 2 * 3 * 1000 + 6000))
            try await expect(values, by: client)
        }

        /// The scenario of `testChallenge2Unaffected`.
        public func serveWhatStays() async throws {
            try await join(100)
            let client = makeClient()
            var values = try await fill(by: client)
            try await join(101)
            let owned = try await shards(of: 101)
            try await sleep(for: .seconds(1))
            for key in values.indices where owned.contains(shard(of: key)) {
                values[key] = word(20)
                try await client.put("\(key)", values[key])
            }
            self[100].crashAll()
            try await leave(100)
            try await sleep(for: .seconds(1))
            try await expectService(of: owned, &values, "group 101 had them all the time")
        }

        /// The scenario of `testChallenge2Partial`.
        public func serveWhatArrived() async throws {
            try await join(100, 101, 102)
            try await sleep(for: .seconds(1))
            let client = makeClient()
            var values = try await fill(by: client)
            let owned = try await shards(of: 102)
            self[100].crashAll()
            try await leave(100, 102)
            try await sleep(for: .seconds(1))
            try await expectService(
                of: owned, &values, "group 102, which had them, runs and can hand them over to group 101")
        }

        private func expectService(of shards: [Int], _ values: inout [String], _ reason: String) async throws {
            let client = makeClient()
            let before = values
            let words = values.map { _ in word(20) }
            let isDone = try await world.ends(within: .seconds(10)) {
                for key in before.indices where shards.contains(self.shard(of: key)) {
                    try await client.expect(before[key], at: "\(key)")
                    try await client.put("\(key)", words[key])
                    try await client.expect(words[key], at: "\(key)")
                }
            }
            for key in values.indices where shards.contains(shard(of: key)) { values[key] = words[key] }
            if isDone { return try expectSizes() }
            throw LabFailure(
                .tooSlow, nodes: machines(of: [101]),
                message: "shards \(shards) were not served within 10 s, although \(reason). \(situation)")
        }

        /// The scenario of `testRejection`.
        public func refuseForeignKeys() async throws {
            try await join(100)
            try await join(101)
            let client = makeClient()
            let values = try await fill(by: client)
            let misled = try await misledClients(10)
            try await expectAnswers(to: misled, exactly: 5)
            try await expect(values, by: client)
        }
    }
#endif
