import Harness

// The checks that keep a store from being safe by doing nothing, or by running one transaction at a time.
extension TransactionCluster {
    /// Four transactions are open at once on the same servers, but on different keys.
    package func expectDisjointCommits() async throws {
        try await expectIndependence(of: (0..<4).map { ["x-own\($0)", "y-own\($0)", "z-own\($0)"] })
    }

    /// Checks that a transaction commits while all servers that hold none of its keys are cut off, and that a client
    /// that reaches no server cannot commit.
    package func expectOnlyOwnServers() async throws {
        for (round, prefixes) in [["x"], ["y"], ["z"], ["x", "y"], ["y", "z"], ["x", "z"]].enumerated() {
            let keys = prefixes.map { "\($0)-alone\(round)" }
            let needed = keys.map { servers.numbers[KeyPlacement.server(of: $0, among: servers.size)] }
            try await expectIndependence(of: [keys], cuttingOff: servers.numbers.filter { !needed.contains($0) })
            endFaults()
        }
        let commits = history.commits
        let client = spawn { client in try await client.retry { try await client.append("x-cut") } }
        cutOff([client.machineNumber])
        try await world.sleep(for: .seconds(1))
        guard history.commits == commits else {
            throw LabFailure(
                .unexpectedAnswer, nodes: [client.machineNumber],
                message: "\(client.name) committed a put, although it could reach no server.",
                question: "Does commit wait for the servers' replies, and treat a call that returns nil as no reply?")
        }
        endFaults()
        try await finish()
    }

    /// Four clients append to the same keys, in different orders, until each has committed three times.
    package func contend() async throws {
        for keys in [["x", "y"], ["y", "x"], ["y", "z", "x"], ["z", "y"]] {
            spawn { client in
                for _ in 0..<3 { try await client.retry { for key in keys { try await client.append(key) } } }
            }
        }
        try await finish()
    }

    private func cutOff(_ machines: [Int]) {
        for machine in machines {
            for other in servers.numbers + clients.filter(\.isRunning).map(\.machineNumber) where other != machine {
                world.network.setLink(from: machine, to: other, isUp: false)
                world.network.setLink(from: other, to: machine, isUp: false)
            }
        }
    }

    /// Runs one transaction for each list of unused keys. They proceed in rounds, so that all are open together.
    private func expectIndependence(of keys: [[String]], cuttingOff others: [Int] = []) async throws {
        world.setLatency(.milliseconds(1) ... .milliseconds(1))
        let owners = keys.map { _ in makeClient() }
        cutOff(others)
        let situation =
            "No other transaction has used its keys"
            + (others.isEmpty ? "." : ", and only servers that hold none of them were cut off.")
        try await expectPrompt(owners, situation) { _, client in try await client.begin() }
        for position in keys[0].indices {
            try await expectPrompt(owners, situation) { try await $1.append(keys[$0][position]) }
        }
        try await expectPrompt(owners, situation) { _, client in
            guard try await client.commit() == .committed else { throw TransactionAborted() }
        }
    }

    /// Runs `step` on all clients concurrently, and checks that none aborts or takes over 100 ms.
    private func expectPrompt(
        _ owners: [TransactionClient], _ situation: String,
        _ step: @escaping @Sendable (_ index: Int, TransactionClient) async throws -> Void
    ) async throws {
        let limit = Duration.milliseconds(100)
        world.enforces(limit, .needlessWait)
        let question = """
            Are locks and conflicts tracked for each key, and not for a whole server? Does a transaction depend on a \
            fixed coordinator, call servers that hold none of its keys, or sleep without a reason?
            """
        let round = owners.enumerated().map { index, client in
            start(client) { client in
                do { try await step(index, client) } catch is TransactionAborted {
                    throw LabFailure(
                        .needlessAbort, nodes: [client.machineNumber],
                        message: "\(client.name)'s transaction did not commit. \(situation)", question: question)
                }
            }
        }
        while try await !wait(within: .milliseconds(5), lookingEvery: .milliseconds(5), for: round) {
            for client in owners {
                guard let pending = client.pending, world.now - pending.since > limit else { continue }
                throw LabFailure(
                    .needlessWait, nodes: [client.machineNumber], since: pending.since,
                    message: "\(client.name)'s \(pending.call) has not returned after 100 ms. \(situation)",
                    question: question)
            }
        }
    }
}
