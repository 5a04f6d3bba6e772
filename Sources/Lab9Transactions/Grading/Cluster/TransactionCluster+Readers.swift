import Harness

// A server at which a transaction has only read has no data to save, but it must still protect those reads until the
// transaction is decided.
extension TransactionCluster {
    /// Restarts such a server in the middle of a commit, with each server as the one that the commit reaches late.
    func restartReaders() async throws {
        for late in shuffled(Self.keys) where !world.leavesOut("faults") {
            let others: [String] = Self.keys.filter { $0 != late }
            for (contested, third) in zip(others, others.reversed()) {
                let suffix: String = history.newElement()
                try await restartReader(
                    of: "\(contested)-\(suffix)", using: "\(third)-\(suffix)", writing: "\(late)-\(suffix)")
            }
        }
    }

    /// A rival then does the opposite of the first transaction, so that they must not both commit (write skew).
    /// - Parameter third: a key that the first transaction reads or writes, so that its server may coordinate.
    private func restartReader(of contested: String, using third: String, writing written: String) async throws {
        let writesThird: Bool = world.random.chance(0.5)
        let slow: TransactionClient = makeClient()
        let callers: [Int] = servers.numbers + [slow.machineNumber]
        let late: Shared<[MessageRule]> = Shared([])
        let job: Job = start(slow) { [self] client in
            try await client.attempt {
                if writesThird { try await client.append(third) } else { try await client.read(third) }
                try await client.read(contested)
                try await client.append(written)
                late.value = callers.map { world.messages.hold(.requests(from: [$0], to: [machine(of: written)])) }
            }
        }
        while late.value.isEmpty, !job.isOver, world.now - history.lastCommit < Self.commitInterval {
            try await wait(within: .milliseconds(20), for: [job])
        }
        try await wait(within: .milliseconds(20 + world.random(below: 30)), for: [job])
        // Only the machine that coordinates this commit stays late.
        for rule in late.value where rule.heldCount == 0 { rule.end() }
        let reader: Int = KeyPlacement.server(of: contested, among: servers.size)
        servers.crash(reader)
        servers.start(reader)
        let rival: Job = start(makeClient()) { client in
            try await client.attempt {
                try await client.read(written)
                try await client.append(contested)
            }
        }
        try await wait(within: .milliseconds(300), for: [rival])
        world.messages.endAll()
        try await finish()
        _ = try await values(of: [third, contested, written])
    }
}
