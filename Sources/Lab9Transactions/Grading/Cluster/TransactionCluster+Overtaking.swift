import Harness

// A rival commits while a slow transaction is open. The sizes exceed what a solution might assume, such as the keys in
// a batch, the versions of a key, or the retries of a request.
extension TransactionCluster {
    /// What the slow transaction does after its rival has committed.
    private enum Continuation {
        case readsRivalsKey
        case putsOtherKey
        case putsAllKeys
    }

    /// - Parameter hasFailures: whether one transaction also cannot reach the server that knows of its conflict.
    func overtakeTransactions(hasFailures: Bool) async throws {
        let writers: [Continuation] = history.isolation == .snapshot ? [.putsAllKeys] : [.putsAllKeys, .putsOtherKey]
        try await overtake(.readsRivalsKey, commits: 40)
        for writer in writers { try await overtake(writer, extraKeys: 34) }
        // Skipped in a slow run, which needs the rest of its time limit.
        guard hasFailures, world.now.seconds < 20, let writer = writers.last else { return }
        try await overtake(writer, isSilenced: true)
    }

    private func overtake(
        _ continuation: Continuation, commits: Int = 1, extraKeys: Int = 0, isSilenced: Bool = false
    ) async throws {
        let prefixes: [String] = shuffled(Self.keys)
        let suffixes: [String] = shuffled((0..<extraKeys + 2).map { _ in history.newElement() })
        // All keys but one share a server, so that a batch for that server is large.
        let keys: [String] = suffixes.enumerated().map { "\(prefixes[min($0.offset, 1)])-\($0.element)" }
        let other: String = keys[0]
        let contested: String = keys[1]
        history.registers.formUnion(keys)
        let slow: TransactionClient = makeClient()
        let rival: TransactionClient = makeClient()
        try await runAlone(on: rival) { try await $0.put(contested, "first") }

        let hasRead: Flag = Flag()
        let isOvertaken: Flag = Flag()
        let job: Job = start(slow) { [self] client in
            try await client.attempt {
                for key in continuation == .readsRivalsKey ? [other] : shuffled(keys) { try await client.get(key) }
                hasRead.isSet = true
                while !isOvertaken.isSet { try await world.sleep(for: .milliseconds(50)) }
                switch continuation {
                case .readsRivalsKey: try await client.get(contested)
                case .putsOtherKey: try await client.put(other, "slow")
                case .putsAllKeys: for key in shuffled(keys) { try await client.put(key, "slow") }
                }
            }
        }
        try await world.wait(within: .seconds(3), lookingEvery: .milliseconds(50)) { hasRead.isSet || job.isOver }
        let overtaking: Job = start(rival) { [self] client in
            for number in 0..<commits {
                let result: CommitResult = try await client.attempt {
                    if number == 0 { try await client.get(other) }
                    if number == 0, continuation == .readsRivalsKey { try await client.put(other, "rival") }
                    try await client.put(contested, randomValue(replacing: nil))
                }
                // With read locks, the rival may be unable to overtake.
                if result != .committed { return }
            }
        }
        try await wait(within: .seconds(3), lookingEvery: .milliseconds(50), for: [overtaking])
        isOvertaken.isSet = true
        if isSilenced { try await silence([machine(of: contested)], during: job) }
        try await finish()
        try await runAlone(on: rival) { for key in [other, contested] { try await $0.get(key) } }
    }
}
