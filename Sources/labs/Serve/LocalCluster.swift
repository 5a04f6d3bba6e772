import Foundation
import LiveClients
import LiveSupport

/// The servers of one cluster, as child processes that listen on loopback.
final class LocalCluster {
    private let program: String
    private(set) var settings: ServerSettings
    private let isQuiet: Bool
    /// Keeps each port while its server is down.
    private let reservations: [Socket]
    private(set) var servers: [ServerChild] = []

    /// Starts all servers, and waits until they listen.
    /// - Parameters:
    ///   - port: that of the first server; 0 for any free ports.
    ///   - isQuiet: whether the servers' standard output is discarded.
    init(program: String, settings: ServerSettings, servers count: Int, port: Int, isQuiet: Bool) throws {
        (self.program, self.settings, self.isQuiet) = (program, settings, isQuiet)
        reservations = try (0..<count).map { try Socket.reserving(.loopback(port: port == 0 ? 0 : UInt16(port + $0))) }
        self.settings.addresses = reservations.map(\.localAddress)
        self.settings.cluster = try ClusterDirectory.open(settings.dataDirectory, servers: count)
        self.settings.supervisor = getpid()
        // One at a time, so that a bad directory gives one error.
        for id in 0..<count {
            servers.append(try spawn(id))
            try waitUntilListening(id)
        }
    }

    /// Runs something with a new cluster on free ports, and leaves nothing behind.
    static func temporary<Result>(
        program: String, settings: ServerSettings, servers: Int = 3, _ body: (LocalCluster) throws -> Result
    ) throws -> Result {
        try ClusterDirectory.temporary { path in
            var settings = settings
            settings.dataDirectory = path
            let cluster = try LocalCluster(
                program: program, settings: settings, servers: servers, port: 0, isQuiet: !settings.isVerbose)
            defer { cluster.stop() }
            return try body(cluster)
        }
    }

    var addresses: [Address] { settings.addresses }

    func stop() {
        for server in servers { server.kill() }
    }

    func restart(_ id: Int) throws {
        servers[id].kill()
        // Its directory may have been deleted while it was down.
        _ = try ClusterDirectory.open(settings.dataDirectory, servers: servers.count)
        servers[id] = try spawn(id)
    }

    /// The fields of a server's `INFO`; none if it does not answer.
    func info(of id: Int) -> [String: String] {
        (try? RedisClient(to: addresses[id], timeout: .seconds(1)).info()) ?? [:]
    }

    /// The server that claims to lead the latest term, if any does.
    var leader: Int? {
        let claims = servers.indices.map { ($0, info(of: $0)) }.filter { $1["role"] == "leader" }
        return claims.max { Int($0.1["term"] ?? "") ?? 0 < Int($1.1["term"] ?? "") ?? 0 }?.0
    }

    /// - Throws: if a server has ended by itself.
    func checkForCrashes() throws {
        for (id, server) in servers.enumerated() {
            if let end = server.end, !end.isKill { throw CommandError("S\(id) \(end); see its message above.") }
        }
    }

    private func spawn(_ id: Int) throws -> ServerChild {
        var settings = settings
        settings.id = id
        settings.dataDirectory += "/S\(id)"
        return try ServerChild(
            [program], environment: [ServerSettings.variable: try settings.encoded()],
            output: isQuiet ? nil : STDOUT_FILENO, errors: STDERR_FILENO)
    }

    private func waitUntilListening(_ id: Int) throws {
        let connection = try retry(for: .seconds(120)) {
            try checkForCrashes()
            return try? ClientConnection(to: addresses[id], timeout: .seconds(1))
        }
        if connection == nil { throw CommandError("S\(id) did not start to listen within two minutes.") }
    }
}
