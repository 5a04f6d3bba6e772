import Lab4ShardKVGrading
import Lab4ShardKVSolution
import LabKit

// Unusual configurations, and a shard master that is partly unavailable.
extension AdverseShardKVTests {
    /// No group can reach the shard master for several seconds while configurations change. The groups must catch up
    /// without losing an append.
    func testTheMasterIsUnreachable() {
        shardKV(Lab4.self, maxRaftState: 1000, points: 4) { cluster in
            try await cluster.join(100, 101)
            try await cluster.appendAllTheTime {
                try await cluster.sleep(for: .milliseconds(500))

                // While clients append, all groups lose contact with the shard master.
                let masters = cluster.master.servers.numbers
                let servers = cluster.machines(of: cluster.groupNumbers)
                cluster.setLinks(from: masters, to: servers, areUp: false)
                cluster.setLinks(from: servers, to: masters, areUp: false)

                // They miss four configurations, which the clerks can already see.
                try await cluster.join(102)
                try await cluster.sleep(for: .seconds(2))
                try await cluster.leave(100)
                try await cluster.sleep(for: .seconds(2))
                try await cluster.join(100)
                try await cluster.leave(101)

                // The network heals. The groups must catch up, and every append must appear once.
                cluster.setLinks(from: masters, to: servers, areUp: true)
                cluster.setLinks(from: servers, to: masters, areUp: true)
                try await cluster.sleep(for: .seconds(2))
            }
        }
    }

