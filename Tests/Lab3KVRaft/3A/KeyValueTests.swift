import Foundation
import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: a linearizable key/value store without snapshots. These are MIT's tests.
final class KeyValueTests: LabTestCase {
    /// One client.
    func testBasic() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad()) }
    }

    /// A thousand appends one after the other take at most a third of a heartbeat interval each.
    func testSpeed() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { try await $0.measureSpeed() }
    }

    /// Five clients.
    func testConcurrent() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(clients: 5)) }
    }

    /// Messages are lost.
    func testUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.run(ClientLoad(clients: 5))
        }
    }

    /// Five clients append to one key while messages are lost: each append is there once, and in its client's order.
    func testUnreliableOneKey() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isUnreliable: true, points: 3) { cluster in
            let reader = cluster.makeClient()
            try await reader.put("k", "begin")
            let clients = (0..<5).map { _ in cluster.makeClient() }
            let times = 10
            try await cluster.each(clients) { client in
                for number in 0..<times { try await client.append("k", " x \(client.number) \(number) y") }
            }
            let value = try await reader.get("k")
            for client in clients {
                var rest = Substring(value)
                for number in 0..<times {
                    let wanted = " x \(client.number) \(number) y"
                    guard value.ranges(of: wanted).count == 1, let place = rest.range(of: wanted) else {
                        throw LabFailure(
                            .wrongValue, nodes: [client.machineNumber],
                            message: """
                                of \(clients.count) clients with \(times) appends each, C\(client.number)'s \
                                '\(wanted)' stands \(value.ranges(of: wanted).count) times in the value, or before an \
                                earlier one of its own.
                                """,
                            question:
                                "A clerk asks again when a reply is lost: how does a server know the same append again?"
                        )
                    }
                    rest = rest[place.upperBound...]
                }
            }
        }
    }

    /// A minority answers nobody; what was asked of it is done once the network is whole again.
    func testOnePartition() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let reader = cluster.makeClient()
            try await reader.put("1", "13")
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            let (minority, majority) = ([leader, others[0]], Array(others[1...]))
            cluster.servers.partition([minority, majority])
            let inMajority = cluster.makeClient()
            cluster.setReach(of: inMajority, to: majority)
            try await inMajority.put("1", "14")
            try await inMajority.expect("14", at: "1")

            let (isWritten, isRead) = (Flag(), Flag())
            let (writer, asker) = (cluster.makeClient(), cluster.makeClient())
            cluster.setReach(of: writer, to: minority)
            cluster.setReach(of: asker, to: minority)
            async let write: Void = {
                try await writer.put("1", "15")
                isWritten.isSet = true
            }()
            async let read: Void = {
                try await asker.get("1")
                isRead.isSet = true
            }()
            try await cluster.sleep(for: .seconds(1))
            if isWritten.isSet || isRead.isSet {
                throw LabFailure(
                    .unexpectedAnswer, nodes: minority, section: "8",
                    message: """
                        \(cluster.servers.names(minority)) answered a client, though they can't talk to a majority of \
                        \(cluster.size) servers: they can't know what the others have done since.
                        """,
                    question: "Does every command go through the log, a get too, before its client is answered?")
            }
            try await inMajority.expect("14", at: "1")
            try await inMajority.put("1", "16")
            try await inMajority.expect("16", at: "1")

            cluster.servers.heal()
            cluster.setReach(of: writer, to: Array(0..<cluster.size))
            cluster.setReach(of: asker, to: Array(0..<cluster.size))
            try await cluster.sleep(for: cluster.servers.electionTimeout)
            try await cluster.expectAnswers(isWritten: isWritten, isRead: isRead, after: minority)
            // Only the mit profile comes here without the get's answer.
            if !isRead.isSet { asker.leave() }
            try await write
            if isRead.isSet { try await read }
            try await reader.expect("15", at: "1")
        }
    }

    /// One client, and partitions that come and go.
    func testManyPartitionsOneClient() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(partitions: true)) }
    }

    /// Five clients, and partitions that come and go.
    func testManyPartitionsManyClients() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(clients: 5, partitions: true)) }
    }

    /// All servers crash and restart, one client.
    func testPersistOneClient() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(crashes: true)) }
    }

    /// All servers crash and restart, five clients.
    func testPersistConcurrent() {
        keyValue(KVServer.self, Clerk.self, points: 3) { try await $0.run(ClientLoad(clients: 5, crashes: true)) }
    }

    /// Crashes, and messages lost.
    func testPersistConcurrentUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true))
        }
    }

    /// Crashes and partitions.
    func testPersistPartition() {
        keyValue(KVServer.self, Clerk.self, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true, partitions: true))
        }
    }

    /// Crashes, partitions, and messages lost.
    func testPersistPartitionUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true, partitions: true))
        }
    }

    /// Fifteen clients that share their keys, seven servers, and everything goes wrong.
    func testPersistPartitionUnreliableLinearizable() {
        keyValue(KVServer.self, Clerk.self, servers: 7, isUnreliable: true, points: 5) {
            try await $0.run(ClientLoad(clients: 15, crashes: true, partitions: true, sharedKeys: true))
        }
    }
}

extension KVCluster {
    /// A put and a get that were waiting for a minority must end, now that the network has been healed for a second.
    /// MIT's tester checks only the put.
    fileprivate func expectAnswers(isWritten: Flag, isRead: Flag, after minority: [Int]) async throws {
        let limit = Duration.seconds(3)
        world.enforces(servers.electionTimeout + limit, .tooSlow)
        world.enforces(servers.electionTimeout + limit, .tooSlow, citing: Rubric.impatientClerks)
        if try await world.wait(within: limit, until: { isWritten.isSet && isRead.isSet }) { return }
        let slip = LabFailure(
            .tooSlow, nodes: minority, section: "8",
            message: """
                a \(isWritten.isSet ? "get" : "put") that was waiting for a minority had no answer 4 s after the \
                network was healed.
                """,
            question: """
                A request that waits on a deposed leader must be refused, so that the clerk asks another server: when \
                does that server notice, and does the clerk give up waiting by itself?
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
