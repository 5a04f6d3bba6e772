import Harness
import LabKit
import Simulation

// Randomized scenarios.

extension MemberCluster {
    /// Requests random memberships while a client writes and servers crash, are partitioned, run slowly and take
    /// snapshots.
    public func changeAtRandom(among voters: [Voters], for duration: Duration) async throws {
        try world.require("among.count", voters.count, atLeast: 1)
        servers.group.check(voters.flatMap(\.servers))
        servers.snapshotInterval = 25
        _ = try await settle()
        beginWriting(every: .milliseconds(30))
        let end = world.now + duration
        async let changes: Void = changeAgainAndAgain(among: voters, until: end)
        try await servers.run(.crashes, for: duration)
        try await changes
    }

    private func changeAgainAndAgain(among voters: [Voters], until end: VirtualTime) async throws {
        while world.now < end {
            let goal = Membership(voters: voters[servers.random(below: voters.count)])
            for leader in leaders { change(to: goal, at: leader) }
            try await sleep(for: .milliseconds(servers.random(below: 600)))
        }
    }
}
