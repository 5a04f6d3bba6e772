import Lab4ShardMasterGrading
import Lab4ShardMasterSolution
import LabKit

/// Lab 4A under conditions that MIT's tests don't create.
final class AdverseShardMasterTests: LabTestCase {
    /// Fourteen groups join and then all leave, with ten shards. Every configuration must be balanced and give each
    /// shard to a present group.
    ///
    /// Invariants check every configuration (`unbalanced`, `needlessMoves`, `shardWithoutOwner`).
    func testMoreGroupsThanShards() {
        shardMaster(ShardMaster.self, Clerk.self, points: 4) { cluster in
            let administrator = cluster.makeAdministrator()
            var present: [Int] = []

            // The groups join in a random order, so four of them end up without a shard.
            for group in (1...14).shuffled(using: &cluster.world.random) {
                try await administrator.join(cluster.names([group]))
                present.append(group)
                try await cluster.expectGroups(present, by: administrator)
            }
            // A move gives one group two shards. Then a group without shards leaves, which must still rebalance them.
            let config = try await administrator.query()
            try await administrator.move(shard: 0, to: config.shards[1])
            let idle = Array(present.filter { !config.shards.contains($0) }.prefix(1))
            try await administrator.leave(idle)
            present.removeAll { idle.contains($0) }

            // The others leave, up to three at a time.
            present.shuffle(using: &cluster.world.random)
            while !present.isEmpty {
                let count = min(present.count, 1 + cluster.world.random(below: 3))
                try await administrator.leave(Array(present.suffix(count)))
                present.removeLast(count)
                try await cluster.expectGroups(present, by: administrator)
            }
        }
    }

