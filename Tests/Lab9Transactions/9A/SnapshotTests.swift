import Lab9TransactionsGrading
import Lab9TransactionsSolution

/// Lab 9A: atomic commit and snapshot isolation. No machine crashes.
final class SnapshotTests: LabTestCase {
    /// A transaction reads its own puts, among them empty, long and awkward values. The next one aborts.
    func testOwnPuts() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { cluster in
            let values = ["one", "", " two\n\"é\", ", cluster.world.randomWord(length: 5000)]
            cluster.spawn { client in
                // Each get must return the transaction's own last put, and the second append must build on the first.
                try await client.retry {
                    try await client.get("z-missing")
                    for (key, value) in zip(["x-text", "x-text", "y é", "z-text"], values) {
                        try await client.put(key, value)
                        try await client.get(key)
                    }
                    try await client.append("x")
                    try await client.append("x")
                }

                // The second transaction aborts. The third must not commit the aborted append along with its own.
                try await client.attempt {
                    try await client.append("x")
                    try await client.abort()
                    throw TransactionAborted()
                }
                try await client.retry { try await client.append("y") }
            }
            try await cluster.finish()

            // A new client reads the keys, and must find only values that were put there.
            _ = try await cluster.values(of: ["x-text", "y é", "z-text"])
        }
    }

    /// Two clients take turns. Each transaction must see all earlier ones, on all servers.
    func testOneAfterAnother() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { cluster in
            let other = cluster.makeClient()
            cluster.spawn { first in
                // One client appends to some keys, and the other then reads them in the opposite order.
                for keys in [["x"], ["x", "y"], ["z", "y", "x"], ["y", "y2"], ["z"]] {
                    try await first.retry { for key in keys { try await first.append(key) } }
                    try await other.retry { for key in keys.reversed() { try await other.read(key) } }
                }
            }

            // The history checker reports any read that misses an earlier commit.
            try await cluster.finish()
        }
    }

    /// Transactions read keys that others have put but not committed (G1a, G1b and G1c).
    func testDirtyRead() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.provokeDirtyReads() }
    }

    /// Two transactions put the same three keys without reading them, and the keys must end up equal (G0). Then a
    /// transaction reads one key, and puts one or two others after a rival has committed.
    func testDirtyWrite() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.provokeDirtyWrites() }
    }

    /// Two transactions read a key and write it back. They must not both commit from the same value (P4).
    func testLostUpdate() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.provokeLostUpdates() }
    }

    /// A writer of two keys commits between another transaction's reads of them (G-single).
    func testReadSkew() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.provokeReadSkew() }
    }

    /// Readers start while a commit is slow at one server. Each must see all of it or nothing.
    func testReadsDuringACommit() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { try await $0.readDuringCommits() }
    }

    /// Four transactions on different keys of the same servers are open together. None may wait or abort.
    func testDisjointKeys() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.expectDisjointCommits() }
    }

    /// Transactions commit while the servers that hold none of their keys are cut off.
    func testOnlyItsOwnServers() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.expectOnlyOwnServers() }
    }

    /// Four clients update the same keys in different orders, and retry until each has committed three times.
    func testOppositeOrders() {
        transactions(TxnServer.self, TxnClerk.self, points: 5) { try await $0.contend() }
    }

    /// Each message of a transaction in turn is lost, or arrives again late. With half of the seeds, the transaction
    /// has a conflict.
    func testEveryLostMessage() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { cluster in
            try await cluster.commit(despite: [.loss, .lateCopy], conflicts: cluster.world.seed.isMultiple(of: 2))
        }
    }

    /// Four clients move money on a lossy network. Every committed audit must find the same total.
    func testBankTransfers() {
        transactions(TxnServer.self, TxnClerk.self, points: 10) { try await $0.runOnLossyNetwork(.bank) }
    }

    /// Four clients run random transactions on a lossy network.
    func testRandomSnapshots() {
        transactions(TxnServer.self, TxnClerk.self, points: 15) { try await $0.runRandomTransactions() }
    }

    /// A transaction reads a key, and stays open while others empty the key, fill it again or restore its value. It
    /// must notice a changed value, even if the key's version number has started again (9A.3).
    func testRewrittenKeys() {
        transactions(TxnServer.self, TxnClerk.self, points: 0) { try await $0.rewriteKeysOfOpenTransactions() }
    }
}
