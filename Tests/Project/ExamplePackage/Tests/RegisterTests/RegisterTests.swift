import ProtocolTesting

@testable import Register

final class RegisterTests: LabTestCase {
    func testSearch() {
        simulate { cluster in
            let servers = cluster.addServers(["S0", "S1"]) { node, peers, _ in Server(node: node, peers: peers) }

            cluster.addInvariant("backupAhead") {
                let versions = servers.look { $0.state.latest.version }.map(\.value)
                guard versions.count == 2, versions[1] > versions[0] else { return nil }
                return "S1 has version \(versions[1]), but S0 has only version \(versions[0])."
            }

            let history = cluster.addHistory(of: CompareAndSetRegister())
            nonisolated(unsafe) var lastValue = 0
            @Sendable func write(_ client: Client) async throws {
                lastValue += 1
                let value = lastValue
                try await history.record(.write(value), by: client) {
                    try await client.write(value)
                    return .done
                }
            }
            @Sendable func read(_ client: Client) async throws {
                try await history.record(.read, by: client) { .value(try await client.read()) }
            }

            try await cluster.search(servers, client: Client.init, write: write, read: read) { client in
                try await read(client)
                try await write(client)
            }
        }
    }
}
