import Foundation
import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: a linearizable key/value store without snapshots. These are MIT's tests.
///
/// Most run a `ClientLoad`, which has three rounds. In each round:
///
/// 1. Every client appends to its own key and reads it, and must get exactly what it has written (`wrongValue`).
/// 2. With `partitions`, the servers are meanwhile split at random about once a second. Then the network heals.
/// 3. With `crashes`, all servers crash, and restart a second later.
/// 4. Another client reads every key, and must find all appends in order.
///
/// With `sharedKeys`, clients use random keys, and the test cannot predict the values. The linearizability check, which
/// ends every test, judges them instead (`notLinearizable`).
final class KeyValueTests: LabTestCase {
    /// One client appends and reads, and must always get the value that it wrote.
    func testBasic() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad()) }
    }

    /// One client makes a thousand sequential appends on three servers, and must complete at least 30 a second.
    func testSpeed() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { try await $0.measureSpeed() }
    }

    /// Five clients append and read concurrently, and each must get the values that it wrote.
    func testConcurrent() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(clients: 5)) }
    }

    /// Five clients append and read over a network that loses messages. Every write must take effect once.
    func testUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.run(ClientLoad(clients: 5))
        }
    }

    /// Five clients append to one key while messages are lost. Each append must appear once, in its client's order.
    func testUnreliableOneKey() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isUnreliable: true, points: 3) { cluster in
            let reader = cluster.makeClient()
            try await reader.put("k", "begin")

            // Five clients make ten appends each, and lost messages force them to retry.
            let clients = (0..<5).map { _ in cluster.makeClient() }
            let times = 10
            try await cluster.each(clients) { client in
                for number in 0..<times { try await client.append("k", " x \(client.number) \(number) y") }
            }

            // The final value must contain each client's appends once and in order.
            let value = try await reader.get("k")
            for client in clients {
                var rest = Substring(value)
                for number in 0..<times {
                    let wanted = " x \(client.number) \(number) y"
                    guard value.ranges(of: wanted).count == 1, let range = rest.range(of: wanted) else {
                        throw LabFailure(
                            .wrongValue, nodes: [client.machineNumber],
                            message: """
                                \(clients.count) clients made \(times) appends each. C\(client.number)'s '\(wanted)' \
                                must appear once, after that client's earlier appends, but it is missing, repeated or \
                                out of order: it appears \(value.ranges(of: wanted).count) times.
                                """,
                            question: """
                                A clerk retries when a reply is lost. Does the server recognise the retry as a \
                                duplicate when it executes it? Both copies can be in the log.
                                """
                        )
                    }
                    rest = rest[range.upperBound...]
                }
            }
        }
    }

    /// Servers in a minority partition must not answer. The requests that wait there must complete after the network
    /// heals.
    func testOnePartition() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let reader = cluster.makeClient()
            try await reader.put("1", "13")

            // The leader and one follower are cut off. The majority must keep serving clients.
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            let minority = [leader, others[0]]
            let majority = Array(others[1...])
            cluster.servers.partition([minority, majority])
            let inMajority = cluster.makeClient()
            cluster.setReach(of: inMajority, to: majority)
            try await inMajority.put("1", "14")
            try await inMajority.expect("14", at: "1")

            // A put and a get go to the minority. Neither may complete in the next second.
            let isWritten = Flag()
            let isRead = Flag()
            let writer = cluster.makeClient()
            let minorityReader = cluster.makeClient()
            cluster.setReach(of: writer, to: minority)
            cluster.setReach(of: minorityReader, to: minority)
            async let write: Void = {
                try await writer.put("1", "15")
                isWritten.isSet = true
            }()
            async let read: Void = {
                try await minorityReader.get("1")
                isRead.isSet = true
            }()
            try await cluster.sleep(for: .seconds(1))
            if isWritten.isSet || isRead.isSet {
                throw LabFailure(
                    .unexpectedAnswer, nodes: minority, section: "8",
                    message: """
                        C\(isWritten.isSet ? writer.number : minorityReader.number)'s \
                        \(isWritten.isSet ? "put" : "get") returned, although that client can reach only \
                        \(cluster.servers.names(minority)). They cannot reach a majority of the \(cluster.size) \
                        servers, which may have executed newer commands.
                        """,
                    question: "Does every command, including a get, go through the log before the server answers it?")
            }

            // The majority must be unaffected by the waiting put.
            try await inMajority.expect("14", at: "1")
            try await inMajority.put("1", "16")
            try await inMajority.expect("16", at: "1")

            // The network heals, and both requests must complete.
            cluster.servers.heal()
            cluster.setReach(of: writer, to: Array(0..<cluster.size))
            cluster.setReach(of: minorityReader, to: Array(0..<cluster.size))
            try await cluster.sleep(for: cluster.servers.electionTimeout)
            try await cluster.expectAnswers(isWritten: isWritten, isRead: isRead, after: minority)
            // The `mit` profile does not require an answer to the get, so abandon it if it is still waiting.
            if !isRead.isSet { minorityReader.leave() }
            try await write
            if isRead.isSet { try await read }

            // The put that waited was executed last.
            try await reader.expect("15", at: "1")
        }
    }

    /// One client appends and reads while the partitions keep changing. Its history must be linearizable.
    func testManyPartitionsOneClient() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(partitions: true)) }
    }

    /// Five clients append and read while the partitions keep changing. Their history must be linearizable.
    func testManyPartitionsManyClients() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(clients: 5, partitions: true)) }
    }

    /// All servers crash and restart between rounds of one client's operations. No write may be lost.
    func testPersistOneClient() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(crashes: true)) }
    }

    /// All servers crash and restart between rounds of five clients' operations. No write may be lost.
    func testPersistConcurrent() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(clients: 5, crashes: true)) }
    }

    /// Five clients work through lost messages and restarts of all servers. No write may be lost or repeated.
    func testPersistConcurrentUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true))
        }
    }

    /// Five clients work through partitions and restarts of all servers. No write may be lost or repeated.
    func testPersistPartition() {
        keyValue(KVServer.self, Clerk.self, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true, partitions: true))
        }
    }

    /// Five clients work through lost messages, partitions and restarts of all servers. No write may be lost or
    /// repeated.
    func testPersistPartitionUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true, partitions: true))
        }
    }

    /// Fifteen clients share keys on seven servers, with lost messages, partitions and restarts. The history must be
    /// linearizable.
    func testPersistPartitionUnreliableLinearizable() {
        keyValue(KVServer.self, Clerk.self, servers: 7, isUnreliable: true, points: 5) {
            try await $0.run(ClientLoad(clients: 15, crashes: true, partitions: true, sharedKeys: true))
        }
    }
}

extension KVCluster {
    /// Checks that a put and a get that waited on a minority complete, a second after the network healed. MIT's tester
    /// checks only the put.
    fileprivate func expectAnswers(isWritten: Flag, isRead: Flag, after minority: [Int]) async throws {
        let limit = Duration.seconds(3)
        world.enforces(servers.electionTimeout + limit, .tooSlow)
        world.enforces(servers.electionTimeout + limit, .tooSlow, citing: Rubric.impatientClerks)
        if try await world.wait(within: limit, until: { isWritten.isSet && isRead.isSet }) { return }
        let slip = LabFailure(
            .tooSlow, nodes: minority, section: "8",
            message: """
                a \(isWritten.isSet ? "get" : "put") that was waiting on a minority had no answer 4 s after the \
                network healed.
                """,
            question: """
                Does a deposed leader fail its waiting requests, so that the clerk tries another server? Does the \
                clerk have a timeout of its own?
                """)
        if !isWritten.isSet {
            try await report(delay: slip) { isWritten.isSet }
            if isRead.isSet { return }
        }
        do {
            try await report(delay: slip.citing(Rubric.impatientClerks)) { isRead.isSet }
        } catch let failure as LabFailure {
            try world.report(failure)
        }
    }
}
