import Foundation
import LiveClients
import LiveSupport

/// Three etcd servers with default settings, on free loopback ports.
final class EtcdCluster: BenchedCluster {
    let driver: any LoadDriver.Type = EtcdDriver.self
    let addresses: [Address]
    let servers: [ServerChild]
    private let reservations: [Socket]

    private init(in directory: String) throws {
        reservations = try (0..<6).map { _ in try Socket.reserving(.loopback(port: 0)) }
        addresses = reservations.prefix(3).map(\.localAddress)
        let peers = reservations.suffix(3).map { "http://\($0.localAddress)" }
        let members = peers.enumerated().map { "S\($0)=\($1)" }.joined(separator: ",")
        servers = try addresses.enumerated().map { id, address in
            let options = [
                "name": "S\(id)", "data-dir": "\(directory)/S\(id)", "initial-cluster": members,
                "listen-client-urls": "http://\(address)", "advertise-client-urls": "http://\(address)",
                "listen-peer-urls": peers[id], "initial-advertise-peer-urls": peers[id],
            ]
            return try ServerChild(["etcd"] + options.map { "--\($0)=\($1)" }, output: nil, errors: nil)
        }
    }

    /// Runs `body` with a new cluster, then stops the cluster and deletes its data.
    static func temporary<Result>(_ body: (EtcdCluster) throws -> Result) throws -> Result {
        try ClusterDirectory.temporary { path in
            let cluster = try EtcdCluster(in: path)
            defer { for server in cluster.servers { server.kill() } }
            return try body(cluster)
        }
    }

    var leader: Int? { servers.indices.first { metric("etcd_server_is_leader", of: $0) == 1 } }
    var elections: Int { metric("etcd_server_leader_changes_seen_total", of: 0) ?? 0 }

    private func metric(_ name: String, of id: Int) -> Int? {
        guard let connection = try? ClientConnection(to: addresses[id], timeout: .seconds(1)) else { return nil }
        connection.output.append(Array("GET /metrics HTTP/1.0\r\n\r\n".utf8))
        // The answer ends when etcd closes the connection.
        let deadline = uptime(after: .seconds(2))
        while (try? connection.exchange(until: deadline)) != nil {}
        let text = NSString(string: String(decoding: connection.input.bytes, as: UTF8.self))
        return text.components(separatedBy: "\n\(name) ").dropFirst().first.flatMap { Int($0.prefix { $0.isNumber }) }
    }
}
