import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A under conditions that MIT's tests don't create.
final class AdverseKeyValueTests: LabTestCase {
    /// A leader that is cut off from its followers, but not from a client, still believes that it leads. It must not
    /// answer from what it has: others go on without it.
    func testADeposedLeaderAnswersNobody() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 5) { cluster in
            for round in 0..<4 {
                let writer = cluster.makeClient()
                try await writer.put("k", "old \(round)")
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.servers.partition([[leader], others])
                let reader = cluster.makeClient()
                cluster.setReach(of: reader, to: [leader])
                cluster.setReach(of: writer, to: others)
                try await writer.put("k", "new \(round)")
                // Whoever asks from now on must hear the new value, or nothing until the network is whole.
                async let read: String = reader.get("k")
                async let again: Void = writer.append("k", " and more")
                // A clerk may have to find out first that the other four don't answer.
                try await cluster.sleep(for: .milliseconds(800 + cluster.servers.random(below: 300)))
                cluster.servers.heal()
                cluster.setReach(of: reader, to: Array(0..<cluster.size))
                cluster.setReach(of: writer, to: Array(0..<cluster.size))
                try await again
                _ = try await read
            }
        }
    }

    /// The entry of a get reaches the others, but their answers don't reach the leader, who is cut off then. They
    /// commit it, and a put after it. Who asks the old leader for the same key now must not get the answer to that
    /// earlier get, which it has as soon as it hears of that commit.
    func testAGetIsNotAnsweredWithAnEarlierOne() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let (writer, early, late) = (cluster.makeClient(), cluster.makeClient(), cluster.makeClient())
            try await writer.put("k", "old")
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            cluster.setReach(of: writer, to: others)
            for client in [early, late] {
                cluster.setReach(of: client, to: [leader])
                // From now on it asks the leader first.
                try await client.get("k")
            }
            for other in others { cluster.servers.setLink(from: other, to: leader, isUp: false) }
            async let first: String = early.get("k")
            try await cluster.sleep(for: .milliseconds(100))
            for other in others { cluster.servers.setLink(from: leader, to: other, isUp: false) }
            try await writer.put("k", "new")
            async let second: String = late.get("k")
            try await cluster.sleep(for: .milliseconds(50))
            // The first that the old leader hears is what the new one has committed.
            for other in others { cluster.servers.setLink(from: other, to: leader, isUp: true) }
            try await cluster.sleep(for: .milliseconds(250))
            cluster.servers.heal()
            for client in [writer, early, late] { cluster.setReach(of: client, to: Array(0..<cluster.size)) }
            _ = try await (first, second)
            try await cluster.readTogetherOnASlowNetwork()
        }
    }

    /// Replies get lost for a while, so that clerks ask again for what was done long ago; meanwhile others write.
    func testLostRepliesAreAskedForAgain() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 5) { cluster in
            let clients = (0..<4).map { _ in cluster.makeClient() }
            let end = cluster.world.now + .seconds(5)
            async let faults: Void = cluster.loseReplies(until: end)
            try await cluster.each(clients, until: end, pause: .milliseconds(100)) { client, number in
                try await client.append("\(number % 2)", " \(client.number).\(number)")
                if number % 4 == 0 { try await client.get("\(number % 2)") }
            }
            try await faults
        }
    }

    /// The same with puts, each of which overwrites what was there: one that comes again, long after it was done, must
    /// not take back what others have put since.
    func testLostRepliesOverwriteNothing() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let (writers, readers) = (
                (0..<4).map { _ in cluster.makeClient() }, (0..<2).map { _ in cluster.makeClient() }
            )
            let end = cluster.world.now + .seconds(2)
            async let faults: Void = cluster.deafen(writers, until: end)
            async let writes: Void = cluster.each(writers, until: end, pause: .milliseconds(60)) { client, number in
                try await client.put("k", "\(client.number).\(number)")
            }
            try await cluster.each(readers, until: end, pause: .milliseconds(20)) { client, _ in
                try await client.get("k")
            }
            try await writes
            try await faults
        }
    }

    /// A thousand clients come, write a little and go. None is taken for another, and no server remembers more of them
    /// than it needs.
    func testManyClientsComeAndGo() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let (count, together) = (1000, 20)
            for round in 0..<(count / together) {
                try await cluster.each((0..<together).map { _ in cluster.makeClient() }) { client in
                    // The first hundred write twice.
                    for number in 0..<(round < 5 ? 2 : 1) {
                        try await client.append("k\(client.number % 10)", " \(client.number).\(number)")
                    }
                    client.leave()
                }
                // A client that only reads changes nothing, and leaves nothing behind.
                let reader = cluster.makeClient()
                try await reader.get("k\(round % 10)")
                reader.leave()
            }
            try await cluster.expectBoundedMemory(clients: count, after: .seconds(2))
        }
    }

    /// Leaders are cut off with requests waiting, and come back: whoever waits hears that the leader has changed, and
    /// never the answer to another's request.
    func testRequestsWaitOnLeadersThatChange() {
        keyValue(KVServer.self, Clerk.self, points: 5) { cluster in
            let clients = (0..<6).map { _ in cluster.makeClient() }
            let end = cluster.world.now + .seconds(5)
            async let faults: Void = cluster.cutOffLeaders(until: end)
            try await cluster.each(clients, until: end, pause: .milliseconds(120)) { client, number in
                try await client.append("\(client.number % 3)", " \(client.number).\(number)")
                try await client.get("\(number % 3)")
            }
            try await faults
            cluster.servers.endFaults()
            try await cluster.expectBoundedMemory(clients: clients.count, after: .seconds(3))
        }
    }

    /// Clients crash in the middle of what they do, and start again with a new clerk: what that one writes is new.
    func testClientsRestart() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 3) { cluster in
            var clients = (0..<3).map { _ in cluster.makeClient() }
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
                    try await cluster.sleep(for: .milliseconds(cluster.servers.random(below: 40)))
                    clients[place] = cluster.restart(client)
                    work.cancel()
                    // The one that crashed throws; what it had read before counts.
                    if case .failure(let failure as LabFailure) = await work.result { throw failure }
                }
            }
            let limit = Duration.seconds(5)
            cluster.world.enforces(limit, .unanswered)
            for client in clients {
                if try await cluster.world.ends(
                    within: limit, { try await client.append("k", " the end of \(client.number)") })
                {
                    continue
                }
                throw LabFailure(
                    .unanswered, nodes: [client.machineNumber], section: "8",
                    message: """
                        C\(client.number) has restarted, and its new clerk's append had no answer in 5 s, though all \
                        servers run and can talk.
                        """,
                    question: """
                        A new clerk on the same machine is a new client: by what do the servers tell its first command \
                        from one that the old clerk sent?
                        """)
            }
        }
    }

    /// A leader that was cut off alone with a request comes back among others, who have a new leader and nothing to do.
    /// Whoever waits on it hears so, and asks the new one; and what others asked who have left is given up.
    func testAWaitingRequestHearsOfTheNewLeader() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let rounds = 3
            for round in 0..<rounds {
                let other = cluster.makeClient()
                try await other.put("k", "begin \(round)")
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.servers.partition([[leader], others])
                let client = cluster.makeClient()
                cluster.setReach(of: client, to: [leader])
                let answered = Flag()
                let work = Task {
                    try await client.append("k", " and more")
                    answered.isSet = true
                }
                defer { work.cancel() }
                try await cluster.askAndLeave(leader, clients: 6)
                _ = try await cluster.servers.checkOneLeader(among: others)
                cluster.servers.heal()
                cluster.setReach(of: client, to: Array(0..<cluster.size))
                let limit = Duration.seconds(3)
                cluster.world.enforces(limit, .tooSlow)
                if try await !cluster.world.wait(within: limit, until: { answered.isSet }) {
                    let slip = LabFailure(
                        .tooSlow, nodes: [leader], section: "8",
                        message: """
                            an append was waiting on S\(leader) when it was cut off; 3 s after the network was healed, \
                            it still has no answer, though another server leads.
                            """,
                        question: """
                            A leader that learns of a newer term stops leading: what ends the requests that wait in \
                            it, if nothing else is ever executed at their index?
                            """)
                    try await cluster.report(delay: slip) { answered.isSet }
                }
                try await other.expect("begin \(round) and more", at: "k")
            }
            try await cluster.expectBoundedMemory(clients: 8 * rounds, after: .seconds(3))
            // The same if only one waits.
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            cluster.servers.partition([[leader], others])
            try await cluster.askAndLeave(leader, clients: 1)
            _ = try await cluster.servers.checkOneLeader(among: others)
            cluster.servers.heal()
            try await cluster.expectBoundedMemory(clients: 8 * rounds + 1, after: .seconds(3))
        }
    }

    /// A leader is deposed while a request waits in it, and what it had put into the log for it is lost. It leads
    /// again, and the client, which has reached nobody else since, is answered. Then a leader that leads again commits
    /// what it had put into the log before, where a client waits in its successor.
    func testALeaderLeadsAgain() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            let other = cluster.makeClient()
            try await other.put("k", "begin")
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            let client = cluster.makeClient()
            cluster.setReach(of: client, to: [leader])
            cluster.servers.partition([[leader], others])
            let answered = Flag()
            let work = Task {
                try await client.append("k", " and more")
                answered.isSet = true
            }
            defer { work.cancel() }
            _ = try await cluster.servers.checkOneLeader(among: others)
            try await other.append("k", " elsewhere")
            cluster.servers.heal()
            guard try await cluster.makeLeader(leader) else { return }
            let limit = Duration.seconds(5)
            cluster.world.enforces(limit, .unanswered)
            guard try await cluster.world.wait(within: limit, until: { answered.isSet }) else {
                throw LabFailure(
                    .unanswered, nodes: [leader, client.machineNumber], section: "8",
                    message: """
                        an append was waiting on S\(leader) when another leader was elected. S\(leader) leads again \
                        since 5 s, and C\(client.number), which can reach it alone, still has no answer.
                        """,
                    question: """
                        The first copy of the command was lost with the leadership, so the next one must be executed: \
                        what does a server still remember of a request that it has given up?
                        """)
            }
            try await cluster.waitWhereAnOlderEntryIsCommitted()
        }
    }

    /// Clients of equal writes: two appends of the same value are two appends.
    func testEqualWritesAreDifferentWrites() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) { cluster in
            let clients = (0..<3).map { _ in cluster.makeClient() }
            try await cluster.each(clients) { client in for _ in 0..<20 { try await client.append("k", "x") } }
            try await clients[0].expect(String(repeating: "x", count: 60), at: "k")
        }
    }

    /// Copies of writes arrive when these were done long ago, and many others have written since. One client goes on to
    /// other commands. The others don't, and what they wrote was there already, so that it changed nothing at the time.
    func testACopyComesAfterManyOthers() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let (slow, quiet) = (cluster.makeClient(), (0..<6).map { _ in cluster.makeClient() })
            try await slow.put("k", "begin")
            try await cluster.each(quiet) { try await $0.put("\($0.number)", "begin") }
            for client in quiet + [slow] { cluster.setTravelTime(.seconds(3), of: client) }
            async let first: Void = slow.put("k", "old")
            async let same: Void = cluster.each(quiet) { try await $0.put("\($0.number)", "begin") }
            try await cluster.sleep(for: .seconds(1))
            for client in quiet + [slow] { cluster.setTravelTime(nil, of: client) }
            try await first
            try await same
            // So the copies are not of its last command.
            try await slow.put("other", "since")
            try await slow.get("k")
            try await cluster.each((0..<40).map { _ in cluster.makeClient() }) { client in
                for number in 0..<3 { try await client.put("k", "\(client.number).\(number)") }
            }
            try await cluster.each((0..<100).map { _ in cluster.makeClient() }) { try await $0.put("elsewhere", "") }
            let (last, keys) = (cluster.makeClient(), ["k"] + quiet.map { "\($0.number)" })
            for key in keys { try await last.put(key, "new") }
            try await cluster.sleep(for: .seconds(3))
            for key in keys { try await last.expect("new", at: key) }
            // Copies of two writes in a row: the older one must not make the newer one look new.
            for more in [" one", " two"] {
                cluster.setTravelTime(.seconds(3), of: slow)
                async let write: Void = slow.append("k", more)
                try await cluster.sleep(for: .milliseconds(100))
                cluster.setTravelTime(nil, of: slow)
                try await write
            }
            try await cluster.sleep(for: .seconds(3))
            try await last.expect("new one two", at: "k")
        }
    }

    /// A client doesn't hear that its append is done, and is cut off for more than a minute, while others write.
    func testAClientIsAwayForLong() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 2) { cluster in
            let (away, other) = (cluster.makeClient(), cluster.makeClient())
            try await away.put("k", "begin")
            cluster.setHearing(of: away, isDeaf: true)
            async let write: Void = away.append("k", " and more")
            try await cluster.sleep(for: .milliseconds(100))
            cluster.setReach(of: away, to: [])
            for number in 0..<14 {
                try await cluster.sleep(for: .seconds(5))
                try await other.put("other", "\(number)")
            }
            cluster.setReach(of: away, to: Array(0..<cluster.size))
            try await write
            try await other.expect("begin and more", at: "k")
        }
    }

    /// One leader follows the other, each for a few round trips. Requests come to who has just been elected, to who is
    /// cut off, and to who is deposed and still commits by answers that come late.
    func testOneLeaderAfterAnother() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 5, timeLimit: .seconds(400)) {
            try await $0.runSuccession(elections: 60)
        }
    }

    /// All servers restart with a long log and no snapshot. What is in it is committed again all at once, by the first
    /// command that comes then, and every entry is executed.
    func testALongLogIsExecutedAgain() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            let (clients, count) = ((0..<50).map { _ in cluster.makeClient() }, 25)
            try await cluster.each(clients) { client in
                for number in 0..<count { try await client.append("\(client.number)", " \(number)") }
            }
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            cluster.servers.startAll()
            let expected = (0..<count).map { " \($0)" }.joined()
            for client in clients.prefix(5) { try await client.expect(expected, at: "\(client.number)") }
        }
    }

    /// One server alone commits a command at once: before whoever submitted it begins to wait.
    func testAClusterOfOne() {
        keyValue(KVServer.self, Clerk.self, servers: 1, isTimed: true, points: 3) { cluster in
            try await cluster.makeClient().put("k", "begin")
            let (start, rounds, limit) = (cluster.world.now, 30, Duration.seconds(3))
            cluster.world.enforces(limit, .tooSlow)
            let clients = (0..<3).map { _ in cluster.makeClient() }
            try await cluster.each(clients) { client in
                for number in 0..<rounds {
                    try await client.append("k", " \(client.number).\(number)")
                    try await client.get("k")
                }
            }
            let duration = cluster.world.now - start
            if duration > limit {
                // If no clerk had to ask twice, no answer was missed, and it is the commits that are slow.
                let isMissed = cluster.requests(by: clients) > 2 * rounds * clients.count
                try cluster.world.report(
                    LabFailure(
                        .tooSlow, nodes: [0], section: "8",
                        message: """
                            3 clients took \(duration.inSeconds) s to append and get \(rounds) times each, though the \
                            cluster is one server, which commits at once; \(limit.inSeconds) s are allowed.
                            """,
                        question: """
                            Does the leader commit at once? Does a handler register before its command can be \
                            executed, or notice that it has been executed already?
                            """
                    ).citing(isMissed ? nil : Rubric.speed))
            }
            try await cluster.expectBoundedMemory(clients: 4, after: .seconds(1))
            cluster.servers.restart(0)
            try await cluster.makeClient().get("k")
        }
    }
}

