import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

/// Lab 8B: a new leader recovers every completed command, and no command completes in an old view without its
/// knowledge.
final class RecoveryTests: LabTestCase {
    /// Crashes the leader of three servers while a completed command is only in its log. The next leader must recover
    /// the command.
    func testTheLeaderCrashesOfThree() {
        curp(CurpServer.self, Clerk.self, points: 6) { try await $0.loseTheLeader() }
    }

    /// Crashes the leader of five servers and one witness while a completed command is only in the leader's log. The
    /// command must survive.
    func testTheLeaderCrashesOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 6) { try await $0.loseTheLeader() }
    }

    /// Partitions the leader from the other servers, but not from the clients. Their gets and writes must reflect the
    /// new leader's writes.
    func testADeposedLeader() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let writer = cluster.makeClient()
            let reader = cluster.makeClient()
            let late = cluster.makeClient()
            let visitor = cluster.makeClient()
            for client in [writer, reader, visitor] { _ = try await cluster.settle(client) }
            let active = try await cluster.settle(late)
            let others = cluster.others(than: active.leader)

            // Read before the partition, to catch a solution that reuses this confirmation of the
            // leader for later gets.
            for client in [reader, visitor] { try await client.expect("", at: "x") }

            // The leader is cut off from the other servers, which elect a leader and complete a write.
            cluster.servers.partition([[active.leader], others])
            // The old leader never receives this write.
            let blockedRequests = cluster.messages.drop(.requests(from: [writer.machine], to: [active.leader]))
            try await writer.put("x", "1 ")
            blockedRequests.end()

            // Clients that have not learned of the new leader must see that write, and must be able to build on it.
            try await reader.expect("1 ", at: "x")
            try await cluster.read("1 ", at: "x", by: visitor, whenDeposed: active.leader)
            try await late.append("x", "2 ")
            try await reader.expect("1 2 ", at: "x")
        }
    }

    /// Partitions the leader of five servers with one follower. Gets must not be stale, and that leader must refuse
    /// commands for a newer view.
    func testADeposedLeaderOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { cluster in
            let newerView = cluster.world.mark("a command for a newer view reaches a deposed leader")
            let writer = cluster.makeClient()
            let reader = cluster.makeClient()
            let script = cluster.makeScript()
            _ = try await cluster.settle(writer)
            let old = try await cluster.settle(reader).leader

            // The leader is cut off with one follower. The other three elect a leader and complete a write.
            let others = cluster.others(than: old)
            let minority = [old, others[0]]
            let majority = Array(others[1...])
            cluster.servers.partition([minority, majority])
            cluster.messages.drop(.requests(from: [writer.machine], to: Set(minority)))
            try await writer.put("x", "1")

            // The reader has not learned of the new leader, but must see that write.
            try await reader.expect("1", at: "x")

            // A command that names the new view reaches the old leader, which must refuse it.
            guard let new = cluster.newestLeader(among: majority) else { return }
            let view = cluster.leaderView(of: new).view
            let command = script.command(.put("1"), at: "k")
            newerView.reach(if: cluster.servers.status(of: old)?.isLeader == true)
            guard case .accepted = await script.propose(command, to: old, in: view),
                view.term > cluster.leaderView(of: old).view.term
            else { return }
            try cluster.expectNotAccepted(
                true, by: old, command, though: "its client named a newer view, which another leader has opened",
                question: """
                    Does the leader accept a command only if the request names exactly the view that this leader has \
                    opened?
                    """)
        }
    }

    /// A server catches up from a snapshot. It must enter the snapshot's view and drop only executed commands from its
    /// record, and logs must stay short.
    ///
    /// The last commands are each larger than `maxRaftState`.
    func testASnapshotInsteadOfTheLog() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 2000, points: 3) { cluster in
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            var active = try await cluster.settle(client)
            let late = cluster.others(than: active.leader)[cluster.servers.random(below: 2)]

            // `late` crashes with two commands in its witness record. The others execute the first, and no server
            // executes the second.
            let entries = cluster.messages.hold(.requests(from: [active.leader], to: [late]))
            try await client.append("x", "1 ")
            let orphan = script.command(.put("2"), at: "k")
            _ = await script.record(orphan, at: [late], in: active.view)
            cluster.servers.crash(late)
            entries.lose()
            entries.end()

            // The others compact their logs. `late` restarts and catches up from a snapshot, and its record must empty.
            func write(_ count: Int) async throws {
                for number in 1...count { try await client.put("y", "\(number), and more, so that the log grows") }
            }
            try await write(60)
            cluster.servers.start(late)
            try await cluster.expectQuiet()

            // Now `late` is down while a new view begins.
            active = try await cluster.waitForView(after: .none)
            cluster.servers.crash(late)
            cluster.servers.restart(cluster.others(than: late)[0])
            cluster.servers.restart(cluster.others(than: late)[1])
            active = try await cluster.waitForView(after: active.view)
            try await write(60)
            try cluster.expectSnapshot(on: active.leader, after: "120 writes of over 30 bytes each", limit: 2000)

            // It must learn that view from a snapshot, or the fast path would lack its witness.
            cluster.servers.start(late)
            _ = try await cluster.settle(client)
            try await cluster.expect(roundTrips: 1, since: "all servers are in the same view") {
                try await client.put("x", "2")
            }

            // Each of these puts is enough to make Raft's state exceed the size limit.
            for _ in 0..<8 { try await client.put("y", String(repeating: "long ", count: 500)) }
            try await cluster.expectShortLogs(after: "8 writes of 2,500 bytes each", limit: 2000)
        }
    }

    /// With a snapshot after every entry, a server that was down must learn the first view from a snapshot.
    ///
    /// `maxRaftState` is 1, so a snapshot is always due. The test checks no size.
    func testASnapshotOfTheFirstMarker() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 1, points: 2) { cluster in
            // One server is down while the others open the first view and compact their logs.
            let late = cluster.servers.random(below: 3)
            cluster.servers.crash(late)
            let active = try await cluster.waitForView(after: .none)
            try await cluster.sleep(for: .milliseconds(500))

            // It restarts, and must enter that view although the marker is no longer in any log.
            cluster.servers.start(late)
            try await cluster.expect(active.view, bySnapshotAt: late)

            // It must then execute commands like the others.
            try await cluster.makeClient().put("x", "1")
            try await cluster.expectEverywhere("1", at: "x")
        }
    }

    /// Four clients run during crashes, partitions and network faults. The history must be linearizable.
    func testChaos() {
        curp(CurpServer.self, Clerk.self, hasFaultProfile: true, points: 8) {
            try await $0.useAtRandom(clients: 4, for: .seconds(6), isChaotic: true)
        }
    }

    /// Five clients use five servers that take snapshots, during crashes, partitions and network faults. The history
    /// must be linearizable.
    func testChaosWithSnapshots() {
        curp(CurpServer.self, Clerk.self, servers: 5, maxRaftState: 2000, hasFaultProfile: true, points: 7) {
            try await $0.useAtRandom(clients: 5, for: .seconds(6), isChaotic: true)
        }
    }

    /// Clients run during crashes, partitions and repeated changes to between two and four members. The history must be
    /// linearizable.
    func testChaosWithOtherMembers() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, maxRaftState: 3000, hasFaultProfile: true, points: 7)
        {
            try await $0.useWhileMembersChange(clients: 4, for: .seconds(6))
        }
    }
}
