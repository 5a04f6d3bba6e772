import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

/// Lab 8B: a new leader finds what its predecessor has completed, and nothing is completed behind its back.
final class RecoveryTests: LabTestCase {
    /// Only the leader has a completed command in its log, and crashes.
    func testTheLeaderCrashesOfThree() {
        curp(CurpServer.self, Clerk.self, points: 6) { try await $0.loseTheLeader() }
    }

    /// With it crashes one of four witnesses.
    func testTheLeaderCrashesOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 6) { try await $0.loseTheLeader() }
    }

    /// The old leader is cut off from the others, but clients reach it, and don't know of another.
    func testADeposedLeader() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let (writer, reader, late) = (cluster.makeClient(), cluster.makeClient(), cluster.makeClient())
            let visitor = cluster.makeClient()
            for client in [writer, reader, visitor] { _ = try await cluster.settle(client) }
            let reign = try await cluster.settle(late)
            let others = cluster.others(than: reign.leader)
            // That it led when somebody read before says nothing of later.
            for client in [reader, visitor] { try await client.expect("", at: "x") }
            cluster.servers.partition([[reign.leader], others])
            // Of this write the old leader never hears.
            let unheard = cluster.messages.drop(.requests(from: [writer.machine], to: [reign.leader]))
            try await writer.put("x", "1 ")
            unheard.end()
            try await reader.expect("1 ", at: "x")
            try await cluster.read("1 ", at: "x", by: visitor, whenDeposed: reign.leader)
            try await late.append("x", "2 ")
            try await reader.expect("1 2 ", at: "x")
        }
    }

    /// The same with five servers, and a follower stays with the old leader. A client that knows the new view takes it
    /// for the leader of that.
    func testADeposedLeaderOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { cluster in
            let (writer, reader, script) = (cluster.makeClient(), cluster.makeClient(), cluster.makeScript())
            _ = try await cluster.settle(writer)
            let old = try await cluster.settle(reader).leader
            let others = cluster.others(than: old)
            let (minority, majority) = ([old, others[0]], Array(others[1...]))
            cluster.servers.partition([minority, majority])
            cluster.messages.drop(.requests(from: [writer.machine], to: Set(minority)))
            try await writer.put("x", "1")
            try await reader.expect("1", at: "x")
            guard let new = cluster.newestLeader(among: majority) else { return }
            let view = cluster.reign(of: new).view
            let command = script.command(.put("1"), at: "k")
            guard case .accepted = await script.propose(command, to: old, in: view) else { return }
            try cluster.expectNotAccepted(
                true, by: old, command, though: "its client named a newer view, which another leader has opened",
                question: "The client counts this answer with those of the view that it named. Is it one of them?")
        }
    }

    /// A server was down while the log became a snapshot. What that has executed goes off its record, all else stays;
    /// and the snapshot tells of the view.
    func testASnapshotInsteadOfTheLog() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 2000, points: 6) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            var reign = try await cluster.settle(client)
            let late = cluster.others(than: reign.leader)[cluster.servers.random(below: 2)]
            // It has two commands on record when it crashes. The first is executed without it, the second by nobody.
            let entries = cluster.messages.hold(.requests(from: [reign.leader], to: [late]))
            try await client.append("x", "1 ")
            let orphan = script.command(.put("2"), at: "k")
            _ = await script.record(orphan, at: [late], in: reign.view)
            cluster.servers.crash(late)
            entries.lose()
            entries.end()
            func write(_ count: Int) async throws {
                for number in 1...count { try await client.put("y", "\(number), and more, so that the log grows") }
            }
            try await write(60)
            cluster.servers.start(late)
            try await cluster.expectQuiet()
            // Now it is down while a new view begins.
            reign = try await cluster.waitForView(after: .none)
            cluster.servers.crash(late)
            cluster.servers.restart(cluster.others(than: late)[0])
            cluster.servers.restart(cluster.others(than: late)[1])
            reign = try await cluster.waitForView(after: reign.view)
            try await write(60)
            try cluster.expectSnapshot(on: reign.leader, after: "120 writes of over 30 bytes each", limit: 2000)
            cluster.servers.start(late)
            _ = try await cluster.settle(client)
            try await cluster.expect(roundTrips: 1, since: "all are in one view") { try await client.put("x", "2") }
            // Each of these takes Raft's state beyond the limit at once.
            for _ in 0..<8 { try await client.put("y", String(repeating: "long ", count: 500)) }
            try await cluster.expectShortLogs(after: "8 writes of 2,500 bytes each", limit: 2000)
        }
    }

    /// Each entry becomes a snapshot as soon as it is executed, the first marker too. A server that is down at the
    /// beginning hears of the view in no other way.
    func testASnapshotOfTheFirstMarker() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 1, points: 2) { cluster in
            let late = cluster.servers.random(below: 3)
            cluster.servers.crash(late)
            let reign = try await cluster.waitForView(after: .none)
            try await cluster.sleep(for: .milliseconds(500))
            cluster.servers.start(late)
            try await cluster.expect(reign.view, bySnapshotAt: late)
            try await cluster.makeClient().put("x", "1")
            try await cluster.expectEverywhere("1", at: "x")
        }
    }

    /// Servers crash and are parted, in all weathers.
    func testChaos() {
        curp(CurpServer.self, Clerk.self, hasWeather: true, points: 8) {
            try await $0.useAtRandom(clients: 4, for: .seconds(6), isChaotic: true)
        }
    }

    /// The same with five servers, which take snapshots.
    func testChaosWithSnapshots() {
        curp(CurpServer.self, Clerk.self, servers: 5, maxRaftState: 2000, hasWeather: true, points: 7) {
            try await $0.useAtRandom(clients: 5, for: .seconds(6), isChaotic: true)
        }
    }

    /// The same while members come and go: two, three or four of five servers take part.
    func testChaosWithOtherMembers() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, maxRaftState: 3000, hasWeather: true, points: 7) {
            try await $0.useWhileMembersChange(clients: 4, for: .seconds(6))
        }
    }
}
