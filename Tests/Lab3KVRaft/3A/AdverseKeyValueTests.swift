import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A under conditions that MIT's tests don't create.
///
/// Every operation is recorded, even if the test ignores its result. At the end, the linearizability check fails the
/// test if any get returned a wrong value (`notLinearizable`).
final class AdverseKeyValueTests: LabTestCase {
    /// A leader is cut off from its followers but not from a client. It must not answer a get from its own state, which
    /// is stale.
    func testADeposedLeaderAnswersNobody() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 5) { cluster in
            for round in 0..<4 {
                let writer = cluster.makeClient()
                try await writer.put("k", "old \(round)")

                // The leader is cut off with a reader, and the majority overwrites the value.
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.servers.partition([[leader], others])
                let reader = cluster.makeClient()
                cluster.setReach(of: reader, to: [leader])
                cluster.setReach(of: writer, to: others)
                try await writer.put("k", "new \(round)")
                // From now on, a get must return the new value or wait until the network heals.
                async let read: String = reader.get("k")
                async let again: Void = writer.append("k", " and more")
                // Give the reader's clerk time to try the four unreachable servers before the old leader.
                try await cluster.sleep(for: .milliseconds(800 + cluster.servers.random(below: 300)))

                // The network heals, and both operations must complete. The linearizability check rejects the old
                // value.
                cluster.servers.heal()
                cluster.setReach(of: reader, to: Array(0..<cluster.size))
                cluster.setReach(of: writer, to: Array(0..<cluster.size))
                try await again
                _ = try await read
            }
        }
    }

    /// A get waits on a deposed leader when a second get for the same key arrives. The second must not receive the
    /// first one's result.
    ///
    /// The followers store the first get, but their replies are lost. They elect a new leader, which commits that get
    /// and then a put, before the second get begins. Finally, five concurrent gets must complete while each commit
    /// takes an extra 40 ms.
    func testAGetIsNotAnsweredWithAnEarlierOne() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            // Two readers can reach only the leader, and a writer only the followers.
            let writer = cluster.makeClient()
            let early = cluster.makeClient()
            let late = cluster.makeClient()
            try await writer.put("k", "old")
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            cluster.setReach(of: writer, to: others)
            for client in [early, late] {
                cluster.setReach(of: client, to: [leader])
                // After this, the clerk tries the leader first.
                try await client.get("k")
            }

            // The followers store the first get, but their replies are lost.
            for other in others { cluster.servers.setLink(from: other, to: leader, isUp: false) }
            async let first: String = early.get("k")
            try await cluster.sleep(for: .milliseconds(100))

            // They elect a new leader, which commits that get and a put. Then the second get reaches the old leader.
            for other in others { cluster.servers.setLink(from: leader, to: other, isUp: false) }
            try await writer.put("k", "new")
            async let second: String = late.get("k")
            try await cluster.sleep(for: .milliseconds(50))
            // The first message that the old leader receives contains the new leader's commits.
            for other in others { cluster.servers.setLink(from: other, to: leader, isUp: true) }
            try await cluster.sleep(for: .milliseconds(250))

            // Both gets must complete. The linearizability check requires the second to return the new value.
            cluster.servers.heal()
            for client in [writer, early, late] { cluster.setReach(of: client, to: Array(0..<cluster.size)) }
            _ = try await (first, second)
            try await cluster.expectConcurrentGetsOnSlowNetwork()
        }
    }

    /// Replies are lost for a while, so clerks resend appends that have already been executed. Each append must take
    /// effect once.
    func testLostRepliesAreAskedForAgain() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 5) { cluster in
            let clients = (0..<4).map { _ in cluster.makeClient() }
            let end = cluster.world.now + .seconds(5)

            // For 300 ms of every second, nine replies in ten are lost.
            async let faults: Void = cluster.loseReplies(until: end)

            // Four clients append and read. The linearizability check finds an append that took effect twice.
            try await cluster.each(clients, until: end, pause: .milliseconds(100)) { client, number in
                try await client.append("\(number % 2)", " \(client.number).\(number)")
                if number % 4 == 0 { try await client.get("\(number % 2)") }
            }
            try await faults
        }
    }

    /// Replies are lost, so clerks resend puts that have already been executed. A resent put must not overwrite a newer
    /// value.
    func testLostRepliesOverwriteNothing() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let writers = (0..<4).map { _ in cluster.makeClient() }
            let readers = (0..<2).map { _ in cluster.makeClient() }
            let end = cluster.world.now + .seconds(2)

            // Four writers put distinct values at one key, while one at a time loses its replies.
            async let faults: Void = cluster.dropRepliesInTurn(writers, until: end)
            async let writes: Void = cluster.each(writers, until: end, pause: .milliseconds(60)) { client, number in
                try await client.put("k", "\(client.number).\(number)")
            }

            // Two readers watch the key. The linearizability check finds an old value that comes back.
            try await cluster.each(readers, until: end, pause: .milliseconds(20)) { client, _ in
                try await client.get("k")
            }
            try await writes
            try await faults
        }
    }

    /// A thousand clients write and leave. Their IDs must differ, and the duplicate table must hold at most one entry
    /// for each writer.
    func testManyClientsComeAndGo() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let count = 1000
            let together = 20
            for round in 0..<(count / together) {
                // Twenty new clients write and leave. If two share an ID, one's write is mistaken for a duplicate.
                try await cluster.each((0..<together).map { _ in cluster.makeClient() }) { client in
                    // The first hundred write twice.
                    for number in 0..<(round < 5 ? 2 : 1) {
                        try await client.append("k\(client.number % 10)", " \(client.number).\(number)")
                    }
                    client.leave()
                }
                // A client that only reads must not add an entry to the duplicate table.
                let reader = cluster.makeClient()
                try await reader.get("k\(round % 10)")
                reader.leave()
            }

            // No table may have more entries than there were writers, and no request may still be waiting.
            try await cluster.expectBoundedMemory(clients: count, after: .seconds(2))
        }
    }

    /// Leaders are repeatedly cut off while requests wait on them. No request may receive another command's result or
    /// be left waiting.
    func testRequestsWaitOnLeadersThatChange() {
        keyValue(KVServer.self, Clerk.self, points: 5) { cluster in
            let clients = (0..<6).map { _ in cluster.makeClient() }
            let end = cluster.world.now + .seconds(5)

            // Six clients append and read while one leader after another is disconnected. The linearizability check
            // finds a request that received the wrong result.
            async let faults: Void = cluster.cutOffLeaders(until: end)
            try await cluster.each(clients, until: end, pause: .milliseconds(120)) { client, number in
                try await client.append("\(client.number % 3)", " \(client.number).\(number)")
                try await client.get("\(number % 3)")
            }
            try await faults

            // Three seconds after the faults end, no request may still be waiting in a server.
            cluster.servers.endFaults()
            try await cluster.expectBoundedMemory(clients: clients.count, after: .seconds(3))
        }
    }

    /// Clients crash in the middle of an operation and restart with a new clerk, whose writes must not be treated as
    /// duplicates.
    func testClientsRestart() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 3) { cluster in
            var clients = (0..<3).map { _ in cluster.makeClient() }
            for round in 0..<12 {
                for index in clients.indices {
                    // A client writes, and must read back what it wrote.
                    let client = clients[index]
                    let work = Task {
                        for number in 0..<4 {
                            try await client.append("k", " \(round).\(index).\(number)")
                            try await client.put("\(index)", "\(round).\(number)")
                            try await client.expect("\(round).\(number)", at: "\(index)")
                        }
                    }

                    // Its machine restarts at a random moment.
                    try await cluster.sleep(for: .milliseconds(cluster.servers.random(below: 40)))
                    clients[index] = cluster.restart(client)
                    work.cancel()
                    // The crashed clerk throws, but a wrong value that it read earlier still fails the test.
                    if case .failure(let failure as LabFailure) = await work.result { throw failure }
                }
            }

            // Each of the last clerks must complete an append within 5 s.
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
                        C\(client.number) restarted, and its new clerk's append had no answer within 5 s, although all \
                        servers are running and connected.
                        """,
                    question: """
                        Does a new clerk on the same machine get a new ID, so that the servers can distinguish its \
                        commands from the old clerk's?
                        """)
            }
        }
    }

    /// A leader is cut off with waiting requests and then rejoins an idle cluster. It must fail those requests, so that
    /// their clerks find the new leader.
    func testAWaitingRequestHearsOfTheNewLeader() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let waiting = cluster.world.mark("requests wait in the log of a leader that is cut off")
            let rounds = 3
            for round in 0..<rounds {
                let other = cluster.makeClient()
                try await other.put("k", "begin \(round)")

                // The leader is cut off from its followers.
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.servers.partition([[leader], others])
                let end = cluster.servers.inspect(leader)?.lastIndex ?? 0

                // Seven appends wait on the old leader. Six of their clients leave, so they never retry.
                let client = cluster.makeClient()
                cluster.setReach(of: client, to: [leader])
                let answered = Flag()
                let work = Task {
                    try await client.append("k", " and more")
                    answered.isSet = true
                }
                defer { work.cancel() }
                try await cluster.abandonRequests(leader, clients: 6)
                waiting.reach(if: cluster.servers.inspect(leader)?.lastIndex ?? 0 > end)

                // The others elect a leader, and the network heals. The remaining append must complete within 3 s.
                _ = try await cluster.servers.checkOneLeader(among: others)
                cluster.servers.heal()
                cluster.setReach(of: client, to: Array(0..<cluster.size))
                let limit = Duration.seconds(3)
                cluster.world.enforces(limit, .tooSlow)
                if try await !cluster.world.wait(within: limit, until: { answered.isSet }) {
                    let slip = LabFailure(
                        .tooSlow, nodes: [leader], section: "8",
                        message: """
                            an append was waiting on S\(leader) when that server was cut off. It still has no answer 3 \
                            s after the network healed, although another server is the leader.
                            """,
                        question: """
                            Does a leader that steps down fail its waiting requests, even if nothing is ever executed \
                            at their indexes?
                            """)
                    try await cluster.report(delay: slip) { answered.isSet }
                }
                try await other.expect("begin \(round) and more", at: "k")
            }

            // The servers must also have dropped the requests of the clients that left.
            try await cluster.expectBoundedMemory(clients: 8 * rounds, after: .seconds(3))
            // Repeat with a single waiting request.
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            cluster.servers.partition([[leader], others])
            try await cluster.abandonRequests(leader, clients: 1)
            _ = try await cluster.servers.checkOneLeader(among: others)
            cluster.servers.heal()
            try await cluster.expectBoundedMemory(clients: 8 * rounds + 1, after: .seconds(3))
        }
    }

    /// A leader loses a request's entry when it is deposed, and is then elected again. It must execute and answer the
    /// retried request.
    ///
    /// In a second scenario, as in Figure 8 of the paper, a re-elected leader commits its old entries at an index where
    /// a request waits on another server. That request must not receive the old entry's result.
    func testALeaderLeadsAgain() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            let reelection = cluster.world.mark("a leader that lost a request's entry is elected again")
            let takenIndex = cluster.world.mark("a request waits at an index where an older entry is committed")
            let other = cluster.makeClient()
            try await other.put("k", "begin")
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }

            // An append waits on a leader that is cut off. Its client can reach no other server.
            let client = cluster.makeClient()
            cluster.setReach(of: client, to: [leader])
            cluster.servers.partition([[leader], others])
            let answered = Flag()
            let work = Task {
                try await client.append("k", " and more")
                answered.isSet = true
            }
            defer { work.cancel() }

            // A new leader commits another command, which replaces the append's entry.
            _ = try await cluster.servers.checkOneLeader(among: others)
            try await other.append("k", " elsewhere")
            cluster.servers.heal()

            // The first leader is elected again, and must answer the retry within 5 s.
            guard try await cluster.makeLeader(leader) else { return }
            reelection.reach()
            let limit = Duration.seconds(5)
            cluster.world.enforces(limit, .unanswered)
            guard try await cluster.world.wait(within: limit, until: { answered.isSet }) else {
                throw LabFailure(
                    .unanswered, nodes: [leader, client.machineNumber], section: "8",
                    message: """
                        an append was waiting on S\(leader) when another leader was elected. S\(leader) has now been \
                        the leader again for 5 s, but C\(client.number), which can reach only that server, still has \
                        no answer.
                        """,
                    question: """
                        The first copy of the command was overwritten, so the retry must be executed. Does the server \
                        forget a request completely when it fails that request?
                        """)
            }

            // The second scenario follows.
            try await cluster.expectRetryWhenOlderEntryCommits(reaching: takenIndex)
        }
    }

    /// Three clients each append the same value twenty times over an unreliable network. All sixty appends must take
    /// effect.
    func testEqualWritesAreDifferentWrites() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) { cluster in
            // Lost messages cause retries, which have the same key and value as the new appends.
            let clients = (0..<3).map { _ in cluster.makeClient() }
            try await cluster.each(clients) { client in for _ in 0..<20 { try await client.append("k", "x") } }

            // The servers must have filtered out the retries, and nothing else.
            try await clients[0].expect(String(repeating: "x", count: 60), at: "k")
        }
    }

    /// Duplicates of old writes arrive after many other clients have written. The servers must still recognise them.
    ///
    /// One client has moved on to other commands. The others have not, and their puts did not change the value when
    /// they were first executed. Finally, duplicates of two consecutive appends arrive late.
    func testACopyComesAfterManyOthers() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let slow = cluster.makeClient()
            let quiet = (0..<6).map { _ in cluster.makeClient() }
            try await slow.put("k", "begin")
            try await cluster.each(quiet) { try await $0.put("\($0.number)", "begin") }

            // For a second, requests take 3 s to arrive. A retry completes each put, while earlier copies are in
            // flight.
            for client in quiet + [slow] { cluster.setTravelTime(.seconds(3), of: client) }
            async let first: Void = slow.put("k", "old")
            async let same: Void = cluster.each(quiet) { try await $0.put("\($0.number)", "begin") }
            try await cluster.sleep(for: .seconds(1))
            for client in quiet + [slow] { cluster.setTravelTime(nil, of: client) }
            try await first
            try await same
            // Issue newer commands, to catch a server that recognises only duplicates of a client's last command.
            try await slow.put("other", "since")
            try await slow.get("k")

            // Another 140 clients write, which would push the first ones out of a table of limited size.
            try await cluster.each((0..<40).map { _ in cluster.makeClient() }) { client in
                for number in 0..<3 { try await client.put("k", "\(client.number).\(number)") }
            }
            try await cluster.each((0..<100).map { _ in cluster.makeClient() }) { try await $0.put("elsewhere", "") }

            // The keys get new values. The old copies then arrive, and must not overwrite them.
            let last = cluster.makeClient()
            let keys = ["k"] + quiet.map { "\($0.number)" }
            for key in keys { try await last.put(key, "new") }
            try await cluster.sleep(for: .seconds(3))
            for key in keys { try await last.expect("new", at: key) }
            // Two writes have late duplicates. The first duplicate must not roll the duplicate table back.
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

    /// A client misses the reply to an append and is cut off for over a minute. Its retry must not be executed again.
    func testAClientIsAwayForLong() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 2) { cluster in
            let away = cluster.makeClient()
            let other = cluster.makeClient()
            try await away.put("k", "begin")

            // An append is executed, but its reply is lost.
            cluster.setReplies(to: away, areDropped: true)
            async let write: Void = away.append("k", " and more")
            try await cluster.sleep(for: .milliseconds(100))

            // Its client is cut off for 70 s, while another keeps writing.
            cluster.setReach(of: away, to: [])
            for number in 0..<14 {
                try await cluster.sleep(for: .seconds(5))
                try await other.put("other", "\(number)")
            }

            // The client returns and retries. The append must appear only once.
            cluster.setReach(of: away, to: Array(0..<cluster.size))
            try await write
            try await other.expect("begin and more", at: "k")
        }
    }

    /// The leader changes every few round trips while clients read and write. The history must be linearizable, and
    /// every request must complete.
    ///
    /// Requests reach leaders that have just been elected, that are cut off, or that are deposed but can still commit
    /// because of late replies.
    func testOneLeaderAfterAnother() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 5, timeLimit: .seconds(400)) {
            try await $0.runLeaderChurn(elections: 60)
        }
    }

    /// All servers restart with more than a thousand log entries and no snapshot. They must execute every entry again.
    ///
    /// The first command after the restart commits all of these entries at once.
    func testALongLogIsExecutedAgain() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            // Fifty clients make 25 appends each.
            let clients = (0..<50).map { _ in cluster.makeClient() }
            let count = 25
            try await cluster.each(clients) { client in
                for number in 0..<count { try await client.append("\(client.number)", " \(number)") }
            }

            // All servers restart, and must rebuild the values from the log.
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            cluster.servers.startAll()
            let expected = (0..<count).map { " \($0)" }.joined()
            for client in clients.prefix(5) { try await client.expect(expected, at: "\(client.number)") }
        }
    }

    /// A single server commits each command at once, possibly before the handler starts to wait. The handler must not
    /// miss the result.
    func testAClusterOfOne() {
        keyValue(KVServer.self, Clerk.self, servers: 1, isTimed: true, points: 3) { cluster in
            try await cluster.makeClient().put("k", "begin")

            // Three clients must complete sixty operations each within 3 s. Every missed result costs a timeout.
            let start = cluster.world.now
            let rounds = 30
            let limit = Duration.seconds(3)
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
                // Retries show that a handler missed a result. Otherwise, blame slow commits.
                let isMissed = cluster.requests(by: clients) > 2 * rounds * clients.count
                try cluster.world.report(
                    LabFailure(
                        .tooSlow, nodes: [0], section: "8",
                        message: """
                            3 clients took \(duration.inSeconds) s for \(rounds) appends and gets each, although the \
                            cluster is a single server, which can commit at once; the limit is \(limit.inSeconds) s.
                            """,
                        question: """
                            Does a leader without followers commit at once? Does the handler register before its \
                            command can be executed, or else notice that it has already been executed?
                            """
                    ).citing(isMissed ? nil : Rubric.speed))
            }

            // No request may still be waiting, and the linearizability check requires the value to survive a restart.
            try await cluster.expectBoundedMemory(clients: 4, after: .seconds(1))
            cluster.servers.restart(0)
            try await cluster.makeClient().get("k")
        }
    }
}

extension KVCluster {
    /// Restarts leaders until the given server, which must be running, is elected.
    /// - Returns: whether it was elected.
    fileprivate func makeLeader(_ server: Int) async throws -> Bool {
        for _ in 0..<20 {
            let leader = try await servers.checkOneLeader()
            if leader == server { return true }
            servers.restart(leader)
        }
        return false
    }

    /// Figure 8 with three servers. A cut-off leader appends entries, and commits them after its re-election. The
    /// intervening leader assigns one of the same indexes to a client's append, which must be retried.
    fileprivate func expectRetryWhenOlderEntryCommits(reaching mark: Mark) async throws {
        let writer = makeClient()
        let client = makeClient()
        try await writer.put("x", "begin")
        let first = try await servers.checkOneLeader()
        let others = (0..<size).filter { $0 != first }

        // The first leader is cut off, and appends six entries.
        servers.partition([[first], others])
        try await abandonRequests(first, clients: 6)

        // The second leader is cut off too. The first is elected again, and commits its entries.
        let second = try await servers.checkOneLeader(among: others)
        let rest = (0..<size).filter { $0 != second }
        servers.partition([[second], rest])
        setReach(of: writer, to: rest)
        try await writer.put("y", "commits what is before it")

        // An append waits on the second leader, at one of those indexes.
        let last = servers.inspect(second)?.lastIndex ?? 0
        setReach(of: client, to: [second])
        async let append: Void = client.append("x", " and more")
        let isWaiting = try await world.wait(within: .seconds(3)) { servers.inspect(second)?.lastIndex ?? 0 > last }
        mark.reach(if: isWaiting)

        // The network heals. The second leader's requests are dropped, so that it learns of the new term and of the
        // commits in the same message.
        let lostRequests = world.messages.drop(.requests(from: [second], to: Set(rest)))
        servers.heal()
        try await sleep(for: .milliseconds(300))
        lostRequests.end()

        // The append must be retried, and take effect once.
        for client in [writer, client] { setReach(of: client, to: Array(0..<size)) }
        try await append
        try await client.expect("begin and more", at: "x")
    }

    /// Five clients read concurrently while a round trip between servers takes longer than a clerk takes to retry.
    fileprivate func expectConcurrentGetsOnSlowNetwork() async throws {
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
                five clients began a get at the same time, and some still have no answer after 5 s. Nothing failed, \
                but replies between servers took 40 ms longer than usual.
                """,
            question: """
                Does the leader keep each request waiting until its entry is executed, even if other requests arrive? \
                Does the clerk wait long enough? A retried get starts from the beginning.
                """)
    }

    /// New clients send requests to a server that cannot commit, and leave once their requests are waiting there.
    fileprivate func abandonRequests(_ server: Int, clients count: Int) async throws {
        let before = servers.inspect(server)?.lastIndex ?? 0
        let clients = (0..<count).map { _ in makeClient() }
        for client in clients {
            setReach(of: client, to: [server])
            _ = Task { try await client.append("gone", "never heard of") }
        }
        // Allow time for each clerk to try all the unreachable servers first.
        try await world.wait(within: .seconds(3)) { servers.inspect(server)?.lastIndex ?? 0 >= before + count }
        for client in clients { client.leave() }
    }

    /// Drops nine replies in ten for 300 ms of every second.
    fileprivate func loseReplies(until end: VirtualTime) async throws {
        while world.now < end {
            servers.conditions.replyLoss = 0.9
            try await sleep(for: .milliseconds(300))
            servers.conditions.replyLoss = 0
            try await sleep(for: .milliseconds(700))
        }
    }

    /// Drops all replies to one random client after another, for 300 ms each.
    fileprivate func dropRepliesInTurn(_ clients: [KVClient<Clerk>], until end: VirtualTime) async throws {
        while world.now < end {
            let victim = clients[servers.random(below: clients.count)]
            setReplies(to: victim, areDropped: true)
            try await sleep(for: .milliseconds(300))
            setReplies(to: victim, areDropped: false)
            try await sleep(for: .milliseconds(50))
        }
    }

    /// Disconnects one leader after another, for up to 1.2 s each.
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
