import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

/// Lab 7B: quorums of quorums. Nine servers in three data centres need two of three in two of these.
final class HierarchyTests: LabTestCase {
    /// The 252 ways to lose four or five of nine servers: the cluster goes on with those that are left if they hold a
    /// quorum, and not with others. Each seed tries a third of them, and three seeds in a row all.
    func testEveryWayToLoseServers() {
        members(MemberServer.self, servers: 9, first: nested, points: 8) { cluster in
            _ = try await cluster.settle()
            // In a Gray code two neighbours differ in one bit, so that few servers crash or start from one set to the
            // next.
            let sets = (0..<512).map { place in (0..<9).filter { (place ^ place >> 1) >> $0 & 1 == 1 } }
                .filter { $0.count == 4 || $0.count == 5 }
            for (number, live) in sets.enumerated() where number % 3 == Int(cluster.world.seed % 3) {
                for server in 0..<9 where !live.contains(server) { cluster.servers.crash(server) }
                for server in live { cluster.servers.start(server) }
                let full = (0..<3).count { centre in live.count { $0 / 3 == centre } >= 2 }
                if full >= 2 {
                    try await cluster.write(among: live)
                } else if let leader = cluster.leaders.first {
                    try await cluster.expectNoWrite(
                        at: leader, for: .milliseconds(20),
                        because: "only \(cluster.servers.names(live)) run, and it takes \(nested.words)")
                }
            }
        }
    }

    /// A whole data centre is lost, and a server in each other: of nine, four are left, and that is enough.
    func testADataCentreIsLost() {
        members(MemberServer.self, servers: 9, first: nested, points: 5) { cluster in
            _ = try await cluster.settle()
            for lost in 0..<3 {
                let absent = (0..<9).filter { $0 / 3 == lost || $0 % 3 == 0 }
                for server in absent { cluster.servers.crash(server) }
                try await cluster.write()
                for server in absent { cluster.servers.start(server) }
                try await cluster.write()
            }
        }
    }

    /// Two servers in each of two data centres are lost: of nine, five are left, a majority, and that isn't enough.
    func testFourServersAreLost() {
        members(MemberServer.self, servers: 9, first: nested, points: 5) { cluster in
            let leader = try await cluster.settle()
            let absent = (0..<9).filter { $0 / 3 != leader / 3 && $0 % 3 < 2 }
            for server in absent { cluster.servers.crash(server) }
            try await cluster.expectNoWrite(
                at: leader, for: .seconds(2),
                because: "\(cluster.servers.names(absent)) are down, and it takes \(nested.words)")
            cluster.servers.start(absent[0])
            try await cluster.write()
        }
    }

    /// Of two data centres, more than half is both.
    func testOneOfTwoDataCentres() {
        let both = Voters.most([trio(0), trio(1)])
        members(MemberServer.self, servers: 6, first: both, points: 4) { cluster in
            let leader = try await cluster.settle()
            let absent = (leader < 3 ? trio(1) : trio(0)).servers
            for server in absent { cluster.servers.crash(server) }
            try await cluster.expectNoWrite(
                at: leader, for: .seconds(2),
                because: "\(cluster.servers.names(absent)) are down, and it takes \(both.words)")
            for server in absent.prefix(2) { cluster.servers.start(server) }
            try await cluster.write()
        }
    }

    /// One of three groups is a group of groups itself. Two of its own three have theirs, and so it counts, though most
    /// of its servers are down. Then it consists of two groups that must agree, and doesn't count without one of them,
    /// though most of its servers run.
    func testGroupsOfGroups() {
        let large = Voters.most([trio(0), .majority([3]), .majority([4])])
        let voters = Voters.most([large, .majority([5]), .majority([6])])
        members(MemberServer.self, servers: 7, first: voters, points: 3) { cluster in
            _ = try await cluster.settle()
            for server in [0, 1, 2, 5] { cluster.servers.crash(server) }
            try await cluster.write()
            for server in [0, 1, 2, 5] { cluster.servers.start(server) }
            let joint = Voters.most([.all([trio(0), .majority([3])]), .majority([5]), .majority([6])])
            try await cluster.commit(Membership(voters: joint))
            cluster.servers.crash(3)
            try await cluster.write()
            let leader = try await cluster.leader()
            cluster.servers.crash(leader == 5 ? 6 : 5)
            try await cluster.expectNoWrite(
                at: leader, because: "S3 and one more are down, and it takes \(joint.words)")
        }
    }

