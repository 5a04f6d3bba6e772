import Lab9TransactionsGrading
import Lab9TransactionsSolution

/// Lab 9C: every transaction asks for strict serializability.
final class SerializableTests: LabTestCase {
    private func serializable(
        points: Int, line: UInt = #line, _ body: @escaping @Sendable (TransactionCluster) async throws -> Void
    ) {
        transactions(TxnServer.self, TxnClerk.self, isolation: .strictSerializable, points: points, line: line, body)
    }

    /// Two transactions read the same two keys, and each writes a different one (G2-item). In the first round, the keys
    /// have no value yet.
    func testWriteSkew() {
        serializable(points: 10) { cluster in
            for (one, other) in [("x", "y"), ("y", "x"), ("x", "x2")] {
                try await cluster.interleave([
                    (1, .read(one)), (1, .read(other)), (2, .read(one)), (2, .read(other)), (1, .append(one)),
                    (2, .append(other)), (1, .commit), (2, .commit),
                ])
            }
        }
    }

    /// Two writers could run one after the other, but a reader between their commits sees the opposite order.
    func testReadOnlyAnomaly() {
        serializable(points: 5) { cluster in
            try await cluster.append(to: ["x", "y"])
            try await cluster.interleave([
                (1, .read("x")), (1, .read("y")), (2, .append("y")), (2, .commit), (3, .read("x")), (3, .read("y")),
                (3, .commit), (1, .append("x")), (1, .commit),
            ])
        }
    }

    /// Two or three transactions each read the key that the next one writes, and commit at the same time.
    func testSimultaneousCommits() {
        serializable(points: 10) { cluster in
            for keys in [["x", "y"], ["x", "y", "z"], ["z", "z2"], ["y", "z"], ["z", "y", "x"]] {
                let reads = keys.indices.map { ($0, TransactionStep.read(keys[($0 + 1) % keys.count])) }
                let appends = keys.indices.map { ($0, TransactionStep.append(keys[$0])) }
                try await cluster.interleave(reads + appends + keys.indices.map { ($0, .startCommit) })
            }
        }
    }

    /// The schedules of part A that provoke dirty reads, dirty writes, lost updates and read skew. Then
    /// transactions die in their commits, after a rival has overtaken them.
    func testSerializableAnomalies() {
        serializable(points: 5) { cluster in
            try await cluster.provokeDirtyReads()
            try await cluster.provokeDirtyWrites()
            try await cluster.provokeLostUpdates()
            try await cluster.provokeReadSkew()
            try await cluster.readDuringCommits()
            try await cluster.overtakeDyingWriters()
        }
    }

    /// Transactions on different keys do not disturb each other, and contending ones commit in the end.
    func testSerializableProgress() {
        serializable(points: 5) { cluster in
            try await cluster.expectDisjointCommits()
            try await cluster.expectOnlyOwnServers()
            try await cluster.contend()
        }
    }

    /// Four clients run random transactions on a lossy network.
    func testSerializableHistories() {
        serializable(points: 10) { try await $0.runRandomTransactions() }
    }

    /// Each message of a transaction in turn is lost, or its sender or receiver crashes.
    func testSerializableCrashPoints() {
        serializable(points: 5) { try await $0.commit(despite: [.loss, .serverCrash, .clientCrash]) }
    }

    /// Clients run random transactions while servers crash and clients pause or die.
    func testSerializableFailures() {
        serializable(points: 10) { try await $0.runRandomTransactionsWithFailures() }
    }
}