    /// Administrators send random requests while messages are lost and servers crash. Each request must take effect
    /// exactly once.
    ///
    /// Invariants check that no request is lost (`lostCommand`) or executed twice (`unexpectedCommit`).
    func testAnythingWhileServersCrash() {
        shardMaster(ShardMaster.self, Clerk.self, isUnreliable: true, points: 5) { cluster in
            let end = cluster.world.now + .seconds(8)
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                // Three administrators join, leave, move and query for eight seconds.
                for number in 0..<3 {
                    let own = cluster.makeAdministrator()
                    tasks.addTask { try await cluster.sendRandomRequests(own, number, until: end) }
                }

                // Meanwhile, one random server after another crashes and restarts.
                tasks.addTask {
                    while cluster.world.now < end {
                        try await cluster.sleep(
                            for: cluster.world.random.duration(in: .milliseconds(200) ... .seconds(1)))
                        let server = cluster.world.random(below: cluster.servers.size)
                        cluster.servers.crash(server)
                        try await cluster.sleep(for: cluster.world.random.duration(in: .zero ... .milliseconds(400)))
                        cluster.servers.start(server)
                    }
                }
                try await tasks.waitForAll()
            }
        }
    }

    /// Replies are lost, so clerks resend moves that have already been executed. A resent move must not undo a later
    /// one.
    ///
    /// An invariant checks that no request is executed twice (`unexpectedCommit`).
    func testRepeatedMovesUndoNothing() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 4) { cluster in
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                let first = cluster.makeAdministrator()
                try await first.join(cluster.names([1, 2, 3]))
                let end = cluster.world.now + .seconds(8)

                // Three administrators keep moving the same three shards, each to its own group.
                for group in 1...3 {
                    let own = cluster.makeAdministrator()
                    tasks.addTask {
                        while cluster.world.now < end {
                            try await own.move(shard: cluster.world.random(below: 3), to: group)
                            try await cluster.sleep(for: cluster.world.random.duration(in: .zero ... .milliseconds(60)))
                        }
                    }
                }

                // For 200 ms of every 500, most replies are lost.
                tasks.addTask {
                    while cluster.world.now < end {
                        cluster.world.network.conditions.replyLoss = 0.8
                        try await cluster.sleep(for: .milliseconds(200))
                        cluster.world.network.conditions.replyLoss = 0
                        try await cluster.sleep(for: .milliseconds(300))
                    }
                }
                try await tasks.waitForAll()
            }
        }
    }

    /// The leader crashes before its followers learn that some joins are committed. The next leader must execute them
    /// before it answers a query.
    func testTheNextLeaderKnowsWhatWasDone() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let crash = cluster.world.mark("the leader crashes while joins are in progress")
            let administrators = (0..<4).map { _ in cluster.makeAdministrator() }
            try await cluster.makeAdministrator().join(cluster.names([999]))
            for round in 0..<10 {
                // After this, the clerks know the leader.
                for administrator in administrators { try await administrator.query() }
                guard let leader = cluster.servers.leader else { continue }
                // Delay the leader's messages, so that the followers do not learn the new commit index
                // before the crash.
                cluster.setLatency(.milliseconds(40), from: leader)
                try await withThrowingTaskGroup(of: Void.self) { tasks in
                    // Four joins begin, and the leader crashes just after it has committed the first of them.
                    for (offset, administrator) in administrators.enumerated() {
                        tasks.addTask { try await administrator.join(cluster.names([10 * round + offset + 1])) }
                    }
                    try await cluster.sleep(for: .milliseconds(60))
                    cluster.servers.crash(leader)
                    cluster.setLinks(of: leader, areUp: false)

                    // An invariant checks that this query shows every join that has returned (`notLinearizable`).
                    try await cluster.makeAdministrator().query()
                    try await tasks.waitForAll()
                }
                crash.reach()

                // The old leader returns for the next round.
                cluster.setLatency(nil, from: leader)
                cluster.setLinks(of: leader, areUp: true)
                cluster.servers.start(leader)
            }
        }
    }

    /// Forty administrators make changes and forty only query. The duplicate table must hold at most one entry for each
    /// of the first forty.
    func testManyAdministrators() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let count = 40
            for number in 1...count {
                // A new administrator adds a group and removes it again.
                let administrator = cluster.makeAdministrator()
                try await administrator.join(cluster.names([number]))
                // An administrator that only queries must not add an entry to the duplicate table.
                try await cluster.makeAdministrator().query()
                try await administrator.leave([number])
            }

            // No table may have more than forty entries, and no request may still be waiting.
            try await cluster.sleep(for: .seconds(1))
            for server in 0..<cluster.servers.size {
                guard let state = cluster.state(of: server) else { continue }
                let name = cluster.servers.names[server]
                guard state.duplicateTableEntries > count || state.waitingRequests > 0 else { continue }
                try cluster.world.report(
                    LabFailure(
                        .memoryGrows, nodes: [cluster.servers.numbers[server]], section: "8",
                        message: """
                            \(name)'s duplicate table has \(state.duplicateTableEntries) entries for \(count) \
                            administrators that made changes, and \(state.waitingRequests) requests are waiting there, \
                            although every administrator has its answer.
                            """,
                        question: """
                            Does the table keep only the last change of each administrator, and leave out queries? \
                            Does the server remove a request when it stops waiting?
                            """))
            }
        }
    }

    /// Requests name groups, shards and configurations that do not exist, or change nothing. Each must be answered, and
    /// its valid part must take effect.
    func testRequestsNameWhatIsNotThere() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 4) { cluster in
            let administrator = cluster.makeAdministrator()

            // While there are no groups, these four requests must be answered and change nothing.
            try await cluster.expectAnswer(to: "leave of a group from an empty configuration", by: administrator) {
                try await $0.leave([9])
            }
            try await cluster.expectAnswer(to: "join of no group", by: administrator) { try await $0.join([:]) }
            try await cluster.expectAnswer(to: "leave of no group", by: administrator) { try await $0.leave([]) }
            try await cluster.expectAnswer(to: "move to an absent group", by: administrator) {
                try await $0.move(shard: 0, to: 9)
            }
            try await cluster.expectGroups([], by: administrator)

            // A join and a leave are partly redundant. The rest of each must take effect.
            try await administrator.join(cluster.names([1, 2]))
            try await cluster.expectAnswer(to: "join of the present group 2 and the new group 3", by: administrator) {
                try await $0.join(cluster.names([2, 3]))
            }
            try await cluster.expectGroups([1, 2, 3], by: administrator)
            try await cluster.expectAnswer(to: "leave of the absent group 9 and the present group 2", by: administrator)
            {
                try await $0.leave([9, 2])
            }
            try await cluster.expectGroups([1, 3], by: administrator)

            // Wholly redundant requests and impossible moves must change nothing.
            try await cluster.expectAnswer(to: "join of a present group", by: administrator) {
                try await $0.join(cluster.names([1]))
            }
            try await cluster.expectAnswer(to: "leave of an absent group", by: administrator) {
                try await $0.leave([2, 9])
            }
            try await cluster.expectAnswer(to: "join of no group", by: administrator) { try await $0.join([:]) }
            try await cluster.expectAnswer(to: "leave of no group", by: administrator) { try await $0.leave([]) }
            try await cluster.expectGroups([1, 3], by: administrator)
            try await cluster.expectInvalidMovesToChangeNothing(by: administrator)

            // A query for a number that is too high must return the latest configuration. An invariant checks the
            // result of every query (`wrongValue`).
            let latest = try await administrator.query()
            for number in [latest.number + 1, latest.number + 2, 1_000_000] {
                try await cluster.expectAnswer(to: "query of number \(number)", by: administrator) {
                    try await $0.query(number)
                }
            }
            // These numbers now exist, so a query for them must no longer return the latest configuration.
            for group in 4...6 { try await administrator.join(cluster.names([group])) }
            for number in [latest.number + 1, latest.number + 2] { try await administrator.query(number) }
        }
    }

    /// Moves and leaves reach a leader that has not executed its whole log. Whether their group is present must be
    /// decided when they are executed.
    ///
    /// First a move names a group whose leave is still in the log. Then a move and a leave are each the first request
    /// after all servers restart.
    func testWhatIsThereIsDecidedAtExecution() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let overlap = cluster.world.mark("a move names a group whose leave is in progress")
            let administrator = cluster.makeAdministrator()
            let mover = cluster.makeAdministrator()
            try await administrator.join(cluster.names([1, 2, 3, 4, 5]))
            for group in [5, 4] {
                // After this, the clerks know the leader.
                for asker in [administrator, mover] { try await asker.query() }
                guard let leader = cluster.servers.leader else { continue }

                // Commits are slow, so the group is still present when the move arrives, but not when it is executed.
                // An invariant checks that the shard does not go to an absent group (`shardWithoutOwner`).
                cluster.setLatency(.milliseconds(40), from: leader)
                async let leave: Void = administrator.leave([group])
                try await cluster.sleep(for: .milliseconds(20))
                try await mover.move(shard: 0, to: group)
                try await leave
                overlap.reach()
                cluster.setLatency(nil, from: leader)
            }

            // A restarted leader knows no groups until it has executed its log. An invariant checks that the move and
            // the leave still take effect (`lostCommand`).
            let owner = try await administrator.query().shards[0]
            cluster.servers.crashAll()
            cluster.servers.startAll()
            try await administrator.move(shard: 0, to: owner == 1 ? 2 : 1)
            cluster.servers.crashAll()
            cluster.servers.startAll()
            try await administrator.leave([3])
        }
    }

    /// A group leaves and joins again with different servers. The configuration must list the new servers.
    ///
    /// A group also joins with different servers while it is present. In that case it may keep its old servers.
    func testGroupsComeBackWithOtherServers() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let administrator = cluster.makeAdministrator()
            try await administrator.join(cluster.names([1, 2, 3]))
            var known = cluster.names([1, 2, 3])
            for round in 0..<3 {
                for (group, isPresent) in [(1, false), (2, true), (3, round == 0)] {
                    // The group joins with new servers, with or without leaving first. In one round, a new group joins
                    // too.
                    if !isPresent { try await administrator.leave([group]) }
                    let former = known[group]
                    known[group] = ["\(group)d\(round)", "\(group)a"]
                    var joining = [group: known[group]!]
                    if round == 1 {
                        known[4 + group] = ["\(4 + group)a"]
                        joining[4 + group] = known[4 + group]
                    }
                    try await administrator.join(joining)

                    // The configuration must list the right servers for every group.
                    let config = try await administrator.query()
                    if isPresent, config.groups[group] == former { known[group] = former }
                    if let different = known.keys.sorted().first(where: { config.groups[$0] != known[$0] }) {
                        throw cluster.wrongServers(of: different, known[different]!, in: config)
                    }
                }
            }
        }
    }

    /// The shard master is created with 24 shards. Every configuration must have that many, even after all groups have
    /// left.
    ///
    /// An invariant checks the number of shards in every configuration (`wrongValue`).
    func testAnotherNumberOfShards() {
        shardMaster(ShardMaster.self, Clerk.self, shards: 24, points: 2) { cluster in
            let administrator = cluster.makeAdministrator()

            // Five groups share the shards.
            for group in 1...5 { try await administrator.join(cluster.names([group])) }
            let config = try await cluster.expectGroups([1, 2, 3, 4, 5], by: administrator)

            // Shards with numbers above nine are moved, and two groups leave.
            for shard in [config.shards.count - 1, config.shards.count / 2] {
                try await administrator.move(shard: shard, to: 1)
            }
            try await administrator.leave([2, 4])
            try await cluster.expectGroups([1, 3, 5], by: administrator)
            // The last groups leave, and the next group to join must get the same number of shards.
            try await administrator.leave([1, 3, 5])
            try await administrator.join(cluster.names([6]))
            try await cluster.expectGroups([6], by: administrator)
        }
    }
}