    /// A leader is cut off with its own data centre, and one server of each other: five of nine. But the other four are
    /// a quorum, elect another, and write. Who reads at the first leader must not be answered.
    func testAReadInAHierarchy() {
        members(MemberServer.self, servers: 9, first: nested, points: 3) { cluster in
            let leader = try await cluster.settle()
            let own = (0..<9).filter { $0 / 3 == leader / 3 || $0 % 3 == 0 }
            let others = (0..<9).filter { !own.contains($0) }
            cluster.servers.partition([own, others])
            try await cluster.write(among: others)
            try await cluster.expectNoRead(
                at: leader, because: "\(cluster.servers.names(others)) are a quorum, and have elected another")
            cluster.servers.heal()
            try await cluster.read()
        }
    }

    /// From one server in each data centre to all nine, in a hierarchy and by majority. The short ways aren't coherent.
    func testTheWayToAHierarchy() {
        let single = Voters.majority([0, 3, 6])
        members(MemberServer.self, servers: 9, first: single, points: 6) { cluster in
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: single, learners: [1, 2, 4, 5, 7, 8]))
            try cluster.expectIncoherent(Membership(voters: nested), at: leader)
            // One voter more is too much if the shape changes: S0 and S1 need neither S3 nor S6.
            let four = Voters.most([.majority([0]), .majority([1]), .majority([3, 6])])
            try cluster.expectIncoherent(Membership(voters: four), at: leader)
            let joint = Membership(voters: .all([single, nested]))
            cluster.servers.crash(8)
            try await cluster.write(many: 150)
            for server in [1, 2, 4, 5, 7] {
                try await cluster.expectAllApplied(on: server, after: "it became a learner")
            }
            // By then the leader has heard of it.
            try await cluster.sleep(for: .milliseconds(150))
            try cluster.expect(
                .lagging(8), to: joint, at: leader, for: "S8 has been down for 150 entries, and would get a vote")
            cluster.servers.start(8)
            try await cluster.commit(joint)
            try await cluster.commit(Membership(voters: nested))
            try cluster.expectIncoherent(Membership(voters: flat), at: try await cluster.leader())
            // Nor does one voter less help: S0, S1, S6 and S8 leave five of eight.
            try cluster.expectIncoherent(Membership(voters: .majority(Array(0..<8))), at: try await cluster.leader())
            // The other two data centres are a quorum without this one.
            try cluster.expectIncoherent(Membership(voters: trio(0)), at: try await cluster.leader())
            // They are one without these groups, too: three of five need S0, S1 and S3, and no more.
            let more = Voters.most([trio(0), trio(1), trio(2), .majority([0]), .majority([3])])
            try cluster.expectIncoherent(Membership(voters: more), at: try await cluster.leader())
            try await cluster.change(to: Membership(voters: flat))
            try cluster.expectIncoherent(Membership(voters: nested), at: try await cluster.leader())
            try await cluster.change(to: Membership(voters: nested))
            for server in [0, 1, 2, 3, 6] { cluster.servers.crash(server) }
            try await cluster.write()
        }
    }

    /// Members change from one hierarchy to another, while servers crash and are parted.
    func testHierarchiesInChaos() {
        members(MemberServer.self, servers: 9, first: nested, hasWeather: true, points: 6) { cluster in
            try await cluster.changeAtRandom(
                among: [
                    nested, flat, .most([.majority([0, 1, 2]), .majority([3, 4]), .majority([5])]),
                    .all([.majority([0, 1, 2]), .most([.majority([3, 4, 5]), .majority([6]), .majority([7, 8])])]),
                ], for: .seconds(3))
        }
    }
}

private let nested = Voters.most([.majority([0, 1, 2]), .majority([3, 4, 5]), .majority([6, 7, 8])])
private let flat = Voters.majority(Array(0..<9))

/// A majority of three servers: the first three are trio 0, the next trio 1.
private func trio(_ number: Int) -> Voters { .majority(Array(3 * number..<3 * number + 3)) }
