import Lab4ShardMasterGrading
import Lab4ShardMasterSolution
import LabKit

// Copies of a request arrive seconds after it was answered.
extension AdverseShardMasterTests {
    /// Copies of a move arrive when it was done long ago, and many others have moved the same shard since.
    func testACopyComesAfterManyOthers() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            try await cluster.makeAdministrator().join(cluster.names([1, 2, 3]))
            let slow = cluster.makeAdministrator()
            try await slow.query()
            try await cluster.leaveCopiesBehind(of: slow) { try await $0.move(shard: 0, to: 1) }
            // So the copies are not of its last command.
            try await slow.move(shard: 1, to: 2)
            for number in 0..<40 { try await cluster.makeAdministrator().move(shard: 0, to: 2 + number % 2) }
            try await cluster.sleep(for: .seconds(3))
            try await cluster.makeAdministrator().query()
        }
    }

    /// An administrator doesn't hear that its move is done, and is cut off for a minute, while another moves the shard.
    func testAnAdministratorIsAwayForLong() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            let (away, other) = (cluster.makeAdministrator(), cluster.makeAdministrator())
            try await away.join(cluster.names([1, 2, 3]))
            let (messages, servers) = (cluster.world.messages, Set(cluster.servers.numbers))
            messages.drop(.replies(from: servers, to: [away.machineNumber]))
            async let move: Void = away.move(shard: 0, to: 3)
            try await cluster.sleep(for: .milliseconds(100))
            messages.drop(.requests(from: [away.machineNumber], to: servers))
            for number in 0..<12 {
                try await cluster.sleep(for: .seconds(5))
                try await other.move(shard: 0, to: 1 + number % 2)
            }
            messages.endAll()
            try await move
            try await other.query()
        }
    }

    /// Three administrators hear that all is done, though there was nothing to do for them. Then things change, and
    /// copies of what they asked arrive, which would find something to do.
    func testACopyFindsThingsChanged() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let administrator = cluster.makeAdministrator()
            try await administrator.join(cluster.names([1, 2]))
            let idle: [@Sendable (Administrator<Clerk>) async throws -> Void] = [
                { try await $0.join(cluster.names([2])) },
                { try await $0.leave([3]) },
                { try await $0.move(shard: 0, to: 3) },
            ]
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                for ask in idle {
                    let slow = cluster.makeAdministrator()
                    tasks.addTask { try await cluster.leaveCopiesBehind(of: slow, ask) }
                }
                try await tasks.waitForAll()
            }
            try await administrator.leave([2])
            try await administrator.join(cluster.names([3]))
            try await administrator.move(shard: 0, to: 1)
            try await cluster.sleep(for: .seconds(3))
            try await cluster.expectGroups([1, 3], by: administrator)
        }
    }

    /// An administrator's machine restarts after each request, with a new clerk: what that one asks for is new, and no
    /// copy of what the old ones asked for.
    func testAdministratorsRestart() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            var administrator = cluster.makeAdministrator()
            for group in 1...6 {
                try await administrator.join(cluster.names([group]))
                administrator = cluster.restart(administrator)
            }
            try await cluster.expectGroups(Array(1...6), by: administrator)
        }
    }
}

extension MasterCluster {
    /// Lets an administrator ask for something, and be answered when it asks again after a second; what it has sent
    /// until then is three seconds on its way.
    fileprivate func leaveCopiesBehind(
        of administrator: Administrator<Clerk>, _ ask: @escaping @Sendable (Administrator<Clerk>) async throws -> Void
    ) async throws {
        setLatency(.seconds(3), of: administrator)
        async let answer: Void = ask(administrator)
        try await sleep(for: .seconds(1))
        setLatency(nil, of: administrator)
        try await answer
    }

    /// Makes what an administrator sends take so long; nil for as long as usual.
    private func setLatency(_ latency: Duration?, of administrator: Administrator<Clerk>) {
        for server in servers.numbers {
            world.network.setLatency(latency.map { .constant($0) }, from: administrator.machineNumber, to: server)
        }
    }
}
