import MIT2KVServerGrading
import MIT2KVServerSolution

/// MIT2B: a lock that is built on the clerk. Every test checks mutual exclusion.
final class LockTests: LabTestCase {
    /// One client acquires a lock and releases it.
    func testReliableBasic() {
        singleServer(SingleServer.self, SingleServerClerk.self, points: 5) { cluster in
            let name = lockNames(in: cluster.world).0
            let lock = cluster.makeLock(ClerkLock.self, named: name, for: cluster.makeClient())
            try await lock.acquire()
            try await lock.release()
        }
    }

    /// One client holds two locks at once, and takes and releases them in different orders.
    func testReliableNested() {
        singleServer(SingleServer.self, SingleServerClerk.self, points: 5) { cluster in
            let client = cluster.makeClient()
            let names = lockNames(in: cluster.world)
            let first = cluster.makeLock(ClerkLock.self, named: names.0, for: client)
            let second = cluster.makeLock(ClerkLock.self, named: names.1, for: client)
            try await first.acquire()
            try await second.acquire()
            try await second.release()
            try await first.release()

            try await second.acquire()
            try await first.acquire()
            try await first.release()
            try await first.acquire()
            try await second.release()
            try await first.release()
        }
    }

    /// One client takes a lock again and again for two seconds.
    func testOneClientReliable() { takeTurns(clients: 1, isUnreliable: false, points: 5) }

    /// Ten clients compete for a lock for two seconds.
    func testManyClientsReliable() { takeTurns(clients: 10, isUnreliable: false, points: 10) }

    /// One client takes a lock again and again while messages are lost.
    func testOneClientUnreliable() { takeTurns(clients: 1, isUnreliable: true, points: 5) }

    /// Ten clients compete for a lock while messages are lost.
    func testManyClientsUnreliable() { takeTurns(clients: 10, isUnreliable: true, points: 10) }

    /// Each client holds two locks once. It then takes the first repeatedly, and writes a shared key while it holds it.
    private func takeTurns(clients: Int, isUnreliable: Bool, points: Int, line: UInt = #line) {
        singleServer(SingleServer.self, SingleServerClerk.self, isUnreliable: isUnreliable, points: points, line: line)
        {
            cluster in
            let world = cluster.world
            let names = lockNames(in: world)
            try await cluster.clients.spawn(clients, for: .seconds(2)) { client, end in
                let first = cluster.makeLock(ClerkLock.self, named: names.0, for: client)
                let second = cluster.makeLock(ClerkLock.self, named: names.1, for: client)
                try await first.acquire()
                try await second.acquire()
                try await first.release()
                try await second.release()

                try await client.put("l0", "", version: 0)
                while world.now < end {
                    try await first.acquire()
                    let version = try await client.get("l0")?.version ?? 0
                    try await client.put("l0", "C\(client.number)", version: version)
                    try await world.sleep(for: .milliseconds(10))
                    let next = try ReportedNumber(version, as: "a version", from: "a clerk's get").adding(1)
                    try await client.put("l0", "", version: next)
                    try await first.release()
                }
            }
        }
    }
}

/// Two random names, which differ even if `labs shrink` simplifies every random choice.
private func lockNames(in world: World) -> (String, String) {
    ("A" + world.randomWord(length: 11), "B" + world.randomWord(length: 11))
}