extension KVCluster {
    /// Restarts leaders until this server, which must run, leads.
    /// - Returns: whether it does.
    fileprivate func makeLeader(_ server: Int) async throws -> Bool {
        for _ in 0..<20 {
            let leader = try await servers.checkOneLeader()
            if leader == server { return true }
            servers.restart(leader)
        }
        return false
    }

    /// Figure 8, with three servers: a leader that is cut off appends entries, and commits them when it leads again.
    /// The one that led in between doesn't know that, and has given a client's append one of these indexes.
    fileprivate func waitWhereAnOlderEntryIsCommitted() async throws {
        let (writer, client) = (makeClient(), makeClient())
        try await writer.put("x", "begin")
        let first = try await servers.checkOneLeader()
        let others = (0..<size).filter { $0 != first }
        servers.partition([[first], others])
        try await askAndLeave(first, clients: 6)
        let second = try await servers.checkOneLeader(among: others)
        let rest = (0..<size).filter { $0 != second }
        servers.partition([[second], rest])
        setReach(of: writer, to: rest)
        try await writer.put("y", "commits what is before it")
        let last = servers.inspect(second)?.lastIndex ?? 0
        setReach(of: client, to: [second])
        async let append: Void = client.append("x", " and more")
        try await world.wait(within: .seconds(3)) { servers.inspect(second)?.lastIndex ?? 0 > last }
        // So no refusal deposes it: the first that it hears is what the other has committed.
        let unheard = world.messages.drop(.requests(from: [second], to: Set(rest)))
        servers.heal()
        try await sleep(for: .milliseconds(300))
        unheard.end()
        for client in [writer, client] { setReach(of: client, to: Array(0..<size)) }
        try await append
        try await client.expect("begin and more", at: "x")
    }

