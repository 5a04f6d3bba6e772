import Foundation
import LiveClients
import LiveSupport

/// The servers of one cluster, as child processes that listen on loopback.
final class LocalCluster {
    private let program: String
    private(set) var settings: ServerSettings
    private let isQuiet: Bool
    /// Sockets that keep each server's port reserved while the server is down.
    private let reservations: [Socket]
    private let directory: ClusterDirectory
    private(set) var servers: [ServerChild] = []

    /// Starts all servers, and waits until each one listens or has stopped with an error.
    /// - Parameters:
    ///   - port: the first server's port; 0 for any free ports.
    ///   - isQuiet: whether the servers' standard output is discarded.
    init(program: String, settings: ServerSettings, servers count: Int, port: Int, isQuiet: Bool) throws {
        self.program = program
        self.settings = settings
        self.isQuiet = isQuiet
        reservations = try (0..<count).map { try Socket.reserving(.loopback(port: port == 0 ? 0 : UInt16(port + $0))) }
        self.settings.addresses = reservations.map(\.localAddress)
        directory = try ClusterDirectory(settings.dataDirectory, servers: count)
        self.settings.cluster = directory.name
        self.settings.secret = (0..<32).map { _ in .random(in: 0...255) }
        self.settings.supervisor = getpid()
        servers = try (0..<count).map(spawn)
        for (server, address) in zip(servers, addresses) { try Self.wait(for: server, toListenOn: address) }
    }

    /// Runs `body` with a new cluster on free ports, then stops the cluster and deletes its data.
    static func temporary<Result>(
        program: String, settings: ServerSettings, servers: Int = 3, _ body: (LocalCluster) throws -> Result
    ) throws -> Result {
        try ClusterDirectory.temporary { path in
            var settings = settings
            settings.dataDirectory = path
            let cluster = try LocalCluster(
                program: program, settings: settings, servers: servers, port: 0, isQuiet: !settings.isVerbose)
            defer { cluster.stop() }
            try cluster.checkForCrashes()
            return try body(cluster)
        }
    }

    var addresses: [Address] { settings.addresses }
    var isNew: Bool { directory.isNew }

    func stop() {
        for server in servers { server.kill() }
    }

    func restart(_ id: Int) throws {
        servers[id].kill()
        servers[id] = try spawn(id)
    }

    /// Starts a process that takes Redis commands and runs only clerks. The process ends when the returned object is
    /// released.
    func startGateway(timeout: Duration) throws -> (process: ServerChild, address: Address) {
        let reservation = try Socket.reserving(.loopback(port: 0))
        let address = reservation.localAddress
        var settings = settings
        settings.id = servers.count
        settings.gateway = address
        settings.timeout = timeout
        settings.dataDirectory += "/gateway"
        settings.isFirstStart = true
        let process = try spawn(with: settings)
        try withExtendedLifetime(reservation) { try Self.wait(for: process, toListenOn: address) }
        return (process, address)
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
            if let end = server.end, !end.isKill { throw CommandError("S\(id) \(end.words); see its message above.") }
        }
    }

    private func spawn(_ id: Int) throws -> ServerChild {
        var settings = settings
        settings.id = id
        settings.dataDirectory += "/S\(id)"
        return try spawn(with: settings)
    }

    private func spawn(with settings: ServerSettings) throws -> ServerChild {
        try ServerChild(
            [program], environment: [ServerSettings.variable: try settings.encoded()],
            output: isQuiet ? nil : STDOUT_FILENO, errors: STDERR_FILENO)
    }

    /// Also returns if the process has ended.
    private static func wait(for process: ServerChild, toListenOn address: Address) throws {
        let isOver = try retry(for: .seconds(120)) {
            process.end != nil || (try? ClientConnection(to: address, timeout: .seconds(1))) != nil ? true : nil
        }
        if isOver == nil { throw CommandError("no server started to listen on \(address) within two minutes.") }
    }
}
