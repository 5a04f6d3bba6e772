import Lab4ShardKVGrading
import Lab4ShardKVSolution
import LabKit

// Configurations that a group may not expect, and a shard master that is not all there.
extension AdverseShardKVTests {
    /// No group can reach the shard master for seconds, while configurations change.
    func testTheMasterIsUnreachable() {
        shardKV(
            Lab4.self, maxRaftState: 1000, points: 4
        ) { cluster in
            try await cluster.join(100, 101)
            try await cluster.appendAllTheTime {
                try await cluster.sleep(for: .milliseconds(500))
                let (masters, servers) = (cluster.master.servers.numbers, cluster.machines(of: cluster.groupNumbers))
                cluster.setLinks(from: masters, to: servers, areUp: false)
                cluster.setLinks(from: servers, to: masters, areUp: false)
                try await cluster.join(102)
                try await cluster.sleep(for: .seconds(2))
                try await cluster.leave(100)
                try await cluster.sleep(for: .seconds(2))
                try await cluster.join(100)
                try await cluster.leave(101)
                cluster.setLinks(from: masters, to: servers, areUp: true)
                cluster.setLinks(from: servers, to: masters, areUp: true)
                try await cluster.sleep(for: .seconds(2))
            }
        }
    }

    /// A group has a shard that another isn't ready for, and then can't reach the shard master for a while. The shard
    /// moves all the same: the two of them need nobody else for it.
    func testAHandOverNeedsNoMaster() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)
            let masters = cluster.master.servers.numbers
            for (giver, taker) in [(100, 101), (101, 100)] {
                let shard = try await cluster.shards(of: giver)[0]
                guard let key = (0..<10).first(where: { cluster.shard(of: $0) == shard }) else { continue }
                cluster.setLinksBetween(cluster.machines(of: [taker]), masters, areUp: false)
                try await cluster.administrator.move(shard: shard, to: taker)
                try await cluster.sleep(for: .milliseconds(700))
                cluster.setLinksBetween(cluster.machines(of: [giver]), masters, areUp: false)
                cluster.setLinksBetween(cluster.machines(of: [taker]), masters, areUp: true)
                let limit = Duration.seconds(5)
                cluster.world.enforces(limit, .unanswered)
                let isServed = try await cluster.world.ends(within: limit) {
                    try await client.expect(values[key], at: "\(key)")
                }
                guard isServed else {
                    throw LabFailure(
                        .unanswered, nodes: cluster.machines(of: [giver, taker]),
                        message: """
                            G\(taker) knows since 5 s that shard \(shard) is its own, and nobody serves it. G\(giver), \
                            which had it, knows that, too, but can't reach the shard master since then.
                            """,
                        question: "What does a group that asks the shard master in vain leave undone meanwhile?")
                }
                cluster.setLinksBetween(cluster.machines(of: [giver]), masters, areUp: true)
                try await cluster.expect(values, by: client)
            }
        }
    }

    /// The last group leaves, and what it had is there when others join, or the same one again, though all servers have
    /// restarted from their snapshots. Until then nobody has the keys, which doesn't make them empty: whoever asks must
    /// wait, also who knows where they were and asks there.
    func testTheLastGroupLeaves() {
        shardKV(Lab4.self, maxRaftState: 100, isTimed: true, points: 3) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for group in [101, 101, 102, 100] {
                for present in try await cluster.administrator.query().groups.keys.sorted() {
                    try await cluster.leave(present)
                }
                // That may make another configuration in which nobody has them.
                try await cluster.leave(102)
                let isNobodys = try await cluster.world.wait(within: .seconds(2)) {
                    cluster.groupNumbers.allSatisfy { cluster.reached(by: $0) == cluster.master.latestNumber }
                }
                let (reader, known, isAnswered) = (cluster.makeClient(), values, Flag())
                async let other: Void = {
                    try await client.expect(known[1], at: "1")
                    isAnswered.isSet = true
                }()
                try await cluster.sleep(for: .milliseconds(100))
                if isNobodys, isAnswered.isSet { throw cluster.answeredForNobody() }
                cluster.restartAll()
                async let answer: Void = reader.expect(known[0], at: "0")
                try await cluster.sleep(for: .milliseconds(100 + cluster.random(below: 500)))
                try await cluster.join(group)
                try await answer
                try await other
                try await cluster.expectAndAppend(&values, by: client)
            }
        }
    }

    /// A group comes back with a server that the configuration did not name before, and at last with fewer.
    func testAGroupComesBackWithAnotherServer() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for (round, hidden) in [0, 1, 2, 0].enumerated() {
                // The server that the configuration doesn't name is down, so that one of the other two leads: the one
                // that ran before, or at last also the one that was hidden, for it has had the time to catch up.
                cluster[101].startAll()
                if round == 3 { try await cluster.sleep(for: .milliseconds(500)) }
                cluster[101].crash(hidden)
                var names = cluster[101].names
                names.remove(at: hidden)
                try await cluster.administrator.join([101: names])
                // A group that joins while it is present may keep its servers: then those must be the ones that run.
                if let kept = cluster.master.configurations.log.latest.groups[101], kept != names {
                    cluster[101].startAll()
                    for (server, name) in cluster[101].names.enumerated() where !kept.contains(name) {
                        cluster[101].crash(server)
                    }
                }
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
                guard round < 2 else { continue }
                try await cluster.leave(101)
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
            }
            cluster[101].startAll()
            // Who leads stands last: in a place where there is no server when it is gone.
            let leader = cluster[101].leader ?? 0
            let names = (1...3).map { cluster[101].names[(leader + $0) % 3] }
            for count in [3, 2] {
                try await cluster.leave(101)
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
                if count == 2 { cluster[101].crash(leader) }
                try await cluster.administrator.join([101: Array(names.prefix(count))])
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
            }
        }
    }

    /// Administrators ask for what changes nothing, from the first request on.
    func testRequestsNameWhatIsNotThere() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.leave(102)
            try await cluster.administrator.move(shard: 0, to: 100)
            try await cluster.join([])
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            try await cluster.join(100)
            try await cluster.administrator.move(shard: 1, to: 102)
            try await cluster.administrator.move(shard: -1, to: 100)
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.join(100, 101)
            try await cluster.leave(102)
            try await cluster.leave([])
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.leave(100, 102)
            try await cluster.administrator.move(shard: 2, to: 101)
            try await cluster.join(101)
            try await cluster.expectAndAppend(&values, by: client)
        }
    }

    /// One server of a group can't hear the others, nor the shard master, while a shard leaves the group and comes
    /// back. Other groups reach it, and what it says of the shard is old. Clients reach it, too, when it has restarted
    /// and doesn't know yet what is committed: it must not answer them from its old state. It may refuse their keys,
    /// and MIT's clerk then asks the same server again, so a client that waits for long is cut off from it.
    func testAServerIsBehind() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for (group, other, server) in [(100, 101, 0), (101, 100, 0), (100, 101, 1), (101, 100, 2)] {
                let behind = cluster[group].numbers[server]
                let rest = cluster[group].numbers.filter { $0 != behind } + cluster.master.servers.numbers
                cluster.setLinksBetween([behind], rest, areUp: false)
                var stuck: [Int] = []
                cluster.didWait = { [unowned cluster] client, duration in
                    guard duration > .seconds(3), !stuck.contains(client) else { return }
                    stuck.append(client)
                    cluster.setLinksBetween([behind], [client], areUp: false)
                }
                // If it led, whoever asks before there is another leader may wait for it as long as it is cut off.
                try await cluster.world.wait(within: .seconds(5)) { ![nil, server].contains(cluster[group].leader) }
                let shard = try await cluster.shards(of: group)[0]
                for owner in [other, group] {
                    try await cluster.administrator.move(shard: shard, to: owner)
                    try await cluster.expectAndAppend(&values, by: client)
                }
                cluster[group].crash(server)
                cluster[group].start(server)
                try await cluster.expect(values, by: cluster.makeClient())
                cluster.didWait = nil
                cluster.setLinksBetween([behind], rest + stuck, areUp: true)
                try await cluster.expect(values, by: client)
            }
        }
    }

    /// A shard has arrived at another group, and who had it doesn't know yet. Clients that know only the configuration
    /// before ask there.
    func testClientsOfAnOldConfiguration() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100, 101)
            let writer = cluster.makeClient()
            var values = try await cluster.fill(by: writer)
            for (giver, taker) in [(100, 101), (101, 100)] {
                let shard = try await cluster.shards(of: giver)[0]
                guard let key = (0..<10).first(where: { cluster.shard(of: $0) == shard }) else { continue }
                let reader = cluster.makeClient()
                try await reader.expect(values[key], at: "\(key)")
                cluster.didArrive = { [weak cluster] arrived, group in
                    guard let cluster, arrived == shard, group == taker else { return }
                    cluster.setLinks(
                        from: cluster.machines(of: [taker]), to: cluster.machines(of: [giver]), areUp: false)
                }
                defer { cluster.didArrive = nil }
                try await cluster.administrator.move(shard: shard, to: taker)
                try await writer.append("\(key)", " since")
                values[key] += " since"
                try await reader.expect(values[key], at: "\(key)")
                cluster.didArrive = nil
                cluster.setLinks(from: cluster.machines(of: [taker]), to: cluster.machines(of: [giver]), areUp: true)
                try await cluster.expect(values, by: writer)
            }
        }
    }

    /// A client comes when a group that had shards through many configurations has left and was shut down. What was
    /// once is nothing to it: only the latest configuration says whom to ask.
    func testANewClientAsksNobodyWhoHasLeft() {
        shardKV(Lab4.self, isTimed: true, points: 2) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)
            let shard = try await cluster.shards(of: 101)[0]
            for _ in 0..<15 {
                for group in [100, 101] { try await cluster.administrator.move(shard: shard, to: group) }
            }
            try await cluster.leave(100)
            // Each move may take 1.5 s.
            try await cluster.world.wait(within: .seconds(50)) {
                [100, 101].allSatisfy { cluster.reached(by: $0) >= cluster.master.latestNumber }
            }
            try await cluster.expect(values, by: client)
            cluster[100].crashAll()
            // Whoever asks a server that is down learns that late.
            cluster.world.network.conditions.setLongDelays(true)
            try await cluster.expect(values, by: cluster.makeClient())
        }
    }

    /// One server of the shard master is down, and groups get their configurations from the others. The same when it
    /// answers them, and is behind.
    func testAMasterIsDown() {
        shardKV(Lab4.self, isTimed: true, points: 3) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            for server in 0..<cluster.master.servers.size {
                cluster.master.servers.crash(server)
                try await server % 2 == 0 ? cluster.join(101) : cluster.join(100)
                try await server % 2 == 0 ? cluster.leave(100) : cluster.leave(101)
                try await cluster.settle()
                try await cluster.expectAndAppend(&values, by: client)
                cluster.master.servers.start(server)
            }
            try await cluster.join(100)
            for server in 0..<cluster.master.servers.size {
                try await cluster.expect(values, by: client)
                try await cluster.expectConfiguration(pastMaster: server)
            }
        }
    }
}

