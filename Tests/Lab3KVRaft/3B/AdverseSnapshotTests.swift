import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3B under conditions that MIT's tests don't create.
final class AdverseSnapshotTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .keyValue }

    /// Servers lose power right after a save, including between two saves. The snapshot and the log on disk must always
    /// match.
    ///
    /// Invariants check what each server restores (`notDurable`, `wrongSnapshot`).
    func testCrashDuringSnapshot() {
        keyValue(KVServer.self, Clerk.self, maxRaftState: 300, points: 5) { cluster in
            // One save in fifty is followed by a crash and a quick restart.
            cluster.servers.nemesis.longestOutage = .milliseconds(200)
            cluster.servers.nemesis.crashAfterSave = 0.02

            // Four clients append and read, and each must get the values that it wrote.
            var load = ClientLoad(clients: 4)
            load.duration = .seconds(3)
            try await cluster.run(load)
        }
    }

    /// Clients retry appends after every server has restarted from two successive snapshots. The duplicate table must
    /// survive both.
    func testDuplicatesAcrossSnapshots() {
        keyValue(KVServer.self, Clerk.self, maxRaftState: 200, isTimed: true, points: 5) { cluster in
            let clients = (0..<3).map { _ in cluster.makeClient() }
            let others = (0..<30).map { _ in cluster.makeClient() }
            for round in 0..<4 {
                // Three clients append, and receive no replies until all servers have restarted twice.
                async let faults: Void = cluster.restartWhileRepliesAreLost(clients, round, others)
                try await cluster.each(clients) { try await $0.append("k", " \(round).\($0.number)") }
                try await faults

                // The linearizability check finds an append that appears twice in this value.
                try await others[0].get("k")
            }
        }
    }

    /// Twenty commands commit together, each triggers a snapshot, and all servers crash. Each snapshot must contain
    /// exactly the commands up to its index.
    func testSnapshotsAmongManyCommands() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1, isTimed: true, points: 3) { cluster in
            // Tasks often run out of order, which exposes an `await` between encoding a snapshot and reading its index.
            cluster.letTasksOvertake()
            let clients = (0..<20).map { _ in cluster.makeClient() }
            for round in 0..<10 {
                // Twenty clients append at once.
                try await cluster.each(clients) { try await $0.append("\($0.number)", " \(round)") }
                // The followers learn of the commits from the next heartbeat.
                try await cluster.sleep(for: .milliseconds(200))

                // All servers restart from their snapshots. No append may be missing or repeated.
                for server in 0..<cluster.size { cluster.servers.crash(server) }
                cluster.servers.startAll()
                let expected = (0...round).map { " \($0)" }.joined()
                try await cluster.each(clients) { try await $0.expect(expected, at: "\($0.number)") }
            }
        }
    }

    /// All servers crash when their snapshots cover only the first command. They must restore that command's value.
    func testASnapshotOfTheFirstEntry() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1, isTimed: true, points: 1) { cluster in
            // With a `maxRaftState` of 1, the first put triggers a snapshot.
            let client = cluster.makeClient()
            try await client.put("k", "the first")
            // The followers learn of the commit from the next heartbeat.
            try await cluster.sleep(for: .milliseconds(200))

            // All servers restart, and must find the value in that snapshot.
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            cluster.servers.startAll()
            try await client.expect("the first", at: "k")
        }
    }

    /// Keys and values that are empty or contain spaces, line breaks or quotation marks must be restored unchanged from
    /// a snapshot.
    ///
    /// The test writes these strings, restarts all servers, and reads them back.
    func testAnyTextComesBackFromASnapshot() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 100, isTimed: true, points: 3) {
            try await $0.expectAnyText()
        }
    }

    /// With a `maxRaftState` of 1, every entry triggers a snapshot. The store must stay correct through crashes,
    /// partitions and lost messages.
    ///
    /// Three clients append and read, and each must get the values that it wrote (`wrongValue`).
    func testASnapshotForEachEntry() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, maxRaftState: 1, points: 4) {
            try await $0.run(ClientLoad(clients: 3, crashes: true, partitions: true), isSizeChecked: false)
        }
    }

    /// The leader changes every few round trips while clients use a store that takes snapshots. The history must be
    /// linearizable.
    func testClientsOfOneLeaderAfterAnother() {
        keyValue(
            KVServer.self, Clerk.self, servers: 3, maxRaftState: 200, isTimed: true, points: 3, timeLimit: .seconds(400)
        ) {
            try await $0.runLeaderChurn(elections: 50)
        }
    }
}

extension KVCluster {
    /// Drops the replies to `clients`. Meanwhile, `others` write enough for a snapshot and all servers restart, twice.
    fileprivate func restartWhileRepliesAreLost(_ clients: [KVClient<Clerk>], _ round: Int, _ others: [KVClient<Clerk>])
        async throws
    {
        // Long enough for the write to be executed, too short for its reply.
        try await sleep(for: .microseconds(200 + servers.random(below: 3000)))
        for client in clients { setReplies(to: client, areDropped: true) }
        for count in [5, 1] {
            try await each(others) { other in
                for number in 0..<count { try await other.put("of \(other.number)", "\(round) \(number)") }
            }
            for server in 0..<size { servers.restart(server) }
        }
        for client in clients { setReplies(to: client, areDropped: false) }
    }
}