    /// Five clients read at once, while a round trip between servers takes longer than one of them takes to ask again.
    fileprivate func readTogetherOnASlowNetwork() async throws {
        let leader = try await servers.checkOneLeader()
        let readers = (0..<5).map { _ in makeClient() }
        let slow = world.messages.delay(.replies(from: Set(0..<size), to: Set(0..<size)), by: .milliseconds(40))
        defer { slow.end() }
        let limit = Duration.seconds(5)
        world.enforces(limit, .unanswered)
        let isDone = try await world.ends(within: limit) {
            try await self.each(readers) { try await $0.get("k") }
        }
        guard !isDone else { return }
        throw LabFailure(
            .unanswered, nodes: [leader], section: "8",
            message: """
                five clients began a get at once, and after 5 s not all of them have an answer. Nothing failed, but \
                the answers of servers to each other took 40 ms longer.
                """,
            question: """
                A get that is asked for again begins anew. Does a leader let each request wait until its entry is \
                executed, also when others come meanwhile, and does a clerk wait as long?
                """)
    }

    /// New clients ask a server, which can't answer, and are gone once they wait there.
    fileprivate func askAndLeave(_ server: Int, clients count: Int) async throws {
        let before = servers.inspect(server)?.lastIndex ?? 0
        let clients = (0..<count).map { _ in makeClient() }
        for client in clients {
            setReach(of: client, to: [server])
            Task { try await client.append("gone", "never heard of") }
        }
        // A clerk may try all others first.
        try await world.wait(within: .seconds(3)) { servers.inspect(server)?.lastIndex ?? 0 >= before + count }
        for client in clients { client.leave() }
    }

    fileprivate func loseReplies(until end: VirtualTime) async throws {
        while world.now < end {
            servers.conditions.replyLoss = 0.9
            try await sleep(for: .milliseconds(300))
            servers.conditions.replyLoss = 0
            try await sleep(for: .milliseconds(700))
        }
    }

    fileprivate func deafen(_ clients: [KVClient<Clerk>], until end: VirtualTime) async throws {
        while world.now < end {
            let deaf = clients[servers.random(below: clients.count)]
            setHearing(of: deaf, isDeaf: true)
            try await sleep(for: .milliseconds(300))
            setHearing(of: deaf, isDeaf: false)
            try await sleep(for: .milliseconds(50))
        }
    }

    fileprivate func cutOffLeaders(until end: VirtualTime) async throws {
        while world.now < end {
            let leader = try await servers.waitForLeader(among: servers.connectedServers, within: .seconds(2))
            guard let leader else { continue }
            servers.disconnect(leader)
            try await sleep(for: .milliseconds(300 + servers.random(below: 900)))
            servers.connect(leader)
            try await sleep(for: .milliseconds(servers.random(below: 400)))
        }
    }
}