    /// A group loses contact with the shard master while it has a shard to hand over. The hand-over must still
    /// complete.
    func testAHandOverNeedsNoMaster() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)
            let masters = cluster.master.servers.numbers
            for (oldOwner, newOwner) in [(100, 101), (101, 100)] {
                let shard = try await cluster.firstShard(of: oldOwner)
                guard let key = (0..<10).first(where: { cluster.shard(of: $0) == shard }) else { continue }

                // A shard is moved, but only its old owner can learn of that.
                cluster.setLinksBetween(cluster.machines(of: [newOwner]), masters, areUp: false)
                try await cluster.administrator.move(shard: shard, to: newOwner)
                try await cluster.sleep(for: .milliseconds(700))

                // Now only the new owner can reach the shard master.
                cluster.setLinksBetween(cluster.machines(of: [oldOwner]), masters, areUp: false)
                cluster.setLinksBetween(cluster.machines(of: [newOwner]), masters, areUp: true)

                // Both groups know of the move, so the shard must be served within 5 s.
                let limit = Duration.seconds(5)
                cluster.world.enforces(limit, .unanswered)
                let isServed = try await cluster.world.ends(within: limit) {
                    try await client.expect(values[key], at: "\(key)")
                }
                guard isServed else {
                    throw LabFailure(
                        .unanswered, nodes: cluster.machines(of: [oldOwner, newOwner]),
                        message: """
                            shard \(shard) has moved to group \(newOwner), which has been connected to the shard \
                            master for 5 s, but a client's get for that shard has no answer. The previous owner, group \
                            \(oldOwner), could reach the shard master for 0.7 s after the move, but no longer can.
                            """,
                        question: "Does a call to the shard master that gets no reply block the group's hand-overs?")
                }

                // The network heals, and all values must be intact.
                cluster.setLinksBetween(cluster.machines(of: [oldOwner]), masters, areUp: true)
                try await cluster.expect(values, by: client)
            }
        }
    }

    /// The last group leaves, and all servers restart. No group may serve a key until a group joins, and the data must
    /// then still be there.
    ///
    /// The group that joins is sometimes the one that left. A client that remembers the last owner must wait too.
    func testTheLastGroupLeaves() {
        shardKV(Lab4.self, maxRaftState: 100, isTimed: true, points: 3) { cluster in
            let noOwner = cluster.world.mark("all groups apply a configuration in which no shard has an owner")
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for group in [101, 101, 102, 100] {
                // All groups leave.
                for present in try await cluster.administrator.query().groups.keys.sorted() {
                    try await cluster.leave(present)
                }
                // This may add another configuration in which the shards have no owner.
                try await cluster.leave(102)
                let areUnowned = try await cluster.world.wait(within: .seconds(2)) {
                    cluster.groupNumbers.allSatisfy { cluster.reached(by: $0) == cluster.master.latestNumber }
                }

                // A client asks the last owner, which must not return the value.
                let reader = cluster.makeClient()
                let known = values
                let isAnswered = Flag()
                async let other: Void = {
                    try await client.expect(known[1], at: "1")
                    isAnswered.isSet = true
                }()
                try await cluster.sleep(for: .milliseconds(100))
                if areUnowned, cluster.showsShards, isAnswered.isSet { throw cluster.unownedShardFailure() }
                noOwner.reach(if: areUnowned)

                // All servers restart, and a new client begins a get too.
                cluster.restartAll()
                async let answer: Void = reader.expect(known[0], at: "0")
                try await cluster.sleep(for: .milliseconds(100 + cluster.random(below: 500)))

                // A group joins. Both gets must complete, and no value may be lost.
                try await cluster.join(group)
                try await answer
                try await other
                try await cluster.expectAndAppend(&values, by: client)
            }
        }
    }

    /// A group joins again with different servers, and finally with fewer. Clerks and groups must use the servers that
    /// the configuration lists.
    func testAGroupComesBackWithAnotherServer() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for (round, omitted) in [0, 1, 2, 0].enumerated() {
                // Group 101 joins with two of its three servers, a different pair in each round. The third is down, so
                // one of the pair leads. In the last round, the server that was down gets time to catch up, so that it
                // can be elected.
                cluster[101].startAll()
                if round == 3 { try await cluster.sleep(for: .milliseconds(500)) }
                cluster[101].crash(omitted)
                var names = cluster[101].names
                names.remove(at: omitted)
                try await cluster.administrator.join([101: names])
                try await cluster.completeRebalancing()
                // The shard master may ignore the new server list of a group that is already present. If it did, run
                // the servers of the old list instead.
                if let kept = cluster.master.configurations.log.latest.groups[101], kept != names {
                    cluster[101].startAll()
                    for (server, name) in cluster[101].names.enumerated() where !kept.contains(name) {
                        cluster[101].crash(server)
                    }
                }

                // The other group and the clerk must find the listed servers.
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
                guard round < 2 else { continue }

                // In the first two rounds, the group leaves before it joins again.
                try await cluster.leave(101)
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
            }
            cluster[101].startAll()
            // List the leader last, so that its index is out of range once the list is shorter.
            let leader = cluster[101].leader ?? 0
            let names = (1...3).map { cluster[101].names[(leader + $0) % 3] }

            // The group rejoins with all three servers, and then without the last. All values must stay available.
            for count in [3, 2] {
                try await cluster.leave(101)
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
                if count == 2 { cluster[101].crash(leader) }
                try await cluster.administrator.join([101: Array(names.prefix(count))])
                try await cluster.completeRebalancing()
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
            }
        }
    }

    /// Administrators make requests that change nothing, starting with the first. Groups must handle the resulting
    /// configurations like any others.
    func testRequestsNameWhatIsNotThere() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            // Three requests change nothing, before any group has joined. The first group must still serve all keys.
            try await cluster.leave(102)
            try await cluster.administrator.move(shard: 0, to: 100)
            try await cluster.join([])
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)

            // A redundant join and two impossible moves must not disturb it.
            try await cluster.join(100)
            try await cluster.administrator.move(shard: 1, to: 102)
            try await cluster.administrator.move(shard: -1, to: 100)
            try await cluster.expectAndAppend(&values, by: client)

            // A second group joins amid redundant requests, and must receive its shards.
            try await cluster.join(100, 101)
            try await cluster.leave(102)
            try await cluster.leave([])
            try await cluster.expectAndAppend(&values, by: client)

            // The first group leaves amid redundant requests, and must hand over the rest.
            try await cluster.leave(100, 102)
            try await cluster.administrator.move(shard: 2, to: 101)
            try await cluster.join(101)
            try await cluster.expectAndAppend(&values, by: client)
        }
    }

    /// One server is cut off from its group and the shard master while a shard leaves and returns. Its stale replies
    /// must not lose data or return old values.
    ///
    /// Other groups and clients can still reach the outdated server, even after it restarts and does not know what is
    /// committed. It may refuse a client's key, and MIT's clerk then retries the same server, so the test disconnects a
    /// client that waits for long.
    func testAServerIsBehind() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for (group, other, server) in [(100, 101, 0), (101, 100, 0), (100, 101, 1), (101, 100, 2)] {
                // One server is cut off from its group and the shard master.
                let behind = cluster[group].numbers[server]
                let rest = cluster[group].numbers.filter { $0 != behind } + cluster.master.servers.numbers
                cluster.setLinksBetween([behind], rest, areUp: false)

                // A client that waits for more than 3 s is disconnected from that server.
                var stuck: [Int] = []
                cluster.didWait = { [unowned cluster] client, duration in
                    guard duration > .seconds(3), !stuck.contains(client) else { return }
                    stuck.append(client)
                    cluster.setLinksBetween([behind], [client], areUp: false)
                }
                // Wait until another server leads. A call to a cut-off leader could block until the network heals.
                try await cluster.world.wait(within: .seconds(5)) { ![nil, server].contains(cluster[group].leader) }

                // A shard leaves the group and returns. The values must be right after each move.
                let shard = try await cluster.firstShard(of: group)
                for owner in [other, group] {
                    try await cluster.administrator.move(shard: shard, to: owner)
                    try await cluster.expectAndAppend(&values, by: client)
                }

                // The outdated server restarts. A new client, which may try it first, must get the current values.
                cluster[group].crash(server)
                cluster[group].start(server)
                try await cluster.expect(values, by: cluster.makeClient())

                // The network heals before the next round.
                cluster.didWait = nil
                cluster.setLinksBetween([behind], rest + stuck, areUp: true)
                try await cluster.expect(values, by: client)
            }
        }
    }

    /// A shard has arrived at its new owner, but the old owner does not know yet. The old owner must refuse clients
    /// that have an outdated configuration.
    func testClientsOfAnOldConfiguration() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            let writer = cluster.makeClient()
            var values = try await cluster.fill(by: writer)
            for (oldOwner, newOwner) in [(100, 101), (101, 100)] {
                let shard = try await cluster.firstShard(of: oldOwner)
                guard let key = (0..<10).first(where: { cluster.shard(of: $0) == shard }) else { continue }

                // A reader caches the current configuration.
                let reader = cluster.makeClient()
                try await reader.expect(values[key], at: "\(key)")

                // As soon as the shard arrives, messages from its new owner to the old one are lost.
                cluster.didArrive = { [weak cluster] arrived, group in
                    guard let cluster, arrived == shard, group == newOwner else { return }
                    cluster.setLinks(
                        from: cluster.machines(of: [newOwner]), to: cluster.machines(of: [oldOwner]), areUp: false)
                    // An estimate may come before the hand-over, which then needs these links.
                    guard !cluster.showsShards else { return }
                    cluster.world.after(.seconds(3)) {
                        cluster.setLinks(
                            from: cluster.machines(of: [newOwner]), to: cluster.machines(of: [oldOwner]), areUp: true)
                    }
                }
                defer { cluster.didArrive = nil }

                // The shard moves, and its value changes.
                try await cluster.administrator.move(shard: shard, to: newOwner)
                try await writer.append("\(key)", " since")
                values[key] += " since"

                // The reader asks the old owner first, which still has a copy. It must get the new value.
                try await reader.expect(values[key], at: "\(key)")

                // The network heals before the next round.
                cluster.didArrive = nil
                cluster.setLinks(
                    from: cluster.machines(of: [newOwner]), to: cluster.machines(of: [oldOwner]), areUp: true)
                try await cluster.expect(values, by: writer)
            }
        }
    }

    /// A new client starts thirty configurations later, after a former owner has shut down. It must use the latest
    /// configuration instead of calling that group.
    func testANewClientAsksNobodyWhoHasLeft() {
        shardKV(Lab4.self, isTimed: true, points: 2) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)

            // A shard moves thirty times, and then group 100 leaves.
            let shard = try await cluster.firstShard(of: 101)
            for _ in 0..<15 {
                for group in [100, 101] { try await cluster.administrator.move(shard: shard, to: group) }
            }
            try await cluster.leave(100)
            // Wait for both groups to catch up, allowing 1.5 s for each move.
            try await cluster.world.wait(within: .seconds(50)) {
                [100, 101].allSatisfy { cluster.reached(by: $0) >= cluster.master.latestNumber }
            }
            try await cluster.expect(values, by: client)

            // Group 100 has handed over everything, and is shut down.
            cluster[100].crashAll()
            // A call to a server that is down now takes a long time to fail.
            cluster.world.network.conditions.setLongDelays(true)

            // A clerk that tried each old configuration in turn would exceed the limit on waiting (`unanswered`).
            try await cluster.expect(values, by: cluster.makeClient())
        }
    }

    /// Each server of the shard master in turn is down, and later is reachable but behind. Groups must get the next
    /// configuration from the others.
    func testAMasterIsDown() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for server in 0..<cluster.master.servers.size {
                // While one server of the shard master is down, all shards must move to the other group.
                cluster.master.servers.crash(server)
                try await server % 2 == 0 ? cluster.join(101) : cluster.join(100)
                try await server % 2 == 0 ? cluster.leave(100) : cluster.leave(101)
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
                cluster.master.servers.start(server)
            }

            // Each server in turn is cut off from the other two. The groups must learn the next configuration within 10
            // s.
            try await cluster.join(100)
            for server in 0..<cluster.master.servers.size {
                try await cluster.expect(values, by: client)
                try await cluster.expectConfiguration(despiteStaleMaster: server)
            }
        }
    }
}

