import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

/// Lab 7A: the members of a cluster change while it works.
final class MembershipTests: LabTestCase {
    /// Three servers take the place of three others, after they have had no vote for longer than any election time-out.
    /// On the way two of each must agree to everything.
    func testAllServersAreReplaced() {
        members(MemberServer.self, servers: 6, points: 7) { cluster in
            let (old, new) = (trio(0), trio(1))
            _ = try await cluster.settle()
            try await cluster.sleep(for: .seconds(5))
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))
            for group in [new, old] {
                let leader = try await cluster.leader()
                let absent = Array(group.servers.filter { $0 != leader }.prefix(2))
                for server in absent { cluster.servers.disconnect(server) }
                try await cluster.expectNoWrite(
                    at: leader, because: "\(cluster.servers.names(absent)) are cut off, two of three voters")
                for server in absent { cluster.servers.connect(server) }
                try await cluster.write()
            }
            try await cluster.commit(Membership(voters: new))
            for server in old.servers { cluster.servers.crash(server) }
            try await cluster.write(among: new.servers)
        }
    }

    /// Four groups of three: the first, the first three together, the last two together, the last.
    func testManyGroupsTogether() {
        members(MemberServer.self, servers: 12, points: 5) { cluster in
            let trios = (0..<4).map(trio)
            _ = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: trios[0], learners: trios[1].servers + trios[2].servers))
            try await cluster.commit(Membership(voters: .all(Array(trios[..<3])), learners: trios[3].servers))
            try await cluster.commit(Membership(voters: .all(Array(trios[2...]))))
            try await cluster.commit(Membership(voters: trios[3]))
            for server in 0..<9 { cluster.servers.crash(server) }
            try await cluster.write(among: trios[3].servers)
        }
    }

    /// Old and new voters decide together when two of the new ones crash. The old ones go back to themselves, which
    /// needs nobody else; once in a step, and once as a goal.
    func testTheWayBack() {
        members(MemberServer.self, servers: 6, points: 6) { cluster in
            let (old, new) = (trio(0), trio(1))
            let leader = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))
            for server in new.servers.prefix(2) { cluster.servers.crash(server) }
            cluster.beginReading(at: leader)
            try await cluster.expectNoWrite(
                at: leader, for: .milliseconds(200), because: "two of the new voters are down")
            try await cluster.accept(Membership(voters: old))
            try await cluster.write(at: leader, within: .milliseconds(100))
            // That a get had to wait is no reason why others should.
            try await cluster.read()
            for server in new.servers.prefix(2) { cluster.servers.start(server) }
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))
            for server in new.servers.prefix(2) { cluster.servers.crash(server) }
            try await cluster.change(to: Membership(voters: old), within: .seconds(5))
        }
    }

    /// The new voters are cut off before they have agreed to anything. Until they are there again there is no way back:
    /// nobody knows whether the first change will be committed.
    func testNoWayBackYet() {
        members(MemberServer.self, servers: 6, points: 5) { cluster in
            let (old, new) = (trio(0), trio(1))
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            // By then they know that they are learners.
            try await cluster.sleep(for: .milliseconds(150))
            for server in new.servers { cluster.servers.disconnect(server) }
            // It counts for entries that stand before it, too, if they aren't committed yet.
            _ = cluster.servers.submit("just before", to: leader)
            try await cluster.sleep(for: .milliseconds(7))
            try await cluster.accept(Membership(voters: .all([old, new])))
            try cluster.expect(
                .notYet, to: Membership(voters: old), at: leader, for: "the last membership isn't committed")
            try cluster.expect(
                .notYet, to: Membership(voters: .majority([0, 3])), at: leader,
                for: "the last membership isn't committed, whatever could follow it")
            try await cluster.expectNoWrite(
                at: leader, for: .seconds(2), because: "none of the new voters has agreed to it")
            for server in new.servers { cluster.servers.connect(server) }
            try await cluster.write()
            try await cluster.commit(Membership(voters: old))
            for server in new.servers { cluster.servers.crash(server) }
            try await cluster.write()
        }
    }

    /// Some members may follow others in one step, and some may not, which no leader may take.
    func testWhichStepsAreCoherent() {
        members(MemberServer.self, servers: 9, points: 6) { cluster in
            let (old, new) = (trio(0), trio(1))
            let leader = try await cluster.settle()
            // Nobody need wait for their logs: these can't follow in any case.
            try cluster.expectIncoherent(Membership(voters: new), at: leader)
            // Who has no vote learns, so that nobody lacks anything when it gets one.
            let membership = { (voters: Voters) in
                Membership(voters: voters, learners: (0..<9).filter { !voters.contains($0) })
            }
            try await cluster.commit(membership(old))
            try cluster.expectIncoherent(membership(new), at: leader)
            try cluster.expectIncoherent(membership(.all([new, trio(2)])), at: leader)
            try cluster.expectIncoherent(membership(.majority(Array(0..<5))), at: leader)
            // Only one server is new, and it is a quorum with S0.
            let pairs = Voters.all([.majority([0, 1, 3]), .majority([0, 2, 3])])
            for voters in [.majority([0, 1, 3]), pairs] { try cluster.expectIncoherent(membership(voters), at: leader) }
            // From one majority to another, one server more or less is always coherent, and two if four become six.
            try await cluster.commit(membership(.majority(Array(0..<4))))
            try await cluster.commit(membership(.majority(Array(0..<6))))
            try cluster.expectIncoherent(membership(old), at: leader)
            try await cluster.commit(membership(.majority(Array(0..<4))))
            try await cluster.commit(membership(old))
            try await cluster.commit(membership(.all([old, new])))
            try cluster.expectIncoherent(membership(trio(2)), at: leader)
            try await cluster.commit(membership(new))
        }
    }

    /// One server after the other crashes, and is removed. The last one that is left needs nobody's agreement: to its
    /// own last step, to a get, nor to lead again after a restart.
    func testOneServerIsLeft() {
        members(MemberServer.self, servers: 3, points: 4) { cluster in
            let leader = try await cluster.settle()
            var left = [0, 1, 2]
            for server in 0..<3 where server != leader {
                cluster.servers.crash(server)
                left.removeAll { $0 == server }
                try await cluster.commit(Membership(voters: .majority(left)), within: .seconds(2))
            }
            try await cluster.write(at: leader, within: .milliseconds(100))
            try await cluster.read()
            cluster.servers.restart(leader)
            try await cluster.write()
            for server in 0..<3 where server != leader { cluster.servers.start(server) }
            try await cluster.change(to: Membership(voters: trio(0)))
        }
    }

    /// A get waits for the only other voter, which is down. That voter is removed, and the second time made a learner.
    /// No reply will ever come, and the leader needs none: later gets must not queue behind the first.
    func testTheQuorumShrinksWhileAGetWaits() {
        let both = Voters.majority([0, 1])
        members(MemberServer.self, servers: 2, first: both, points: 3) { cluster in
            for staysLearner in [false, true] {
                let leader = try await cluster.settle()
                let other = 1 - leader
                try await cluster.read()
                cluster.servers.crash(other)
                cluster.beginReading(at: leader)
                try await cluster.sleep(for: .milliseconds(30))
                try await cluster.commit(Membership(voters: .majority([leader]), learners: staysLearner ? [other] : []))
                try await cluster.read()
                cluster.servers.start(other)
                try await cluster.change(to: Membership(voters: both))
            }
        }
    }

    /// Two administrators look at the members at the same time, and each adds a server. The second would remove the
    /// first's. At last one of both servers is removed, and hears nothing any more.
    func testTwoAdministrators() {
        members(MemberServer.self, servers: 5, points: 4) { cluster in
            let leader = try await cluster.settle()
            let seen = cluster.membership(of: leader)?.index ?? 0
            let third = Membership(voters: trio(0), learners: [3])
            let fourth = Membership(voters: trio(0), learners: [4])
            // Whether that is committed yet or not.
            try await cluster.accept(third)
            try cluster.expect(
                .outdated, to: fourth, at: leader, after: seen, for: "another has come since the one that it replaces")
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            try cluster.expect(.notLeader, to: third, at: (leader + 1) % 3, for: "S\(leader) leads")
            try await cluster.commit(third)
            try await cluster.sleep(for: .seconds(3))
            try await cluster.write()
        }
    }
}

/// A majority of three servers: the first three are trio 0, the next trio 1, and so on.
func trio(_ number: Int) -> Voters { .majority(Array(3 * number..<3 * number + 3)) }
