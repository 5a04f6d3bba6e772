import Harness

/// What random clients do.
public enum TransactionWorkload: Sendable {
    /// Clients read and append to a few lists.
    case lists
    /// Clients move money between six accounts, and add up all balances.
    case bank
}

extension TransactionCluster {
    private static let accounts: [String] = ["x-ann", "x-bob", "y-cat", "y-dan", "z-eve", "z-fay"]
    private static let openingBalance: Int = 100

    /// Lets four clients work on a network that loses, delays and repeats messages, for 50 commits or 30 s.
    public func runOnLossyNetwork(_ workload: TransactionWorkload) async throws {
        makeNetworkLossy()
        let keys = listKeys()
        let goal = history.commits + 50
        let end = world.now + .seconds(30)
        for _ in 0..<4 {
            spawn { [self] client in
                try await work(workload, on: keys, by: client) { self.history.commits >= goal || self.world.now >= end }
            }
        }
        try await finish()
        if workload == .bank { try await audit() }
    }

    /// Lets four clients work for 12 s, while servers crash and clients pause or die, mostly during a commit.
    public func runWithFailures(_ workload: TransactionWorkload) async throws {
        if world.random(below: 2) == 0 { makeNetworkLossy() }
        world.network.conditions.repliesOutliveServers = true
        world.nemesis.crashAfterReply = 0.004
        world.nemesis.crashAfterSave = 0.01
        let keys = listKeys()
        let end = world.now + .seconds(12)
        var workers: [TransactionClient] = []
        while world.now < end {
            workers.removeAll { !$0.isRunning }
            while workers.count < 4 {
                let worker = spawn { [self] client in
                    try await work(workload, on: keys, by: client, isInterrupted: true) { self.world.now >= end }
                }
                workers.append(worker)
            }
            if world.random(below: 6) == 0, !world.leavesOut("faults") {
                servers.crash(world.random(below: servers.size), for: .milliseconds(world.random(below: 600)))
            }
            try await world.sleep(for: .milliseconds(200))
        }
        markDeathDuringCommit()
        endFaults()
        try await finish()
        if workload == .bank { try await audit() }
    }

    /// Runs random transactions on lists while machines fail, and then some that race with a server's restart.
    package func runRandomTransactionsWithFailures() async throws {
        try await runWithFailures(.lists)
        try await raceWithRestarts()
    }

    private func makeNetworkLossy() {
        world.network.conditions.setUnreliable(true)
        world.network.conditions.duplication = 0.1
        world.network.conditions.replyHold = 0.02
    }

    /// Three to six keys. From the fourth on, they share servers.
    func listKeys() -> [String] { Array(["x", "y", "z", "x2", "y2", "z2"].prefix(3 + world.random(below: 4))) }

    /// A time that often falls within a commit that begins now.
    func timeIntoCommit() -> Duration {
        let roundTrip =
            world.faults.latency.upperBound + (world.network.conditions.requestDelay?.upperBound ?? .zero) / 2
        return roundTrip * world.random(below: 600) / 100
    }

    private func work(
        _ workload: TransactionWorkload, on keys: [String], by client: TransactionClient, isInterrupted: Bool = false,
        until isOver: @escaping @Sendable () -> Bool
    ) async throws {
        var failures = 0
        while !isOver() {
            let willCommit = { [self] in
                guard isInterrupted, world.random(below: 10) == 0, !world.leavesOut("faults") else { return }
                let pause: Duration? = world.random(below: 2) == 0 ? .milliseconds(world.random(below: 3000)) : nil
                world.after(timeIntoCommit()) {
                    if isOver() { return }
                    if let pause { client.pause(for: pause) } else { client.leave() }
                }
            }
            let result =
                switch workload {
                case .lists: try await useLists(keys, by: client, willCommit: willCommit)
                case .bank: try await useBank(by: client, willCommit: willCommit)
                }
            failures = result == .committed ? 0 : failures + 1
            try await client.backOff(after: failures)
        }
    }

    /// One transaction of up to four reads and appends. One in twenty aborts by choice.
    @discardableResult
    func useLists(_ keys: [String], by client: TransactionClient, willCommit: () -> Void) async throws -> CommitResult {
        let appendShare = [0, 50, 50, 80][world.random(below: 4)]
        let steps = (0...world.random(below: 4)).map { _ in
            (key: keys[world.random(below: keys.count)], isAppend: world.random(below: 100) < appendShare)
        }
        let aborts = world.random(below: 20) == 19
        if world.leavesOut("operations") { return .aborted }
        return try await client.attempt {
            for step in steps {
                if step.isAppend { try await client.append(step.key) } else { try await client.read(step.key) }
            }
            if aborts { try await client.giveUp() }
            willCommit()
        }
    }

    // MARK: - The bank

    private func useBank(by client: TransactionClient, willCommit: () -> Void) async throws -> CommitResult {
        let accounts = shuffled(Self.accounts)
        var found: [String] = []
        guard world.random(below: 4) > 0 else {
            let result = try await client.attempt { for key in accounts { found.append(try await client.get(key)) } }
            if result == .committed { try check(found, of: accounts, readBy: client) }
            return result
        }
        let amount = 1 + world.random(below: 20)
        return try await client.attempt {
            for key in accounts.prefix(2) { found.append(try await client.get(key)) }
            try await client.put(accounts[0], "\(Self.balance(found[0]) - amount)")
            try await client.put(accounts[1], "\(Self.balance(found[1]) + amount)")
            willCommit()
        }
    }

    private func audit() async throws {
        let found = try await values(of: Self.accounts)
        try check(found, of: Self.accounts, readBy: clients[clients.count - 1])
    }

    /// An account that nobody has written holds the opening balance.
    private static func balance(_ value: String) -> Int { Int(value) ?? openingBalance }

    /// Checks the audit that has just committed.
    private func check(_ values: [String], of accounts: [String], readBy client: TransactionClient) throws {
        let balances = values.map(Self.balance)
        let total = balances.reduce(0, +)
        let expected = Self.openingBalance * accounts.count
        guard total != expected else { return }
        let list = zip(accounts, balances).map { "\($0) has \($1)" }.sorted().joined(separator: ", ")
        var failure = LabFailure(
            .wrongTotal, nodes: [client.machineNumber],
            message: """
                \(client.name)'s audit T\(client.transaction) committed, and found \(total) \
                in the bank, not \(expected): \(list). An account without a value has \(Self.openingBalance).
                """,
            question: """
                Can a transfer take effect at one account only, or overwrite a concurrent transfer? Can a reader see \
                half of one? The tests with lists explain such an anomaly step by step.
                """, picture: history.listing(of: client.transaction))
        failure.isOfRule = true
        failure = failure.showing(operations: client.recordedOperations).about(accounts)
        let first: LabFailure = firstWrongTotal ?? notingCrashes(failure).observed(at: history.lastCommit)
        firstWrongTotal = first
        throw first
    }
}
