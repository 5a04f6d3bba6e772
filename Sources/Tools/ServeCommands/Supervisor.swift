import Foundation
import LiveSupport

/// Watches a local cluster until Ctrl-C. A server that was killed is restarted; one that failed stays down.
struct Supervisor {
    private let cluster: LocalCluster
    private let restart: Duration?

    init(of cluster: LocalCluster, restart: Duration?) {
        self.cluster = cluster
        self.restart = restart
    }

    /// - Returns: the status to exit with.
    func run() throws -> Int32 {
        defer { cluster.stop() }
        try introduce()
        let ids = cluster.servers.indices
        let data = cluster.settings.dataDirectory
        // When each server that is down will be restarted.
        var restarts: [Int: UInt64] = [:]
        while !Interruption.isAsked {
            for id in ids where restarts[id] == nil {
                guard let end = cluster.servers[id].end else { continue }
                let wait = end.isKill ? restart : nil
                restarts[id] = wait.map { uptime(after: $0) } ?? .max
                report("S\(id) \(end.words); it " + (wait.map { "restarts in \($0.text)" } ?? "stays down"))
            }
            for (id, time) in restarts where time <= uptime() {
                restarts[id] = nil
                try cluster.restart(id)
                report("S\(id) restarted, pid \(cluster.servers[id].pid)")
            }
            if ids.allSatisfy({ restarts[$0] == .max }) { throw CommandError("all servers are down.") }
            usleep(20_000)
        }
        cluster.stop()
        report("\nStopped. The data stays in \(Self.shown(data)).")
        return 0
    }

    private func introduce() throws {
        let settings = cluster.settings
        let ids = cluster.servers.indices
        let running = ids.filter { cluster.servers[$0].end == nil }
        guard 2 * running.count > ids.count else {
            throw CommandError(
                "\(running.count) of \(ids.count) servers started, which is not a majority; see the messages above.")
        }
        let servers = ids.map { id in
            "  S\(id)  \(settings.addresses[id])  "
                + (running.contains(id) ? "pid \(cluster.servers[id].pid)" : "down; see its message above")
        }
        let state: String = cluster.isNew ? "is running, with a new, empty store in" : "has resumed, with the data in"
        let lines: [String] =
            ["\(settings.lab) \(state) \(Self.shown(settings.dataDirectory)). Ctrl-C stops it."]
            + servers + ["Try: redis-cli -p \(settings.addresses[running[0]].port) SET greeting hello"]
        report(lines.joined(separator: "\n"))
    }

    private static func shown(_ path: String) -> String {
        String(path.trimmingPrefix(FileManager.default.currentDirectoryPath + "/"))
    }
}
