import Harness
import Lab2RaftGrading
import LabKit
import Linearizability

// What must hold of a key/value store whatever a scenario does.

extension KVCluster {
    // MARK: - Sizes

    /// Raft's state on a disk may take eight times `maxRaftState` (MIT's bound); without that there are no snapshots.
    /// - Throws: `stateTooLarge`, or `unrequestedSnapshot`.
    public func expectSizes() throws {
        if let maxRaftState {
            let factor = 8
            world.enforces(factor, "times", .stateTooLarge)
            return try servers.expectLogs(
                atMost: factor * maxRaftState,
                question: "Does the server check after each command, also after a get, whether a snapshot is due? ")
        }
        guard let server = (0..<size).first(where: { servers.snapshotSize(of: $0) > 0 }) else { return }
        try world.report(
            LabFailure(
                .unrequestedSnapshot, nodes: [server], section: "7",
                message: "S\(server) saved a snapshot, though maxRaftState is nil: then it should take none.",
                question: "When does the server ask Raft for a snapshot, and what does it do if nobody gave it a limit?"
            ))
    }

    /// The snapshots on all disks may take only so many bytes.
    public func expectSnapshots(atMost bound: Int) throws {
        world.enforces(bound, "bytes", .stateTooLarge, citing: Rubric.smallSnapshots)
        guard let server = (0..<size).first(where: { servers.snapshotSize(of: $0) > bound }) else { return }
        try world.report(
            LabFailure(
                .stateTooLarge, nodes: [server], section: "7",
                message: """
                    S\(server)'s snapshot takes \(servers.snapshotSize(of: server)) bytes; \(bound) are allowed.
                    """,
                question: """
                    A snapshot holds the keys and values, and for each client the number of its last command: what \
                    else is in yours?
                    """
            ).citing(Rubric.smallSnapshots))
    }

    /// When no client waits, no server may remember more than it needs.
    /// - Parameter clients: how many clients ever wrote.
    public func expectBoundedMemory(clients: Int) throws {
        for server in 0..<size {
            guard let state = inspect(server) else { continue }
            if state.duplicateTableEntries > clients {
                try world.report(
                    LabFailure(
                        .memoryGrows, nodes: [server], section: "8",
                        message: """
                            S\(server)'s duplicate table has \(state.duplicateTableEntries) entries, but only \
                            \(clients) clients have ever written.
                            """,
                        question: """
                            A client begins a command when it has the answer to the one before: which of its commands \
                            can still come again? And what harm does a get, if it does?
                            """
                    ).citing(Rubric.smallDuplicateTable))
            }
            guard state.waitingRequests > 0 else { continue }
            try world.report(
                LabFailure(
                    .memoryGrows, nodes: [server], section: "8",
                    message: """
                        \(state.waitingRequests) requests still wait in S\(server) for an answer, though every client \
                        has its answer and all servers can talk.
                        """,
                    question: """
                        A request waits for ever if another command was executed at its index, or if its server lost \
                        the leadership: when are such requests given up?
                        """
                ).citing(Rubric.noRequestLeft))
        }
    }

    /// Lets time pass in which servers can give up the requests that wait in them, and then checks their memory.
    package func expectBoundedMemory(clients: Int, after pause: Duration) async throws {
        world.enforces(pause, .memoryGrows, citing: Rubric.noRequestLeft)
        try await sleep(for: pause)
        try expectBoundedMemory(clients: clients)
    }

    // MARK: - Liveness

    /// Ends every fault, and waits until a new client can write and read.
    /// - Throws: `notRecovered` with what stands in the way.
    package func recover() async throws {
        servers.endFaults()
        _ = try await servers.waitForLeader(within: .seconds(5))
        try await makeClient().expectRecovery(
            of: servers.connectedServers, in: world, section: "8", situation: servers.situation,
            question: """
                The leader's Raft commits, and its service must execute and answer: does anything wait for something \
                that waits for it in turn? Does the clerk go on to the next server when one doesn't answer?
                """)
        // A service that checks the size of its log only now and then is late, but gets there.
        guard servers.missingCompaction != nil else { return }
        try await world.wait(within: .seconds(10)) { servers.missingCompaction == nil }
    }
}
