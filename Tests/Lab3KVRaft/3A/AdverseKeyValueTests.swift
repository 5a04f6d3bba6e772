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
        keyValue(KVServer.self, Clerk.self, servers: 1, isTimed: true, points: 1) { cluster in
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
            let client = cluster.makeClient()
            try await client.get("k")

            // A write must also survive a restart right after its answer.
            try await client.append("k", " last")
            cluster.servers.restart(0)
            try await client.get("k")
        }
    }
}

extension KVCluster {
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
}
