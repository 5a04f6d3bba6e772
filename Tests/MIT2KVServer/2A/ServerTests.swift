import MIT2KVServerGrading
import MIT2KVServerSolution

/// MIT2A: one server with versioned puts, and its clerk.
final class ServerTests: LabTestCase {
    /// One client creates a key and reads it. Puts with a wrong version or on a missing key are rejected.
    func testReliablePut() {
        singleServer(SingleServer.self, SingleServerClerk.self, points: 10) { cluster in
            let client = cluster.makeClient()
            try await cluster.expect(.ok, from: client, putting: "6.5840", at: "k", version: 0)
            try await client.expect("6.5840", version: 1, at: "k")
            try await cluster.expect(.wrongVersion, from: client, putting: "6.5840", at: "k", version: 0)
            try await cluster.expect(.noKey, from: client, putting: "6.5840", at: "y", version: 1)
            try await client.get("y")
        }
    }

    /// Ten clients compete for one key for a second. Its version must equal the number of puts that succeeded.
    func testPutConcurrentReliable() {
        singleServer(SingleServer.self, SingleServerClerk.self, points: 10) { cluster in
            let counts = try await cluster.clients.racePuts(clients: 10, keys: ["k"], for: .seconds(1))
            try await cluster.makeClient().expectVersion(of: "k", after: counts)
        }
    }

    /// A thousand clients each replace the value of one key. The server must not grow with their number.
    func testMemPutManyClientsReliable() {
        singleServer(SingleServer.self, SingleServerClerk.self, points: 5) { cluster in
            let value = cluster.world.randomWord(length: 1000)
            let clients = (0..<1000).map { _ in cluster.makeClient() }
            for client in clients { try await cluster.expect(.noKey, from: client, putting: "", at: "k", version: 1) }
            try await cluster.world.sleep(for: .seconds(1))
            try await cluster.expectSteadyMemory(clients: clients.count) {
                for (version, client) in clients.enumerated() {
                    try await cluster.expect(.ok, from: client, putting: value, at: "k", version: version)
                }
            }
        }
    }

    /// One client makes a hundred puts while messages are lost. Each takes effect once, and some return `maybe`.
    func testUnreliableNet() {
        singleServer(SingleServer.self, SingleServerClerk.self, isUnreliable: true, points: 15) { cluster in
            let client = cluster.makeClient()
            var hasSeenMaybe = false
            // Continue past a hundred puts until one returns `maybe`, because a few seeds lose no reply before that.
            for version in 0..<300 where version < 100 || !hasSeenMaybe {
                if try await cluster.expectOnePut(by: client, at: "k", version: version) { hasSeenMaybe = true }
            }
            if !hasSeenMaybe { throw cluster.missingMaybe(of: client, after: 300) }
        }
    }
}