extension MasterCluster {
    /// Sets the latency of a server's messages to the other servers; nil restores the usual latency.
    fileprivate func setLatency(_ latency: Duration?, from server: Int) {
        for other in servers.numbers where other != servers.numbers[server] {
            world.network.setLatency(latency.map { .constant($0) }, from: servers.numbers[server], to: other)
        }
    }

    /// Sends random joins, leaves, moves and queries.
    fileprivate func sendRandomRequests(_ administrator: Administrator<Clerk>, _ number: Int, until end: VirtualTime)
        async throws
    {
        // Each administrator uses its own groups, so it knows which of them are present.
        var absent = (0..<4).map { 10 * (number + 1) + $0 }
        var present: [Int] = []
        while world.now < end {
            switch world.random.next(below: 8) {
            case 0...2 where !absent.isEmpty:
                let group = absent.removeFirst()
                try await administrator.join(names([group]))
                present.append(group)
            case 3...4 where !present.isEmpty:
                let group = present.removeFirst()
                try await administrator.leave([group])
                absent.append(group)
            case 5:
                try await administrator.query()
            default:
                guard let target = present.randomElement(using: &world.random) else { break }
                try await administrator.move(shard: world.random(below: 10), to: target)
            }
            try await sleep(for: world.random.duration(in: .zero ... .milliseconds(150)))
        }
    }

