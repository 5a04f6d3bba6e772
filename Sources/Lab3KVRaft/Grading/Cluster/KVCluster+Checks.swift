import Harness
import Lab2RaftGrading
import LabKit
import Linearizability

// Checks that apply to a key/value store in every scenario.

extension KVCluster {
    // MARK: - Sizes

    /// Checks that Raft's saved state takes at most eight times `maxRaftState` (MIT's bound), or that there are no
    /// snapshots if `maxRaftState` is nil.
    /// - Throws: `stateTooLarge` or `unrequestedSnapshot`.
    public func expectSizes() throws { try servers.expectSizes(maxRaftState: maxRaftState) }

    /// Checks that no server's snapshot takes more than `bound` bytes.
    public func expectSnapshots(atMost bound: Int) throws {
        try world.require("atMost", bound, atLeast: 0)
        try servers.expectSnapshots(
            atMost: bound, citing: Rubric.smallSnapshots,
            question: """
                Does the snapshot contain anything besides the keys, the values and one duplicate table entry for each \
                client?
                """)
    }

    /// Checks that no server keeps more than it needs. Call it when no client is waiting.
    /// - Parameter clients: the number of clients that have written.
    @_optimize(none)
    public func expectBoundedMemory(clients: Int) throws {
        try world.require("clients", clients, atLeast: 0)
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
                            Does the table keep only the last write of each client? Does it leave out gets, which are \
                            safe to repeat?
                            """
                    ).citing(Rubric.smallDuplicateTable))
            }
            guard state.waitingRequests > 0 else { continue }
            try world.report(
                LabFailure(
                    .memoryGrows, nodes: [server], section: "8",
                    message: """
                        \(state.waitingRequests) requests are still waiting in S\(server), although no client is \
                        waiting for an answer and all servers are connected.
                        """,
                    question: """
                        Does the server remove a waiting request when another command is executed at its index? Does \
                        it remove all waiting requests when it stops being the leader?
                        """
                ).citing(Rubric.noRequestLeft))
        }
    }

    /// Gives the servers time to remove their waiting requests, and then checks their memory.
    package func expectBoundedMemory(clients: Int, after pause: Duration) async throws {
        world.enforces(pause, .memoryGrows, citing: Rubric.noRequestLeft)
        try await sleep(for: pause)
        try expectBoundedMemory(clients: clients)
    }

    // MARK: - Liveness

    /// Ends every fault, and waits until a new client can write and read.
    /// - Throws: `notRecovered`, with the state of the cluster.
    package func recover() async throws {
        servers.endFaults()
        _ = try await servers.waitForLeader(within: .seconds(5))
        try await makeClient().expectRecovery(
            of: servers.connectedServers, in: world, section: "8", situation: servers.situation,
            question: """
                Does the service execute and answer the commands that Raft commits? Can Raft and the service wait for \
                each other? Does the clerk try the next server when one does not reply?
                """)
        // A service that checks the size of its log only periodically needs time to take its snapshot.
        guard servers.missingCompaction != nil else { return }
        try await world.wait(within: .seconds(10)) { servers.missingCompaction == nil }
    }
}
