import Lab9TransactionsGrading
import Lab9TransactionsSolution

/// Lab 9B: servers crash and restart, and clients pause or die.
final class FailureTests: LabTestCase {
    /// All servers crash right after each of three commits, and once in the middle of a transaction.
    func testAllServersRestart() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { cluster in
            // All servers restart right after each commit, so a commit must be on disk before it returns.
            for keys in [["x", "y", "z"], ["y"], ["z", "x"]] {
                try await cluster.append(to: keys)
                cluster.servers.crashAll()
                cluster.servers.startAll()
            }

            // A server that has forgotten this transaction's reads must not let it overwrite the other's append.
            let hasRead = Flag()
            let mayCommit = Flag()
            cluster.spawn { client in
                try await client.attempt {
                    try await client.append("x")
                    try await client.append("y")
                    hasRead.isSet = true
                    try await cluster.world.wait(within: .seconds(5)) { mayCommit.isSet }
                }
            }
            try await cluster.world.wait(within: .seconds(5)) { hasRead.isSet }

            // The servers restart, and another transaction appends to one of those keys before the first asks to
            // commit.
            cluster.servers.crashAll()
            cluster.servers.startAll()
            cluster.spawn { client in try await client.attempt { try await client.append("y") } }
            try await cluster.world.sleep(for: .milliseconds(300))
            mayCommit.isSet = true
        }
    }

    /// At each message of a transaction in turn, the server that sends or receives it crashes for half a second.
    func testEveryServerCrash() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { try await $0.commit(despite: [.serverCrash]) }
    }

    /// A client dies after its gets and puts, without asking to commit. Others die in their commits, after a rival
    /// has overtaken them. Their keys must become usable.
    func testAbandonedTransaction() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { cluster in
            // A client reads one key, appends to two others, and crashes before it commits.
            cluster.spawn { client in
                try await client.attempt {
                    try await client.read("x")
                    try await client.append("y")
                    try await client.append("z")
                    client.leave()
                    throw CancellationError()
                }
            }
            try await cluster.finish()

            // Another client must be able to commit on all three keys within 10 s.
            try await cluster.expectUnblocked { client in
                try await client.retry { for key in ["z", "y", "x"] { try await client.append(key) } }
            }
            try await cluster.overtakeDyingWriters()
        }
    }

    /// At each message of a transaction in turn, its client dies. Another client must finish or undo its work.
    func testEveryClientCrash() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { try await $0.commit(despite: [.clientCrash]) }
    }

    /// At each message of a transaction in turn, its client dies. Another client puts one key without reading it.
    func testBlindPutAfterACrash() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.putAfterCrash() }
    }

    /// After each of its requests in turn, a client is paused until another has used some of its keys. A link
    /// also falls silent for over a minute at each message.
    func testEveryClientPause() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { try await $0.commitWithPause(repeatsRequests: false) }
    }

    /// A client is paused until another has read some of its keys. Two servers then get copies of all its requests.
    func testCopiesAfterAPause() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.commitWithPause(repeatsRequests: true) }
    }

    /// A client dies during its commit. At each message of the next reader in turn, that reader or a server crashes.
    func testCrashDuringCleanup() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { try await $0.cleanUpWithCrash() }
    }

    /// Clients move money while servers crash and clients pause or die. The total must not change.
    func testBankWithFailures() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { try await $0.runWithFailures(.bank) }
    }

    /// Clients run random transactions while servers crash and clients pause or die.
    func testRandomFailures() {
        transactions(TxnServer.self, TxnClerk.self, points: 15) { try await $0.runRandomTransactionsWithFailures() }
    }
}
