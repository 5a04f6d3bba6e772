import Harness

// Schedules that provoke the classic anomalies. Any transaction in them may wait or abort: the checker judges those
// that commit.
extension TransactionCluster {
    /// Tries to provoke an aborted read, an intermediate read, and two writers that see each other's uncommitted
    /// writes.
    package func provokeDirtyReads() async throws {
        try await interleave([(1, .append("x")), (2, .read("x")), (1, .abort), (2, .read("x")), (2, .commit)])
        try await interleave([
            (1, .append("y")), (2, .read("y")), (1, .append("y")), (1, .commit), (2, .read("y")), (2, .commit),
        ])
        try await interleave([
            (1, .append("x")), (2, .append("y")), (1, .read("y")), (2, .read("x")), (1, .commit), (2, .commit),
        ])
    }

    /// Two transactions put the same keys without reading them, in opposite orders. A transaction
    /// that has read one key is then overtaken before it puts others.
    package func provokeDirtyWrites() async throws {
        for (round, commit) in [TransactionStep.commit, .startCommit, .startCommit].enumerated() {
            let keys = ["x", "y", "z"].map { "\($0)-blind\(round)" }
            let results = try await interleave([
                (1, .put(keys[0], "1")), (2, .put(keys[2], "2")), (1, .put(keys[1], "1")), (2, .put(keys[1], "2")),
                (1, .put(keys[2], "1")), (2, .put(keys[0], "2")), (1, commit), (2, commit),
            ])
            var allowed = [1, 2].filter { results[$0] != .aborted }.map { "\($0)" }
            if !results.values.contains(.committed) { allowed.append("") }
            let found = try await values(of: keys)
            if allowed.contains(where: { value in found.allSatisfy { $0 == value } }) { continue }
            let failure: LabFailure = LabFailure(
                .notIsolated, nodes: clients.suffix(3).map(\.machineNumber),
                message: """
                    one transaction put "1" at \(keys.joined(separator: ", ")), and its result was \
                    \(results[1] ?? .unknown). Another put "2" at the same keys, and its result was \
                    \(results[2] ?? .unknown). Afterwards the keys held \(found).
                    """,
                question: """
                    Does a transaction lock all of its keys before it commits any, even those it has not read? Can one \
                    transaction replace or remove another's lock?
                    """
            ).about([
                zip(keys, found).first { !allowed.contains($1) }?.0 ?? keys[0],
                zip(keys, found).first { $1 != found[0] }?.0,
            ])
            throw addingServers(
                to: history.showingOperations(of: clients.suffix(3).dropLast().map(\.transaction), in: failure))
        }
        try await overtakeBlindWriter()
    }

    /// Two transactions append to one list: first one commits after the other, and then both at once.
    package func provokeLostUpdates() async throws {
        for (key, commit) in [("x", TransactionStep.commit), ("y", .startCommit)] {
            try await interleave([
                (1, .read(key)), (2, .read(key)), (1, .append(key)), (2, .append(key)), (1, commit), (2, commit),
            ])
        }
        // The conflict is on one key of several, so the loser must undo the others.
        try await interleave([
            (1, .append("x")), (1, .append("y")), (1, .append("z")), (2, .append(shuffled(["x", "y", "z"])[0])),
            (2, .commit), (1, .commit),
        ])
    }

    /// A writer of two keys commits between another transaction's reads of them. The reader begins first in one
    /// schedule, and second in the other.
    package func provokeReadSkew() async throws {
        try await append(to: ["x", "y"])
        try await interleave([
            (1, .read("x")), (2, .append("x")), (2, .append("y")), (2, .commit), (1, .read("y")), (1, .commit),
        ])
        try await interleave([
            (2, .append("y")), (1, .read("x")), (2, .append("x")), (2, .commit), (1, .read("y")), (1, .read("x")),
            (1, .commit),
        ])
        // Between its reads, the reader writes a key that the other has read or written. That must not move its
        // snapshot. One more read gives a write in the background time to arrive.
        for (rivals, own) in [
            (TransactionStep.read("z"), TransactionStep.append("z")), (.put("z2", "2"), .put("z2", "1")),
        ] {
            try await interleave([
                (1, .read("x")), (2, rivals), (2, .append("x")), (2, .append("y")), (2, .commit), (1, own),
                (1, .read("y2")), (1, .read("y")), (1, .commit),
            ])
        }
    }

    /// Readers start one after another while a writer's requests to one server are slow.
    package func readDuringCommits() async throws {
        world.setLatency(.microseconds(100) ... .milliseconds(1))
        let keys = ["x", "y", "z"]
        for slow in servers.numbers {
            let isCommitting = Flag()
            let writer = spawn { client in
                try await client.retry {
                    for key in keys { try await client.append(key) }
                    isCommitting.isSet = true
                }
            }
            let rule = world.messages.delay(.requests(from: [writer.machineNumber], to: [slow]), by: .milliseconds(40))
            try await world.wait(within: .seconds(2), lookingEvery: .milliseconds(2)) { isCommitting.isSet }
            for _ in 0..<10 {
                world.mark("a reader begins during a commit").reach(if: writer.isCommitting)
                let order = shuffled(keys)
                spawn { client in try await client.attempt { for key in order { try await client.read(key) } } }
                try await world.sleep(for: .milliseconds(10))
            }
            try await finish()
            rule.end()
        }
    }
}
