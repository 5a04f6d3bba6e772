#if Lab3KVRaft
    import Lab3KVRaftGrading

    /// Scenarios of Lab 3, each of which is the whole body of a test.
    @available(*, deprecated, message: "write the scenario in your own test")
    extension KVCluster {
        /// The scenario of `testManyClientsComeAndGo`.
        public func comeAndGo(clients count: Int) async throws {
            for _ in 0..<(count / 10) {
                try await each((0..<10).map { _ in makeClient() }) { client in
                    for number in 0..<2 {
                        try await client.append("k\(number)", " \(client.number)")
                        try await client.get("k\(client.number % 2)")
                    }
                    client.leave()
                }
            }
            try await sleep(for: .seconds(2))
            try expectBoundedMemory(clients: count)
        }

        /// The scenario of `testClientsRestart`.
        public func restartClients() async throws {
            var clients = (0..<3).map { _ in makeClient() }
            for round in 0..<12 {
                for place in clients.indices {
                    let client = clients[place]
                    let work = Task {
                        for number in 0..<4 {
                            try await client.append("k", " \(round).\(place).\(number)")
                            try await client.put("\(place)", "\(round).\(number)")
                            try await client.expect("\(round).\(number)", at: "\(place)")
                        }
                    }
                    try await sleep(for: .milliseconds(servers.random(below: 40)))
                    clients[place] = restart(client)
                    work.cancel()
                    if case .failure(let failure as LabFailure) = await work.result { throw failure }
                }
            }
            for client in clients {
                if try await world.ends(
                    within: .seconds(5), { try await client.append("k", " the end of \(client.number)") })
                {
                    continue
                }
                throw LabFailure(
                    .tooSlow, nodes: [client.machineNumber],
                    message: "after a restart, C\(client.number)'s append had no answer in 5 s.")
            }
        }

        /// The scenario of `testOnePartition`.
        public func partOnce() async throws {
            let reader = makeClient()
            try await reader.put("1", "13")
            let leader = try await servers.checkOneLeader()
            let others = (0..<size).filter { $0 != leader }
            let minority = [leader, others[0]]
            let majority = Array(others[1...])
            servers.partition([minority, majority])
            let inMajority = makeClient()
            setReach(of: inMajority, to: majority)
            try await inMajority.put("1", "14")
            try await inMajority.expect("14", at: "1")

            let answered = Counter()
            let writer = makeClient()
            let asker = makeClient()
            setReach(of: writer, to: minority)
            setReach(of: asker, to: minority)
            async let write: Void = {
                try await writer.put("1", "15")
                answered.count += 1
            }()
            async let read: Void = {
                try await asker.get("1")
                answered.count += 1
            }()
            try await sleep(for: .seconds(1))
            if answered.count > 0 {
                throw LabFailure(
                    .unexpectedAnswer, nodes: minority,
                    message: "\(servers.names(minority)) answered a client without a majority.")
            }
            try await inMajority.expect("14", at: "1")
            try await inMajority.put("1", "16")
            try await inMajority.expect("16", at: "1")

            servers.heal()
            setReach(of: writer, to: Array(0..<size))
            setReach(of: asker, to: Array(0..<size))
            try await sleep(for: servers.electionTimeout)
            let start = world.seconds
            while answered.count < 2, world.seconds - start < 3 { try await sleep(for: .milliseconds(20)) }
            if answered.count < 2 {
                throw LabFailure(
                    .tooSlow, nodes: minority, message: "a put and a get had no answer 4 s after the network healed.")
            }
            try await write
            try await read
            try await reader.expect("15", at: "1")
        }

        /// The scenario of `testADeposedLeaderAnswersNobody`.
        public func askADeposedLeader() async throws {
            for round in 0..<4 {
                let writer = makeClient()
                try await writer.put("k", "old \(round)")
                let leader = try await servers.checkOneLeader()
                let others = (0..<size).filter { $0 != leader }
                servers.partition([[leader], others])
                let reader = makeClient()
                setReach(of: reader, to: [leader])
                setReach(of: writer, to: others)
                try await writer.put("k", "new \(round)")
                async let read: String = reader.get("k")
                async let again: Void = writer.append("k", " and more")
                try await sleep(for: .milliseconds(800 + servers.random(below: 300)))
                servers.heal()
                setReach(of: reader, to: Array(0..<size))
                setReach(of: writer, to: Array(0..<size))
                try await again
                _ = try await read
            }
        }

        /// The scenario of `testAWaitingRequestHearsOfTheNewLeader`.
        public func waitOnADeposedLeader() async throws {
            for round in 0..<3 {
                let other = makeClient()
                try await other.put("k", "begin \(round)")
                let leader = try await servers.checkOneLeader()
                let others = (0..<size).filter { $0 != leader }
                servers.partition([[leader], others])
                let client = makeClient()
                setReach(of: client, to: [leader])
                let answered = Counter()
                let work = Task {
                    try await client.append("k", " and more")
                    answered.count += 1
                }
                defer { work.cancel() }
                _ = try await servers.checkOneLeader(among: others)
                servers.heal()
                setReach(of: client, to: Array(0..<size))
                let start = world.seconds
                while answered.count < 1, world.seconds - start < 3 { try await sleep(for: .milliseconds(20)) }
                if answered.count < 1 {
                    throw LabFailure(
                        .tooSlow, nodes: [leader],
                        message: "an append that waited at S\(leader) had no answer 3 s after the network healed.")
                }
                try await other.expect("begin \(round) and more", at: "k")
            }
        }

        /// The scenario of `testClerksRememberTheLeader`.
        public func rememberTheLeader() async throws {
            let leader = try await servers.checkOneLeader()
            for server in (0..<size).filter({ $0 != leader }).prefix(2) { servers.crash(server) }
            for _ in 0..<6 {
                let client = makeClient()
                try await client.put("k", "first of \(client.number)")
                let start = world.now
                for number in 0..<20 { try await client.append("k", " \(number)") }
                guard world.now - start > .seconds(1), servers.status(of: leader)?.isLeader == true else { continue }
                throw LabFailure(
                    .tooSlow, nodes: [client.machineNumber],
                    message: "20 appends took more than 1 s, although S\(leader) leads and had answered this client.")
            }
        }

        /// The scenario of `testRequestsWaitOnLeadersThatChange`.
        public func changeLeaders() async throws {
            let clients = (0..<6).map { _ in makeClient() }
            let end = world.now + .seconds(5)
            async let faults: Void = cutOffLeaders(until: end)
            try await each(clients, until: end, pause: .milliseconds(120)) { client, number in
                try await client.append("\(client.number % 3)", " \(client.number).\(number)")
                try await client.get("\(number % 3)")
            }
            try await faults
            servers.endFaults()
            try await sleep(for: .seconds(3))
            try expectBoundedMemory(clients: clients.count)
        }

        private func cutOffLeaders(until end: VirtualTime) async throws {
            while world.now < end {
                let leader = try await servers.waitForLeader(among: servers.connectedServers, within: .seconds(2))
                guard let leader else { continue }
                servers.disconnect(leader)
                try await sleep(for: .milliseconds(300 + servers.random(below: 900)))
                servers.connect(leader)
                try await sleep(for: .milliseconds(servers.random(below: 400)))
            }
        }

        /// The scenario of `testUnreliableOneKey`.
        public func appendToOneKey(clients count: Int, times: Int) async throws {
            let reader = makeClient()
            try await reader.put("k", "begin")
            try await each((0..<count).map { _ in makeClient() }) { client in
                for number in 0..<times { try await client.append("k", " x \(client.number) \(number) y") }
            }
            let value = try await reader.get("k")
            for client in 1...count {
                var rest = Substring(value)
                for number in 0..<times {
                    let wanted = " x \(client) \(number) y"
                    guard value.ranges(of: wanted).count == 1, let place = rest.range(of: wanted) else {
                        throw LabFailure(
                            .wrongValue, message: "'\(wanted)' is missing from the value, repeated, or out of order.")
                    }
                    rest = rest[place.upperBound...]
                }
            }
        }

        /// The scenario of `testEqualWritesAreDifferentWrites`.
        public func writeTheSame() async throws {
            let clients = (0..<3).map { _ in makeClient() }
            try await each(clients) { client in for _ in 0..<20 { try await client.append("k", "x") } }
            try await clients[0].expect(String(repeating: "x", count: 60), at: "k")
        }

        /// The scenario of `testLostRepliesAreAskedForAgain`.
        public func loseReplies() async throws {
            let clients = (0..<4).map { _ in makeClient() }
            let end = world.now + .seconds(5)
            async let faults: Void = loseReplies(until: end)
            try await each(clients, until: end, pause: .milliseconds(100)) { client, number in
                try await client.append("\(number % 2)", " \(client.number).\(number)")
                if number % 4 == 0 { try await client.get("\(number % 2)") }
            }
            try await faults
        }

        private func loseReplies(until end: VirtualTime) async throws {
            while world.now < end {
                servers.conditions.replyLoss = 0.9
                try await sleep(for: .milliseconds(300))
                servers.conditions.replyLoss = 0
                try await sleep(for: .milliseconds(700))
            }
        }

        /// The scenario of `testLostRepliesOverwriteNothing`.
        public func overwriteWithLostReplies() async throws {
            let writers = (0..<4).map { _ in makeClient() }
            let readers = (0..<2).map { _ in makeClient() }
            let end = world.now + .seconds(2)
            async let faults: Void = dropReplies(to: writers, until: end)
            async let writes: Void = each(writers, until: end, pause: .milliseconds(60)) { client, number in
                try await client.put("k", "\(client.number).\(number)")
            }
            try await each(readers, until: end, pause: .milliseconds(20)) { client, _ in try await client.get("k") }
            try await writes
            try await faults
        }

        private func dropReplies(to clients: [KVClient<Clerk>], until end: VirtualTime) async throws {
            while world.now < end {
                let client = clients[servers.random(below: clients.count)]
                setReplies(to: client, areDropped: true)
                try await sleep(for: .milliseconds(300))
                setReplies(to: client, areDropped: false)
                try await sleep(for: .milliseconds(50))
            }
        }

        /// The scenario of `testSnapshotRPC`.
        public func catchUpBySnapshot() async throws {
            let client = makeClient()
            try await client.put("a", "A")
            try await client.expect("A", at: "a")
            servers.partition([[0, 1], [2]])
            let inMajority = makeClient()
            setReach(of: inMajority, to: [0, 1])
            for number in 0..<50 { try await inMajority.put("\(number)", "\(number)") }
            try await sleep(for: servers.electionTimeout)
            try await inMajority.put("b", "B")
            try expectSizes()

            servers.partition([[0, 2], [1]])
            let withTheOther = makeClient()
            setReach(of: withTheOther, to: [0, 2])
            try await withTheOther.put("c", "C")
            try await withTheOther.put("d", "D")
            for (key, value) in [("a", "A"), ("b", "B"), ("1", "1"), ("49", "49")] {
                try await withTheOther.expect(value, at: key)
            }
            servers.heal()
            try await client.put("e", "E")
            for (key, value) in [("c", "C"), ("e", "E"), ("1", "1")] { try await client.expect(value, at: key) }
        }

        /// The scenario of `testSnapshotSize`.
        public func staySmall() async throws {
            let client = makeClient()
            try await expectCheap(800, within: .seconds(20)) {
                for _ in 0..<200 {
                    for value in ["0", "1"] {
                        try await client.put("x", value)
                        try await client.expect(value, at: "x")
                    }
                }
            }
            try expectSizes()
            try expectSnapshots(atMost: 500)
        }

        /// The scenario of `testCrashDuringSnapshot`.
        public func crashDuringSnapshots() async throws {
            servers.nemesis.longestOutage = .milliseconds(200)
            servers.nemesis.crashAfterSave = 0.02
            var load = ClientLoad(clients: 4)
            load.duration = .seconds(3)
            try await run(load)
        }

        /// The scenario of `testDuplicatesAcrossSnapshots`.
        public func repeatAcrossRestarts() async throws {
            let clients = (0..<3).map { _ in makeClient() }
            let filler = makeClient()
            for round in 0..<6 {
                async let faults: Void = restartWithoutReplies(clients, round, filler)
                try await each(clients) { try await $0.append("k", " \(round).\($0.number)") }
                try await faults
                try await filler.get("k")
            }
        }

        private func restartWithoutReplies(_ clients: [KVClient<Clerk>], _ round: Int, _ filler: KVClient<Clerk>)
            async throws
        {
            try await sleep(for: .microseconds(200 + servers.random(below: 3000)))
            for client in clients { setReplies(to: client, areDropped: true) }
            for number in 0..<12 { try await filler.put("f\(number % 3)", "\(round) \(number) of many more") }
            for server in 0..<size { servers.restart(server) }
            for client in clients { setReplies(to: client, areDropped: false) }
        }
    }
#endif
