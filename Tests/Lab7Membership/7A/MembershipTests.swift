import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

/// Lab 7A: changing the membership of a running cluster.
final class MembershipTests: LabTestCase {
    /// Replaces three servers with three others. In the joint configuration, every commit must need two servers of each
    /// group.
    ///
    /// The new servers first wait without a vote for longer than any election timeout.
    func testAllServersAreReplaced() {
        members(MemberServer.self, servers: 6, points: 7) { cluster in
            // The new servers are not members yet, and must start no election.
            let old = trio(0)
            let new = trio(1)
            _ = try await cluster.settle()
            try await cluster.sleep(for: .seconds(5))

            // While a client writes, they become learners and then voters in a joint configuration.
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))

            // Each group in turn loses two servers. The leader must commit nothing until they return.
            for group in [new, old] {
                let leader = try await cluster.leader()
                let absent = Array(group.servers.filter { $0 != leader }.prefix(2))
                for server in absent { cluster.servers.disconnect(server) }
                try await cluster.expectNoWrite(
                    at: leader,
                    because: """
                        \(cluster.servers.names(absent)), two of the three voters of one group, are disconnected
                        """)
                for server in absent { cluster.servers.connect(server) }
                try await cluster.write()
            }

            // The change is completed, and the new servers must commit without the old ones.
            try await cluster.commit(Membership(voters: new))
            for server in old.servers { cluster.servers.crash(server) }
            try await cluster.write(among: new.servers)
        }
    }

    /// Moves from one group of three voters to three joint groups, then two, then one. Each membership must be
    /// committed.
    func testManyGroupsTogether() {
        members(MemberServer.self, servers: 12, points: 5) { cluster in
            // While a client writes, six learners become two more groups of voters.
            let trios = (0..<4).map(trio)
            _ = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: trios[0], learners: trios[1].servers + trios[2].servers))
            try await cluster.commit(Membership(voters: .all(Array(trios[..<3])), learners: trios[3].servers))

            // The first two groups leave as a fourth joins, and then the third leaves too.
            try await cluster.commit(Membership(voters: .all(Array(trios[2...]))))
            try await cluster.commit(Membership(voters: trios[3]))

            // The last group must commit on its own.
            for server in 0..<9 { cluster.servers.crash(server) }
            try await cluster.write(among: trios[3].servers)
        }
    }

    /// Crashes two new voters in a committed joint configuration. The leader must be able to return to the old voters
    /// without them.
    ///
    /// The test does this once with `propose` and once with `change(to:)`.
    func testTheWayBack() {
        members(MemberServer.self, servers: 6, points: 6) { cluster in
            // A joint configuration is committed while a client writes.
            let old = trio(0)
            let new = trio(1)
            let leader = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))

            // Two of the new voters crash, which blocks reads and writes.
            for server in new.servers.prefix(2) { cluster.servers.crash(server) }
            cluster.beginReading(at: leader)
            try await cluster.expectNoWrite(
                at: leader, for: .milliseconds(200), because: "two of the new voters are down")

            // The old membership takes effect as soon as it is appended, so the leader must commit again at once.
            try await cluster.accept(Membership(voters: old))
            try await cluster.write(at: leader, within: .milliseconds(100))

            // The earlier get had to wait, but that must not block this one.
            try await cluster.read()

            // The test repeats this, and `change(to:)` must find the same way back.
            for server in new.servers.prefix(2) { cluster.servers.start(server) }
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))
            for server in new.servers.prefix(2) { cluster.servers.crash(server) }
            try await cluster.change(to: Membership(voters: old), within: .seconds(5))
        }
    }

    /// Disconnects the new voters before the joint configuration is committed. The leader must commit nothing and
    /// refuse further changes until they return.
    func testNoWayBackYet() {
        members(MemberServer.self, servers: 6, points: 3) { cluster in
            let old = trio(0)
            let new = trio(1)
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))

            // Wait until the new servers know that they are learners.
            try await cluster.sleep(for: .milliseconds(150))
            for server in new.servers { cluster.servers.disconnect(server) }

            // The new membership also applies to earlier entries that are not committed yet.
            _ = cluster.servers.submit("just before", to: leader)
            try await cluster.sleep(for: .milliseconds(7))
            try await cluster.accept(Membership(voters: .all([old, new])))

            // The joint configuration cannot be committed. The leader must refuse further changes, and commit no write.
            try cluster.expect(
                .notYet, to: Membership(voters: old), at: leader, for: "the last membership is not committed")
            try cluster.expect(
                .notYet, to: Membership(voters: .majority([0, 3])), at: leader,
                for: "the last membership is not committed, and that check comes before coherence")
            try await cluster.expectNoWrite(
                at: leader, for: .seconds(2), because: "none of the new voters has the entry")

            // The new voters return. Once the joint configuration is committed, the way back is open.
            for server in new.servers { cluster.servers.connect(server) }
            try await cluster.write()
            try await cluster.commit(Membership(voters: old))
            for server in new.servers { cluster.servers.crash(server) }
            try await cluster.write()
        }
    }

    /// Proposes a series of memberships. The leader must accept exactly those that are coherent with the previous one.
    func testWhichStepsAreCoherent() {
        members(MemberServer.self, servers: 9, points: 6) { cluster in
            let old = trio(0)
            let new = trio(1)
            let leader = try await cluster.settle()

            // Coherence is checked before lag, so the logs of these servers do not matter.
            try cluster.expectIncoherent(Membership(voters: new), at: leader)

            // Every non-voter is a learner, so no server lags when it gets a vote.
            let membership = { (voters: Voters) in
                Membership(voters: voters, learners: (0..<9).filter { !voters.contains($0) })
            }
            try await cluster.commit(membership(old))
            try cluster.expectIncoherent(membership(new), at: leader)
            try cluster.expectIncoherent(membership(.all([new, trio(2)])), at: leader)
            try cluster.expectIncoherent(membership(.majority(Array(0..<5))), at: leader)

            // Even one new server can be incoherent: the new quorum {S0, S3} is disjoint from the old quorum {S1, S2}.
            let pairs = Voters.all([.majority([0, 1, 3]), .majority([0, 2, 3])])
            for voters in [.majority([0, 1, 3]), pairs] { try cluster.expectIncoherent(membership(voters), at: leader) }

            // Between majorities, adding or removing one server is always coherent. So is growing from four to six.
            try await cluster.commit(membership(.majority(Array(0..<4))))
            try await cluster.commit(membership(.majority(Array(0..<6))))
            try cluster.expectIncoherent(membership(old), at: leader)
            try await cluster.commit(membership(.majority(Array(0..<4))))
            try await cluster.commit(membership(old))

            // A joint configuration can be left for one of its own groups, but not for a third.
            try await cluster.commit(membership(.all([old, new])))
            try cluster.expectIncoherent(membership(trio(2)), at: leader)
            try await cluster.commit(membership(new))
        }
    }

    /// Crashes and removes servers until one is left. It must commit, answer gets and win an election after a restart
    /// on its own.
    func testOneServerIsLeft() {
        members(MemberServer.self, servers: 3, points: 3) { cluster in
            // Both followers crash in turn, and each is removed.
            let leader = try await cluster.settle()
            var left = [0, 1, 2]
            for server in 0..<3 where server != leader {
                cluster.servers.crash(server)
                left.removeAll { $0 == server }
                try await cluster.commit(Membership(voters: .majority(left)), within: .seconds(2))
            }

            // The leader is now a quorum by itself, so it must commit and answer without any reply.
            try await cluster.write(at: leader, within: .milliseconds(100))
            try await cluster.read()

            // After a restart, it must elect itself.
            cluster.servers.restart(leader)
            try await cluster.write()

            // The cluster must be able to grow back to three servers.
            for server in 0..<3 where server != leader { cluster.servers.start(server) }
            try await cluster.change(to: Membership(voters: trio(0)))
        }
    }

    /// A get waits for the only other voter, which is down and then loses its vote. Later gets must still be answered.
    ///
    /// That voter is removed in the first round and becomes a learner in the second. No reply will ever arrive, and the
    /// leader needs none, so later gets must not queue behind the first.
    func testTheQuorumShrinksWhileAGetWaits() {
        let both = Voters.majority([0, 1])
        members(MemberServer.self, servers: 2, first: both, points: 3) { cluster in
            for staysLearner in [false, true] {
                // The other voter crashes, so a get cannot be confirmed.
                let leader = try await cluster.settle()
                let other = 1 - leader
                try await cluster.read()
                cluster.servers.crash(other)
                cluster.beginReading(at: leader)
                try await cluster.sleep(for: .milliseconds(30))

                // The leader becomes the only voter, and must answer a new get on its own.
                try await cluster.commit(Membership(voters: .majority([leader]), learners: staysLearner ? [other] : []))
                try await cluster.read()

                // The other server becomes a voter again for the next round.
                cluster.servers.start(other)
                try await cluster.change(to: Membership(voters: both))
            }
        }
    }

    /// Two administrators each add a server to the same membership. The leader must refuse the second proposal as
    /// outdated.
    ///
    /// Accepting the second proposal would undo the first. Finally one learner is removed, and the leader must stop
    /// sending to it.
    func testTwoAdministrators() {
        members(MemberServer.self, servers: 5, points: 4) { cluster in
            // Both administrators start from the same membership.
            let leader = try await cluster.settle()
            let seen = cluster.membership(of: leader)?.index ?? 0
            let third = Membership(voters: trio(0), learners: [3])
            let fourth = Membership(voters: trio(0), learners: [4])

            // The second proposal is outdated as soon as the first is appended, even before it is committed.
            try await cluster.accept(third)
            try cluster.expect(
                .outdated, to: fourth, at: leader, after: seen,
                for: "another membership has replaced the one that the proposal names")

            // A proposal that builds on the first must succeed, but only at the leader.
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            try cluster.expect(.notLeader, to: third, at: (leader + 1) % 3, for: "S\(leader) is the leader")

            // S4 is removed again, and the leader has three seconds to stop sending to it.
            try await cluster.commit(third)
            try await cluster.sleep(for: .seconds(3))
            try await cluster.write()
        }
    }
}

/// A majority of three consecutive servers. Trio 0 is S0 to S2, trio 1 is S3 to S5, and so on.
func trio(_ number: Int) -> Voters { .majority(Array(3 * number..<3 * number + 3)) }
