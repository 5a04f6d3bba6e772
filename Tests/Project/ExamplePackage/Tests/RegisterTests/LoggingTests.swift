import ProtocolTesting

@testable import Register

final class LoggingTests: LabTestCase {
    func testSearchWithFiles() {
        simulate { cluster in
            cluster.world.allowFiles(syncFailure: 0.05)
            let register = LoggingRegister(in: cluster)
            try await cluster.search(
                register.servers, client: Client.init, write: register.write, read: register.read,
                progress: register.read)
        }
    }

    func testCrashPoints() {
        simulate { cluster in
            cluster.world.allowFiles()
            let register = LoggingRegister(in: cluster)
            let client = cluster.addClient("C0", of: register.servers, make: Client.init)
            try await cluster.world.atEveryCrashPoint([.serverCrash]) {
                try await register.write(client)
                register.servers.crashAll()
                register.servers.startAll()
                for _ in 0..<2 { try await register.write(client) }
            }
            register.servers.cutPowerToAll()
            register.servers.startAll()
            try await register.read(client)
        }
    }
}

/// The servers, with their invariant and their history.
final class LoggingRegister {
    let servers: ReplicaGroup<LoggingServer>
    private let history: History<CompareAndSetRegister>
    private var lastValue = 0

    init(in cluster: CustomCluster) {
        servers = cluster.addServers(["S0", "S1"]) { node, peers, _ in LoggingServer(node: node, peers: peers) }
        history = cluster.addHistory(of: CompareAndSetRegister())
        cluster.addInvariant("backupAhead") { [servers] in
            let versions = servers.look { $0.version }.compactMap(\.value)
            guard versions.count == 2, versions[1] > versions[0] else { return nil }
            return "S1 has version \(versions[1]), but S0 has only version \(versions[0])."
        }
    }

    func write(_ client: Client) async throws {
        lastValue += 1
        let value = lastValue
        try await history.record(.write(value), by: client) {
            try await client.write(value)
            return .done
        }
    }

    func read(_ client: Client) async throws {
        try await history.record(.read, by: client) { .value(try await client.read()) }
    }
}
