import Lab3KVRaftGrading
import Lab3KVRaftSolution

// Duplicate detection: a resent write is executed once, and a new write is never mistaken for an old one.
extension AdverseKeyValueTests {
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
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 2) { cluster in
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
}

extension KVCluster {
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
}