extension ShardCluster {
    /// Cuts one server of the shard master off from the other two, which then add a configuration. Groups 100 and 101
    /// must apply it.
    fileprivate func expectConfiguration(despiteStaleMaster server: Int) async throws {
        master.setLinks(of: server, areUp: false)
        defer { master.setLinks(of: server, areUp: true) }
        // Restart the server in case it is the leader. A call to a cut-off leader could block until the network heals.
        master.servers.crash(server)
        master.servers.start(server)
        try await administrator.move(shard: firstShard(of: 101), to: 100)
        let number = master.latestNumber
        let behind = { [100, 101].first { self.reached(by: $0) < number } }
        let limit = Duration.seconds(10)
        world.enforces(limit, .unanswered)
        try await world.wait(within: limit) { behind() == nil }
        guard let group = behind() else { return }
        // The estimate may be wrong, but a client's wait is certain.
        if !showsShards, try await answersForAllShards(within: .seconds(5)) { return }
        throw LabFailure(
            .unanswered, nodes: machines(of: [group]) + [master.servers.numbers[server]],
            message: """
                two servers of the shard master have had configuration \(number) for 10 s, and group \(group) can \
                reach them, but it has not applied that configuration. The third server, \
                \(master.servers.names[server]), is cut off from those two and lacks the configuration, but still \
                answers groups. \(situation)
                """,
            question: """
                Does the group's leader try another server of the shard master when one does not have the next \
                configuration? That server may be behind.
                """)
    }

    /// The failure for a client that got an answer while no group owned any shard.
    fileprivate func unownedShardFailure() -> LabFailure {
        LabFailure(
            .unexpectedAnswer, nodes: machines(of: groupNumbers),
            message: """
                all groups have left and have applied the configuration in which no shard has an owner, but a client's \
                get still returned a value.
                """,
            question: "Does a command check that the group owns the shard, and not only that it holds the data?")
    }
}
