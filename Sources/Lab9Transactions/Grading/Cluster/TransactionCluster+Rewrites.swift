import Harness

// A rival rewrites a key several times while a transaction that has read it is open. The key is new, and its values
// come from a small set, so a version number that can start again often returns to what was read.
//
// `raceWithReturningValues` never lets both of its keys look unchanged at once, so it catches only a clerk that
// validates them one by one. Here the key still looks unchanged when the commit begins, whoever validates it.
extension TransactionCluster {
    package func rewriteKeysOfOpenTransactions() async throws {
        let slow: TransactionClient = makeClient()
        let rival: TransactionClient = makeClient()
        // A slow run needs the rest of its time limit.
        for _ in 0..<50 where world.now.seconds < 120 && !world.leavesOut("operations") {
            try await rewriteKey(of: slow, by: rival)
        }
    }

    private func rewriteKey(of slow: TransactionClient, by rival: TransactionClient) async throws {
        let keys: [String] = (0..<2).map { _ in "\(shuffled(Self.keys)[0])-\(history.newElement())" }
        let (key, witness): (String, String) = (keys[0], keys[1])
        history.registers.formUnion(keys)
        rewrite([key], times: world.random.pick(0, 1, 1, 1, 2), by: rival)
        try await finish()

        // A missed conflict shows as a lost update, or as read skew with a witness that the rival has written too.
        let readsWitness: Bool = world.random.chance(0.3)
        let reads: [String] = readsWitness ? keys : [key]
        let writes: Bool = !readsWitness || world.random.chance(0.5)
        start(slow) { [self] client in
            try await client.attempt {
                var rewriting: Job?
                for read in reads {
                    try await client.get(read)
                    guard rewriting?.isOver != false else { continue }
                    // With at most three rewrites, the report still lists this transaction among the latest five.
                    let times: Int = read == witness ? 1 : world.random.pick(1, 1, 2) + (readsWitness ? 0 : 1)
                    let job: Job = rewrite(read == witness ? [key] : reads, times: times, by: rival)
                    rewriting = job
                    // With read locks, the rival may have to wait until this transaction ends.
                    try await wait(within: .milliseconds(500), for: [job])
                }
                if writes { try await client.put(key, "slow") }
            }
        }
        try await finish()
        // That waited only for the jobs that had already begun. A blocked rival may still be at work.
        try await finish()
        start(rival) { client in try await client.retry { try await client.get(key) } }
        try await finish()
    }

    /// Puts random values at the keys in several transactions, any of which may abort.
    @discardableResult
    private func rewrite(_ keys: [String], times: Int, by client: TransactionClient) -> Job {
        start(client) { [self] client in
            for _ in 0..<times {
                try await client.attempt {
                    for key in keys {
                        try await client.put(key, world.random.pick("", "same", "v\(history.newElement())"))
                    }
                }
                // A design that unlocks in the background would otherwise abort the next transaction.
                try await world.sleep(for: .milliseconds(40))
            }
        }
    }
}
