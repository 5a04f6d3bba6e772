import Lab4ShardKVGrading
import Lab4ShardKVSolution
import Lab4ShardMasterSolution

// Hand-overs whose messages are lost, duplicated or late, or whose groups crash.
extension AdverseShardKVTests {
    /// Whole groups crash after a shard has arrived but before its sender knows. Every migration must still complete
    /// without losing data.
    func testCrashBetweenHandOverAndAcknowledgement() {
        shardKV(Lab4.self, maxRaftState: 1000, points: 5) { cluster in
            try await cluster.join(100)

            // When a shard arrives, a random group may crash for up to 450 ms.
            let isOneDown = Flag()
            let crashes = Counter()
            cluster.didArrive = { [weak cluster] _, _ in
                // Cap the number of crashes, so that a long series of them cannot starve a client.
                guard let cluster, !isOneDown.isSet, crashes.count < 12, cluster.random(below: 2) == 0 else { return }
                isOneDown.isSet = true
                crashes.count += 1
                let group = cluster.groupNumbers[cluster.random(below: cluster.groupNumbers.count)]
                cluster[group].crashAll()
                cluster.world.after(.milliseconds(50 + cluster.random(below: 400))) {
                    cluster[group].startAll()
                    isOneDown.isSet = false
                }
            }
            defer { cluster.didArrive = nil }

            // All shards move to the other groups and back, twice. Every append must appear once.
            try await cluster.appendAllTheTime {
                for _ in 0..<2 {
                    try await cluster.join(101)
                    try await cluster.sleep(for: .milliseconds(600))
                    try await cluster.join(102)
                    try await cluster.leave(100)
                    try await cluster.sleep(for: .milliseconds(900))
                    try await cluster.join(100)
                    try await cluster.leave(101, 102)
                    try await cluster.sleep(for: .milliseconds(900))
                }
            }
        }
    }

    /// Messages between groups are lost in one direction, duplicated and delayed. No append may be lost or repeated.
    func testHandOverRepliesAreLostAndRepeated() {
        shardKV(Lab4.self, maxRaftState: 1000, isTimed: true, points: 5) { cluster in
            try await cluster.join(100)
            try await cluster.appendAllTheTime {
                // Clients append throughout, and 40 % of all requests arrive twice.
                cluster.world.network.conditions.duplication = 0.4
                for round in 0..<4 {
                    // Shards move while messages between group 100 and the others are lost in one direction.
                    let (some, others) = round % 2 == 0 ? ([100], [101, 102]) : ([101, 102], [100])
                    cluster.setLinks(from: cluster.machines(of: some), to: cluster.machines(of: others), areUp: false)
                    try await round % 2 == 0 ? cluster.join(101) : cluster.leave(101)
                    try await cluster.sleep(for: .milliseconds(400 + cluster.random(below: 600)))
                    cluster.setLinks(from: cluster.machines(of: some), to: cluster.machines(of: others), areUp: true)

                    // More shards move while messages are lost in the other direction.
                    try await round < 2 ? cluster.join(102) : cluster.leave(102)
                    cluster.setLinks(from: cluster.machines(of: others), to: cluster.machines(of: some), areUp: false)
                    try await cluster.sleep(for: .milliseconds(200 + cluster.random(below: 400)))
                    if round == 0 { try await cluster.moveBackAndForth() }
                    try await cluster.sleep(for: .milliseconds(200))
                    cluster.setLinks(from: cluster.machines(of: others), to: cluster.machines(of: some), areUp: true)
                    try await cluster.sleep(for: .milliseconds(300))
                }
            }
        }
    }

    /// A shard's installation is in the log twice, with client writes in between. The second copy must not overwrite
    /// those writes.
    ///
    /// The second copy comes from a duplicated request, or from a new leader that has not executed the first.
    func testAShardComesTwice() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            try await cluster.appendAllTheTime(pause: .milliseconds(50)) {
                // Clients append throughout, and every request arrives twice.
                cluster.world.network.conditions.duplication = 1
                for (oldOwner, newOwner) in [(100, 101), (101, 100), (100, 101), (101, 100)] {
                    // A group leaves. The receiver commits slowly, so the second copy of a shard arrives before the
                    // first is executed.
                    let heal = cluster.slowDown(from: oldOwner, to: newOwner)
                    try await cluster.leave(oldOwner)
                    try await cluster.sleep(for: .seconds(1))

                    // The group returns for the next round. At the end, no append may be missing.
                    heal()
                    try await cluster.join(oldOwner)
                    try await cluster.settle()
                }

                // A group that pulls its shards logs one twice only after a change of leader.
                cluster.world.network.conditions.duplication = 0
                for (oldOwner, newOwner) in [(100, 101), (101, 100)] {
                    try await cluster.changeLeaderAfterInstallation(from: oldOwner, to: newOwner)
                    try await cluster.join(oldOwner)
                }
            }
        }
    }

    /// A shard returns and leaves again before its first hand-over is acknowledged. The late acknowledgement must not
    /// delete the newer copy.
    func testAShardReturnsBeforeItsAcknowledgement() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            try await cluster.join(100, 101, 102)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for _ in 0..<4 {
                let owned = try await cluster.shards(of: 100, atLeast: 1)
                let shard = owned[cluster.random(below: owned.count)]

                // Group 101's messages to group 100 are delayed: long enough for the shard to return first, but less
                // than a timeout of half a second.
                let delay = Duration.milliseconds(300 + cluster.random(below: 90))
                cluster.setLatency(delay, from: cluster.machines(of: [101]), to: cluster.machines(of: [100]))

                // The shard passes through both other groups, returns to group 100, and leaves again.
                for group in [101, 102, 100, 102] { try await cluster.administrator.move(shard: shard, to: group) }
                try await cluster.sleep(for: .seconds(1))

                // If the first acknowledgement has deleted the newer copy, this client waits forever (`unanswered`).
                cluster.setLatency(nil, from: cluster.machines(of: [101]), to: cluster.machines(of: [100]))
                try await cluster.expectAndAppend(&values, by: client)
                try await cluster.administrator.move(shard: shard, to: 100)
            }
        }
    }

    /// All groups restart from their snapshots while a migration is blocked. The migration must then complete without
    /// losing data.
    func testRestartInAMigration() {
        shardKV(Lab4.self, maxRaftState: 100, isTimed: true, points: 5) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            var values = try await cluster.fill(20, by: client)
            for group in [100, 101] {
                // A group is cut off from the others and leaves, so it cannot hand over its shards.
                let others = cluster.groupNumbers.filter { $0 != group }
                cluster.setLinks(from: cluster.machines(of: [group]), to: cluster.machines(of: others), areUp: false)
                cluster.setLinks(from: cluster.machines(of: others), to: cluster.machines(of: [group]), areUp: false)
                try await cluster.leave(group)
                try await cluster.join(102)
                try await cluster.sleep(for: .milliseconds(700))

                // All servers restart twice, so the pending hand-overs must be in their snapshots or logs.
                cluster.restartAll()
                try await cluster.sleep(for: .milliseconds(700))
                cluster.restartAll()

                // The network heals, and every value must reach its new owner.
                cluster.setLinks(from: cluster.machines(of: [group]), to: cluster.machines(of: others), areUp: true)
                cluster.setLinks(from: cluster.machines(of: others), to: cluster.machines(of: [group]), areUp: true)
                try await cluster.expectAndAppend(&values, by: client)

                // The shards move back for the next round.
                try await cluster.join(group)
                try await cluster.leave(102)
                try await cluster.expectAndAppend(&values, by: client)
            }
        }
    }
}