extension ShardCluster {
    /// A server of the shard master can talk to everybody but the other two, which add a configuration. Groups 100 and
    /// 101 must come to it.
    fileprivate func expectConfiguration(pastMaster server: Int) async throws {
        master.setLinks(of: server, areUp: false)
        defer { master.setLinks(of: server, areUp: true) }
        // If it led, whoever asks before there is another leader might wait for it as long as it is cut off.
        master.servers.crash(server)
        master.servers.start(server)
        try await administrator.move(shard: shards(of: 101)[0], to: 100)
        let number = master.latestNumber
        let behind = { [100, 101].first { self.reached(by: $0) < number } }
        let limit = Duration.seconds(10)
        world.enforces(limit, .unanswered)
        try await world.wait(within: limit) { behind() == nil }
        guard let group = behind() else { return }
        throw LabFailure(
            .unanswered, nodes: machines(of: [group]) + [master.servers.numbers[server]],
            message: """
                two servers of the shard master have had configuration \(number) for 10 s, and group \(group) can \
                reach them, but has not taken it. The third, \(master.servers.names[server]), is cut off from the two \
                and doesn't have it; it still answers groups. \(situation)
                """,
            question: """
                A server of the master that hasn't the next configuration may be behind: whom does the group's leader \
                ask the next time?
                """)
    }

    /// A client had an answer when no group had any shard.
    fileprivate func answeredForNobody() -> LabFailure {
        LabFailure(
            .unexpectedAnswer, nodes: machines(of: groupNumbers),
            message: """
                all groups have left, and are in the configuration in which all shards are nobody's. Yet a client that \
                asked the group that had them had an answer.
                """,
            question: """
                A group that keeps a shard for nobody doesn't serve it: does a command ask whether the shard is here, \
                or also whose it is?
                """)
    }
}
