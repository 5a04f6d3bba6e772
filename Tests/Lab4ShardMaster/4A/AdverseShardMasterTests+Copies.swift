import Lab4ShardMasterGrading
import Lab4ShardMasterSolution
import LabKit

// Duplicates of a request arrive seconds after it was answered.
extension AdverseShardMasterTests {
    /// Duplicates of an old move arrive after forty other administrators have moved the same shard. They must have no
    /// effect.
    func testACopyComesAfterManyOthers() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            try await cluster.makeAdministrator().join(cluster.names([1, 2, 3]))
            let slow = cluster.makeAdministrator()
            try await slow.query()

            // A retry completes a move, while earlier copies of the request are still in flight.
            try await cluster.delayFirstRequests(of: slow) { try await $0.move(shard: 0, to: 1) }
            // Issue a newer command, to catch a server that recognises only duplicates of the last one.
            try await slow.move(shard: 1, to: 2)

            // Forty others move the same shard.
            for number in 0..<40 { try await cluster.makeAdministrator().move(shard: 0, to: 2 + number % 2) }

            // The copies arrive. An invariant checks that no request is executed twice (`unexpectedCommit`).
            try await cluster.sleep(for: .seconds(3))
            try await cluster.makeAdministrator().query()
        }
    }

    /// An administrator misses the reply to a move and is cut off for a minute. Its retry must not undo later moves.
    func testAnAdministratorIsAwayForLong() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            let away = cluster.makeAdministrator()
            let other = cluster.makeAdministrator()
            try await away.join(cluster.names([1, 2, 3]))

            // A move is executed, but its reply is lost.
            let messages = cluster.world.messages
            let servers = Set(cluster.servers.numbers)
            messages.drop(.replies(from: servers, to: [away.machineNumber]))
            async let move: Void = away.move(shard: 0, to: 3)
            try await cluster.sleep(for: .milliseconds(100))

            // Its administrator is cut off for a minute, while another moves the same shard.
            messages.drop(.requests(from: [away.machineNumber], to: servers))
            for number in 0..<12 {
                try await cluster.sleep(for: .seconds(5))
                try await other.move(shard: 0, to: 1 + number % 2)
            }

            // It returns and retries. An invariant checks that the move is not executed again (`unexpectedCommit`).
            messages.endAll()
            try await move
            try await other.query()
        }
    }

    /// Three requests have nothing to change when they are first executed. Their late duplicates must have no effect
    /// either, although the configuration has changed.
    func testACopyFindsThingsChanged() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let administrator = cluster.makeAdministrator()
            try await administrator.join(cluster.names([1, 2]))

            // Group 2 is present and group 3 is absent, so these requests change nothing. Copies of them stay in
            // flight.
            let redundant: [@Sendable (Administrator<Clerk>) async throws -> Void] = [
                { try await $0.join(cluster.names([2])) },
                { try await $0.leave([3]) },
                { try await $0.move(shard: 0, to: 3) },
            ]
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                for ask in redundant {
                    let slow = cluster.makeAdministrator()
                    tasks.addTask { try await cluster.delayFirstRequests(of: slow, ask) }
                }
                try await tasks.waitForAll()
            }

            // The configuration changes, so that each of the three would now have an effect.
            try await administrator.leave([2])
            try await administrator.join(cluster.names([3]))
            try await administrator.move(shard: 0, to: 1)

            // The copies arrive. An invariant checks that none of them is executed (`unexpectedCommit`).
            try await cluster.sleep(for: .seconds(3))
            try await cluster.expectGroups([1, 3], by: administrator)
        }
    }

    /// An administrator restarts with a new clerk after each request. Its new requests must not be treated as
    /// duplicates.
    func testAdministratorsRestart() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            var administrator = cluster.makeAdministrator()

            // Six successive clerks on one machine each add a group.
            for group in 1...6 {
                try await administrator.join(cluster.names([group]))
                administrator = cluster.restart(administrator)
            }

            // All six joins must have taken effect.
            try await cluster.expectGroups(Array(1...6), by: administrator)
        }
    }
}

extension MasterCluster {
    /// Delays an administrator's requests by three seconds during the first second of a call, so that a retry is
    /// answered first and the earlier copies arrive late.
    fileprivate func delayFirstRequests(
        of administrator: Administrator<Clerk>, _ ask: @escaping @Sendable (Administrator<Clerk>) async throws -> Void
    ) async throws {
        setLatency(.seconds(3), of: administrator)
        async let answer: Void = ask(administrator)
        try await sleep(for: .seconds(1))
        setLatency(nil, of: administrator)
        try await answer
    }

    /// Sets the latency of an administrator's requests; nil restores the usual latency.
    private func setLatency(_ latency: Duration?, of administrator: Administrator<Clerk>) {
        for server in servers.numbers {
            world.network.setLatency(latency.map { .constant($0) }, from: administrator.machineNumber, to: server)
        }
    }
}
