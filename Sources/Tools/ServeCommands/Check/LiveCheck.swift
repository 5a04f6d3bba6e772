import Foundation
import LiveSupport
import Synchronization

/// `labs serve --check`: runs clients against a throwaway cluster under faults, and checks their history.
struct LiveCheck {
    /// The numbers of clients that connect directly to the servers and through the gateway. The gateway's clerks
    /// survive server crashes, and so experience lost replies.
    private static let directClients: Int = 8
    private static let gatewayClients: Int = 4
    /// How long a healed cluster may take to answer a read.
    private static let recoveryTime: Duration = .seconds(60)

    let duration: Duration
    /// Where the history and its page go.
    let folder: String

    /// - Returns: the status of `labs check`.
    func run(_ program: String, _ settings: ServerSettings, servers: Int) throws -> Int32 {
        let history = "\(folder)/history.jsonl"
        let page = "\(folder)/history.html"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        for file in [history, page] { try? FileManager.default.removeItem(atPath: file) }
        var clients: [CheckClient] = []
        let outcome = Result {
            try LocalCluster.temporary(program: program, settings: settings, servers: servers) {
                try exercise($0, clients: &clients)
            }
        }
        try Data(clients.flatMap(\.lines).map { $0 + "\n" }.joined().utf8).save(to: history)
        let acknowledged = clients.map(\.acknowledgedWrites).reduce(0, +)
        if case .failure(let error) = outcome {
            guard let error = error as? CommandError, acknowledged > 0 else { throw error }
            report("The run ended early. Checking its history up to that point.")
            _ = try judge(history, page: page)
            throw CommandError("\(error.message) The history is in \(history).")
        }
        guard acknowledged > 0 else { throw CommandError("no write was acknowledged, so nothing was checked.") }
        let unknown = clients.map(\.unknownWrites).reduce(0, +)
        report("\(acknowledged) writes were acknowledged, and \(unknown) have an unknown outcome.")
        return try judge(history, page: page)
    }

    private func judge(_ history: String, page: String) throws -> Int32 {
        // All servers have stopped and need no cleanup, so let Ctrl-C kill the process during a long check.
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

    /// - Parameter clients: receives the clients, so that their history survives an error.
    private func exercise(_ cluster: LocalCluster, clients: inout [CheckClient]) throws {
        let gateway = try cluster.startGateway(timeout: .seconds(10))
        let origin = uptime()
        let end = uptime(after: duration)
        let count = Self.directClients + Self.gatewayClients
        clients = (0..<count).map { number in
            // The client's timeout outlasts any server pause and any period in which its clerk is disconnected.
            let (addresses, seconds) = number < Self.directClients ? (cluster.addresses, 4) : ([gateway.address], 11)
            return CheckClient(
                number: number, of: count, addresses: addresses, timeout: .seconds(seconds), origin: origin)
        }
        report("Checking \(cluster.settings.lab) for \(duration.text) with \(clients.count) clients.")
        var faults = FaultSchedule(for: cluster)
        try whileRunning(clients) {
            while uptime() < end {
                let fault = try faults.injectNext()
                report(String(format: "%6.1f s  ", Double(uptime() - origin) / 1e9) + fault)
            }
        }
        if let end = gateway.process.end { throw CommandError("the gateway \(end.words); see its message above.") }
        // Restart the servers, so that the final reads show what was persisted.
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
                    // Throttle the client, so that an hour's history stays within the checker's limits.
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
