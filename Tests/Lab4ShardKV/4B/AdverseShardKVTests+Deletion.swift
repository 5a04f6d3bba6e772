import Lab4ShardKVGrading
import Lab4ShardKVSolution
import Lab4ShardMasterSolution

// A group deletes the shards that it has handed over, and no others.
extension AdverseShardKVTests {
    /// A group receives one shard while it holds two others for a group that is down. It must keep those two.
    func testAnArrivalDeletesNothingElse() {
        shardKV(Lab4.self, isTimed: true, points: 2) { cluster in
            // Group 101 owns shards 4 and 6, and group 100 owns shard 5.
            try await cluster.join(100, 101, 102)
            for (shard, group) in [(4, 101), (5, 100), (6, 101)] {
                try await cluster.administrator.move(shard: shard, to: group)
            }
            try await cluster.settle()
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)

            // Group 101 must give both of its shards to a group that is down, and then receives shard 5.
            cluster[102].crashAll()
            for (shard, group) in [(4, 102), (6, 102), (5, 101)] {
                try await cluster.administrator.move(shard: shard, to: group)
            }
            try await cluster.sleep(for: .milliseconds(1500))

            // That group restarts. It must get the two shards, with their values.
            cluster[102].startAll()
            try await cluster.expect(values, by: client)
        }
    }

    /// The allowed total on all disks for ten values of 3,000 bytes, computed as in challenge 1. At least two servers
    /// store every value, at five bits for each character. At most, three servers each store all values in a snapshot,
    /// two more in the log or in transit, and some overhead.
    private static let oneCopy = 2 * 10 * 3000 * 5 / 8...3 * (10 * 3000 + 2 * 3000 + 6000)

    /// A group that has left must delete its shards, even if all servers restart before it learns that the shards have
    /// arrived.
    func testWhoHasLeftDeletesAll() {
        shardKV(Lab4.self, maxRaftState: 1, isTimed: true, points: 3) { cluster in
            // One group stores ten values of 3,000 bytes.
            try await cluster.join(100)
            let client = cluster.makeClient()
            let values = try await cluster.fill(10, by: client, length: 3000)
            defer { cluster.didArrive = nil }
            for (oldOwner, newOwner) in [(100, 101), (101, 102)] {
                let oldServers = cluster.machines(of: [oldOwner])
                let newServers = cluster.machines(of: [newOwner])
                let messages = cluster.world.messages
                let isInterrupted = oldOwner == 101

                // In the second round, the new owner's requests to the old one are lost once a shard has arrived.
                cluster.didArrive = { _, group in
                    if isInterrupted, group == newOwner {
                        messages.drop(.requests(from: Set(newServers), to: Set(oldServers)))
                    }
                }

                // One group replaces the other. In the second round, all servers then restart.
                try await cluster.join(newOwner)
                try await cluster.leave(oldOwner)
                try await cluster.sleep(for: .seconds(1))
                cluster.didArrive = nil
                if isInterrupted { cluster.restartAll() }
                messages.endAll()

                // The values must be intact, and three seconds later only one group may still store them.
                try await cluster.expect(values, by: client)
                try await cluster.shortenLastAnswers(to: client)
                try await cluster.sleep(for: .seconds(3))
                try cluster.expectTotalSize(
                    within: Self.oneCopy,
                    question: """
                        Group \(oldOwner) has left, so the latest configuration does not list its servers. Does it \
                        still learn that its shards have arrived? Are pending acknowledgements part of the snapshot?
                        """)
            }
        }
    }

    /// Acknowledgements of hand-overs are lost while the shards move on. The old owner must still delete its copies.
    ///
    /// In the second round, the receiver passes the shards on and gets them back from another group. Finally, a leader
    /// loses its log entry for the deletion and is elected again.
    func testDeletionAfterLostAnswers() {
        shardKV(Lab4.self, maxRaftState: 1, isTimed: true, points: 2) { cluster in
            // One group stores ten values of 3,000 bytes.
            try await cluster.join(100)
            let client = cluster.makeClient()
            let values = try await cluster.fill(10, by: client, length: 3000)
            defer { cluster.didArrive = nil }
            for comeBack in [false, true] {
                // After the first shard arrives, no request or reply from group 101 reaches group 100.
                cluster.didArrive = { [weak cluster] _, group in
                    guard let cluster, group == 101 else { return }
                    cluster.setLinks(from: cluster.machines(of: [101]), to: cluster.machines(of: [100]), areUp: false)
                }
                try await cluster.join(101)
                try await cluster.sleep(for: .milliseconds(500))
                cluster.didArrive = nil

                // The shards move on to group 102, and in the second round back to group 101.
                let given = try await cluster.shards(of: 101)
                for _ in 0..<2 { try await cluster.administrator.move(shard: 0, to: 100) }
                try await cluster.join(102)
                for owner in comeBack ? [102, 101] : [102] {
                    for shard in given { try await cluster.administrator.move(shard: shard, to: owner) }
                }
                try await comeBack ? cluster.settle() : cluster.sleep(for: .milliseconds(500))

                // The network heals. Two seconds later, only one group may still store each value.
                cluster.setLinks(from: cluster.machines(of: [101]), to: cluster.machines(of: [100]), areUp: true)
                try await cluster.expect(values, by: client)
                try await cluster.shortenLastAnswers(to: client)
                try await cluster.sleep(for: .seconds(2))
                try cluster.expectTotalSize(within: Self.oneCopy)

                // The shards return to group 100.
                try await cluster.leave(101, 102)
                try await cluster.settle()
            }
            try await cluster.expect(values, by: client)

            // The same must hold after a leader has lost its entries for the deletion.
            try await cluster.loseDeletionEntries()
            try await cluster.expect(values, by: client)
            try await cluster.shortenLastAnswers(to: client)
            try await cluster.sleep(for: .seconds(3))
            try cluster.expectTotalSize(
                within: Self.oneCopy,
                question: "Does either group treat a deletion as done before it has been executed?")
        }
    }
}

extension ShardCluster {
    /// Group 100 hands over shards to the other two groups. Its leader is cut off from its followers when the
    /// acknowledgements arrive, so its entries for the deletion are lost. The leaders in between cannot reach the other
    /// groups, and the network heals when the first leader is elected again.
    fileprivate func loseDeletionEntries() async throws {
        let reelection = world.mark("a leader that was cut off during a hand-over is elected again")
        guard let leader = self[100].leader else { return }
        let oldServers = machines(of: [100])
        let newServers = machines(of: [101, 102])
        didArrive = { [unowned self] _, group in
            guard group != 100 else { return }
            setLinksInGroup(100, of: leader, areUp: false)
            setLinksBetween(oldServers.filter { $0 != oldServers[leader] }, newServers, areUp: false)
        }
        try await join(101, 102)
        try await sleep(for: .seconds(2))
        didArrive = nil
        setLinksBetween(oldServers, newServers, areUp: false)
        setLinksInGroup(100, of: leader, areUp: true)
        for _ in 0..<12 {
            try await sleep(for: .seconds(1))
            guard let newest = self[100].leader else { continue }
            reelection.reach(if: newest == leader)
            if newest == leader { break }
            self[100].crash(newest)
            self[100].start(newest)
        }
        setLinksBetween(oldServers, newServers, areUp: true)
    }
}
