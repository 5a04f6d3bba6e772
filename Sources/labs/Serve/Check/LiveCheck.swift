import Foundation
import LiveSupport
import Synchronization

/// `labs serve --check`: runs clients against a throwaway cluster under faults, and checks their history.
struct LiveCheck {
    private static let clientCount: Int = 8
    /// How long a healed cluster may take to answer a read.
    private static let recoveryTime: Duration = .seconds(60)

    let duration: Duration
    /// Where the history and its page go.
    let folder: String

    /// - Returns: the status of `labs check`.
    func run(_ program: String, _ settings: ServerSettings, servers: Int) throws -> Int32 {
        let (history, page) = ("\(folder)/history.jsonl", "\(folder)/history.html")
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        for file in [history, page] { try? FileManager.default.removeItem(atPath: file) }
        let clients = try LocalCluster.temporary(program: program, settings: settings, servers: servers, exercise)
        try Data(clients.flatMap(\.lines).map { $0 + "\n" }.joined().utf8).write(to: URL(fileURLWithPath: history))
        let acknowledged = clients.map(\.acknowledgedWrites).reduce(0, +)
        guard acknowledged > 0 else { throw CommandError("no write was acknowledged, so nothing was checked.") }
        let unknown = clients.map(\.unknownWrites).reduce(0, +)
        report("\(acknowledged) writes were acknowledged, and \(unknown) have an unknown outcome.")
        // No server is left to clean up, so Ctrl-C may end a long search.
        for number in [SIGINT, SIGTERM] { signal(number, SIG_DFL) }
        var arguments = Arguments([history, "--budget", "1000000000"])
        let status = try check(&arguments)
        guard status == 1 else { return status }
        // A page of a long history is large, so only a violation gets one.
        arguments = Arguments([history, "--budget", "1000000000", "--html", page])
        try checkSilently(history, &arguments)
        print("The timeline of the violation: \(page)")
        return status
    }

    private func exercise(_ cluster: LocalCluster) throws -> [CheckClient] {
        let (origin, end) = (uptime(), uptime(after: duration))
        let clients = (0..<Self.clientCount).map {
            CheckClient(number: $0, of: Self.clientCount, addresses: cluster.addresses, origin: origin)
        }
        report("Checking \(cluster.settings.lab) for \(duration.text) with \(clients.count) clients.")
        var faults = FaultSchedule(for: cluster)
        try whileRunning(clients) {
            while uptime() < end {
                let fault = try faults.injectNext()
                report(String(format: "%6.1f s  ", Double(uptime() - origin) / 1e9) + fault)
            }
        }
        // The final reads then show what is on the disks.
        try cluster.checkForCrashes()
        cluster.stop()
        for id in cluster.servers.indices { try cluster.restart(id) }
        let keys = clients[0].keys
        for key in keys {
            let isRead = try retry(for: Self.recoveryTime) {
                try cluster.checkForCrashes()
                return clients[0].read(key: key) ? true : nil
            }
            guard isRead != nil else {
                throw CommandError("the cluster did not answer for \(Self.recoveryTime.text) after the last fault.")
            }
        }
        report("After \(faults.kills) kills, \(faults.pauses) pauses and a full restart, read all \(keys.count) keys.")
        return clients
    }

    /// Keeps each client busy on a thread of its own for as long as `body` runs.
    private func whileRunning(_ clients: [CheckClient], _ body: () throws -> Void) rethrows {
        let isOver = Atomic(false)
        let threads = DispatchGroup()
        for client in clients {
            nonisolated(unsafe) let client = client
            threads.enter()
            Thread.detachNewThread {
                while !isOver.load(ordering: .sequentiallyConsistent) {
                    client.performRandomOperation()
                    // This keeps an hour's history within the checker's limits.
                    usleep(.random(in: 0...20_000))
                }
                threads.leave()
            }
        }
        defer {
            isOver.store(true, ordering: .sequentiallyConsistent)
            threads.wait()
        }
        try body()
    }
}
