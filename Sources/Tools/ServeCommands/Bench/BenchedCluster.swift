import Foundation
import LiveClients
import LiveSupport

/// A running cluster, as the benchmark sees it.
protocol BenchedCluster: AnyObject {
    var driver: any LoadDriver.Type { get }
    /// Where clients connect.
    var addresses: [Address] { get }
    var servers: [ServerChild] { get }
    var leader: Int? { get }
    /// A number that grows with each election.
    var elections: Int { get }
}

extension LocalCluster: BenchedCluster {
    var driver: any LoadDriver.Type { RedisDriver.self }
    var elections: Int { servers.indices.compactMap { Int(info(of: $0)["term"] ?? "") }.max() ?? 0 }
}

extension BenchedCluster {
    func waitForLeader() throws -> Int {
        guard let leader = try retry(for: .seconds(30), { leader }) else {
            throw CommandError("a cluster of the benchmark elected no leader.")
        }
        return leader
    }

    /// Runs a load at the leader.
    @discardableResult
    func run(_ load: ClientLoop, requests: Int = .max, for duration: Duration = .seconds(3600)) throws
        -> ClientLoop.Result
    {
        try load.run(driver, at: addresses[waitForLeader()], requests: requests, for: duration)
    }

    /// Writes each key once.
    func fill(keys: Int) throws {
        var load = ClientLoop(clients: 64, keys: keys)
        load.isSequential = true
        try run(load, requests: keys)
    }

    /// The processor time of all servers so far.
    var cpuSeconds: Double {
        let ticks = servers.flatMap { fields(of: "stat", $0).dropFirst(13).prefix(2) }.compactMap { Double($0) }
        return ticks.reduce(0, +) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// The resident memory of the largest server.
    var megabytes: Double {
        let pages = servers.compactMap { fields(of: "statm", $0).dropFirst().first.flatMap { Double($0) } }
        return (pages.max() ?? 0) * Double(getpagesize()) / 1_048_576
    }

    private func fields(of file: String, _ server: ServerChild) -> [Substring] {
        let data = try? FileHandle(forReadingAtPath: "/proc/\(server.pid)/\(file)")?.readToEnd()
        return String(decoding: data ?? Data(), as: UTF8.self).split(separator: " ")
    }
}