extension ShardCluster {
    /// Moves group 102's shards to group 101 and back, while group 100 does not know that they ever arrived.
    fileprivate func moveBackAndForth() async throws {
        let shards = try await shards(of: 102)
        for group in [101, 102] {
            for shard in shards { try await administrator.move(shard: shard, to: group) }
            try await sleep(for: .milliseconds(300))
        }
    }

    /// A group leaves, and the new owner's leader crashes as it installs a shard. The next leader has that entry, but
    /// cannot execute it for a while. What the old owner sends meanwhile arrives when clients have had time to write.
    fileprivate func changeLeaderAfterInstallation(from oldOwner: Int, to newOwner: Int) async throws {
        let takeover = world.mark("a new leader takes over before it has executed a committed installation")
        let (old, new) = (machines(of: [oldOwner]), machines(of: [newOwner]))
        let group = self[newOwner]
        try await waitForShards()
        guard showsConfigurations else { return try await leave(oldOwner) }

        // The leader's last messages are lost, so no follower learns that the installation is committed.
        var crash: (leader: Int, shard: Int)?
        didArrive = { [weak self] shard, receiver in
            guard let self, crash == nil, receiver == newOwner, let leader = group.leader else { return }
            crash = (leader, shard)
            setLinks(from: [new[leader]], to: new, areUp: false)
            group.crash(leader)
        }
        defer { didArrive = nil }
        try await leave(oldOwner)
        try await world.wait(within: .seconds(10)) { crash != nil }
        guard let crash else { return }
        var copies = [world.messages.hold(.requests(from: Set(old), to: Set(new)))]
        try await world.wait(within: .seconds(10), lookingEvery: .microseconds(500)) { group.leader != nil }
        setLinks(from: [new[crash.leader]], to: new, areUp: true)
        group.start(crash.leader)

        // The new leader commits nothing until it has had time to pull the shard again.
        guard let next = group.leader else { return world.messages.endAll() }
        let commits = [
            MessageMatch.replies(from: Set(new), to: [new[next]]), .requests(from: Set(new), to: [new[next]]),
        ]
        .map { world.messages.hold($0) }
        let pulled = world.messages.hold(.replies(from: Set(old), to: Set(new)))
        copies.append(pulled)
        try await world.wait(within: .milliseconds(500), lookingEvery: .milliseconds(5)) { pulled.heldCount > 0 }
        func isServed() -> Bool {
            group.look(at: next) { $0.inspect() }?.serves.contains(crash.shard) ?? false
        }
        takeover.reach(if: !isServed())
        for rule in commits { rule.end() }

        // The delay varies, because it must be shorter than the timeout of the solution's call.
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(5), until: isServed)
        try await sleep(for: .milliseconds(30 + random(below: 300)))
        for rule in copies { rule.end() }
        try await waitForShards()
        try await sleep(for: .milliseconds(200))
    }

    /// Delays one group's messages to another by up to 150 ms, and the receiving leader's commits by 200 ms.
    /// - Returns: a function that restores the usual latency.
    fileprivate func slowDown(from oldOwner: Int, to newOwner: Int) -> () -> Void {
        let oldServers = machines(of: [oldOwner])
        let newServers = machines(of: [newOwner])
        let leader = self[newOwner].leader.map { newServers[$0] }
        let followers = newServers.filter { $0 != leader }
        for sender in oldServers {
            for receiver in newServers {
                world.network.setLatency(.uniform(.zero ... .milliseconds(150)), from: sender, to: receiver)
            }
        }
        setLatency(.milliseconds(200), from: followers, to: [leader].compactMap(\.self))
        return { [self] in
            setLatency(nil, from: oldServers, to: newServers)
            setLatency(nil, from: followers, to: newServers)
        }
    }
}