    /// Tries moves that are impossible, and one that is redundant.
    fileprivate func expectInvalidMovesToChangeNothing(by administrator: Administrator<Clerk>) async throws {
        let before = try await administrator.query()
        let count = before.shards.count
        let impossible =
            [-1, -count, count, 100 * count].map { (shard: $0, group: 3) }
            + [2, 9, -1, ShardConfig.nobody].map { (shard: count - 1, group: $0) }
        for (shard, group) in impossible + [(shard: 0, group: before.shards[0])] {
            try await expectAnswer(to: "move of shard \(shard) to group \(group)", by: administrator) {
                try await $0.move(shard: shard, to: group)
            }
            let after = try await administrator.query()
            guard after.shards != before.shards || after.groups != before.groups else { continue }
            throw LabFailure(
                .wrongValue, nodes: servers.numbers, index: after.number,
                message: """
                    the move of shard \(shard) to group \(group) changed \(before.shards) to \(after.shards), but it \
                    should have changed nothing: the shards are 0 to \(count - 1), and the groups are \
                    \(before.groups.keys.sorted()).
                    """,
                question:
                    "Does a move check that its shard and its group exist before it changes anything?")
        }
    }

    /// Checks that a request is answered promptly, even if it changes nothing.
    fileprivate func expectAnswer(
        to words: String, by administrator: Administrator<Clerk>,
        _ ask: @escaping @Sendable (Administrator<Clerk>) async throws -> Void
    ) async throws {
        let limit = Duration.seconds(10)
        world.enforces(limit, .unanswered)
        guard try await !world.ends(within: limit, { try await ask(administrator) }) else { return }
        throw LabFailure(
            .unanswered, nodes: servers.numbers, index: latestNumber,
            message: """
                a \(words) had no answer within 10 s, although all servers of the shard master are running and \
                connected.
                """,
            question: """
                Does the state machine return a result for a command that changes nothing? Without one, the clerk \
                retries forever.
                """)
    }

    fileprivate func wrongServers(of group: Int, _ wanted: [String], in config: ShardConfig) -> LabFailure {
        LabFailure(
            .wrongValue, nodes: servers.numbers, index: config.number,
            message: """
                group \(group) joined with the servers \(wanted), but configuration \(config.number) lists \
                \(config.groups[group] ?? []).
                """,
            question: "Does a group that joins again get the servers that its join names, instead of its old ones?")
    }
}
