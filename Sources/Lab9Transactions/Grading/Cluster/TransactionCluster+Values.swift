import Harness

// Random transactions that the list workload cannot express: blind puts, and empty, repeated or unusual values. Each
// round runs only a few, which keeps the search for a valid order small.
extension TransactionCluster {
    private static let awkwardKeys: [String] = ["", "X", "x ", "x:1", "y/é\n", "y,\"", "z|0", "z\0"]
    private static let awkwardValues: [String] = [
        "0", "nil", " ", " a,b:c|d;e=f\n", "\"é\\\0", String(repeating: "long ", count: 250),
    ]

    /// Runs random transactions on lists over a lossy network, and then some with arbitrary values.
    package func runRandomTransactions() async throws {
        try await runOnLossyNetwork(.lists)
        endFaults()
        try await useArbitraryValues(rounds: 8, hasFailures: false)
        try await raceWithReturningValues()
    }

    /// - Parameter hasFailures: whether servers restart, and a few clients die during their commits.
    func useArbitraryValues(rounds: Int, hasFailures: Bool) async throws {
        let keys: [String] = Array(shuffled(["x1", "y1", "z1"] + Self.awkwardKeys).prefix(world.random.pick(2, 2, 3)))
        history.registers.formUnion(keys)
        let sent = RequestLog()
        world.messages.add(sent)
        var workers: [TransactionClient] = (0..<3).map { _ in makeClient() }
        for _ in 0..<rounds {
            for worker in workers where !world.leavesOut("operations") {
                let dies: Bool = hasFailures && clients.count(where: \.hasLeft) < 2 && world.random.chance(0.05)
                start(worker) { [self] in try await useValues(at: keys, by: $0, dies: dies) }
            }
            try await finish()
            // Waiting for a dead client's locks to expire takes fewer steps than polling them.
            if workers.contains(where: \.hasLeft) { try await world.sleep(for: .seconds(2)) }
            workers = workers.map { $0.isRunning ? $0 : makeClient() }
            if hasFailures { restartServers(withProbability: 0.15) }
            try await runAlone(on: workers[0]) { for key in keys { try await $0.get(key) } }
        }
        if world.random.chance(0.15) { try await useManyKeys(by: workers[0]) }
        // Skipped in a slow run, which needs the rest of its time limit.
        guard world.random.chance(0.25), world.now.seconds < 20 else { return }
        try await world.sleep(for: Self.longOutage)
        try await runAlone(on: workers[0]) { for key in keys { try await $0.put(key, "last") } }
        for request in sent.requests.prefix(40) {
            request.repeatRequest()
            try await world.sleep(for: .milliseconds(1))
        }
        try await runAlone(on: workers[0]) { for key in keys { try await $0.get(key) } }
    }

    /// One transaction of up to six steps. Its pauses let others commit between any two of them.
    private func useValues(at keys: [String], by client: TransactionClient, dies: Bool) async throws {
        let count: Int = world.random.pick(0, 1, 2, 2, 2, 3, 3, 3, 4, 6)
        var found: [String: String] = [:]
        try await client.attempt {
            var order: [String] = []
            for step in 0..<count {
                if order.isEmpty { order = shuffled(keys) }
                let key: String = order.removeLast()
                if world.random.chance(step == 0 ? 0.4 : 0.7) {
                    if world.random.chance(0.4) { try await client.put(key, "draft") }
                    try await client.put(key, randomValue(replacing: found[key]))
                } else {
                    found[key] = try await client.get(key)
                    if world.random.chance(0.25) { order.append(key) }
                }
                if world.random.chance(0.3) { try await world.sleep(for: timeIntoCommit() * 4) }
            }
            if world.random.chance(0.05) { try await client.giveUp() }
            if dies { world.after(timeIntoCommit()) { client.leave() } }
        }
        // Crash the client now if its timer has not fired yet, so that it cannot die during a later round.
        if dies { client.leave() }
    }

    func randomValue(replacing old: String?) -> String {
        if let old, world.random.chance(0.4) { return old }
        switch world.random(below: 8) {
        case 5: return "same"
        case 6: return ""
        case 7: return Self.awkwardValues[world.random(below: Self.awkwardValues.count)]
        default: return "v\(history.newElement())"
        }
    }

    private func useManyKeys(by client: TransactionClient) async throws {
        let keys: [String] = (0..<20).map { "\(world.random.pick("x", "x", "x", "y", "z"))-wide\($0)" }
        history.registers.formUnion(keys)
        try await runAlone(on: client) { for key in keys { try await $0.put(key, key) } }
        try await runAlone(on: client) { for key in keys { try await $0.get(key) } }
    }

    /// Runs one transaction, which may abort, and waits for it.
    func runAlone(
        on client: TransactionClient, _ body: @escaping @Sendable (TransactionClient) async throws -> Void
    ) async throws {
        start(client) { client in try await client.attempt { try await body(client) } }
        try await finish()
    }
}
