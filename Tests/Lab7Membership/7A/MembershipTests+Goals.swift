import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// The way to any members, step by step.
extension MembershipTests {
    /// From three servers to nine, of which one learns already, to six others, to three of them, and back to the first,
    /// with three learners.
    func testTheWayToAnyMembers() {
        members(MemberServer.self, servers: 12, points: 6) { cluster in
            let trios = (0..<4).map(trio)
            _ = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: trios[0], learners: [3]))
            try await cluster.change(to: Membership(voters: .all(Array(trios[..<3]))))
            try await cluster.expectNoChange()
            try await cluster.change(to: Membership(voters: .all(Array(trios[2...]))))
            try await cluster.change(to: Membership(voters: trios[3]))
            try await cluster.change(to: Membership(voters: trios[0], learners: trios[1].servers))
            for server in 3..<12 { cluster.servers.crash(server) }
            try await cluster.write(among: trios[0].servers)
        }
    }

    /// The leader crashes on the way: after the first step, the second, the third. S6 learns before and after it, and
    /// so it gets the log meanwhile, too, whoever leads.
    func testTheLeaderCrashesOnTheWay() {
        members(MemberServer.self, servers: 7, points: 5) { cluster in
            _ = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: trio(0), learners: [6]))
            for steps in 1...3 {
                let goal = Membership(voters: trio(steps % 2), learners: [6])
                let leader = try await cluster.leader()
                cluster.change(to: goal, at: leader)
                var (seen, last) = (0, cluster.membership(of: leader)?.index)
                try await cluster.world.wait(within: .seconds(2), lookingEvery: .microseconds(500)) {
                    let index = cluster.membership(of: leader)?.index
                    if index != last { (seen, last) = (seen + 1, index) }
                    return seen == steps
                }
                cluster.servers.crash(leader)
                try await cluster.expectLearning(6, after: leader, onTheWayTo: goal)
                try await cluster.change(to: goal)
                cluster.servers.start(leader)
            }
        }
    }

    /// The new servers are down for over a minute, so that the way can't go on. When they are there, it does,
    /// though nobody asks again. There is one old server, since so long a time of more would take long.
    func testTheWayWaits() {
        members(MemberServer.self, servers: 4, first: .majority([0]), points: 4) { cluster in
            let goal = Membership(voters: .majority([1, 2, 3]))
            let leader = try await cluster.settleWithout(goal.voters.servers)
            cluster.change(to: goal, at: leader)
            try await cluster.sleep(for: .seconds(65))
            for server in goal.voters.servers { cluster.servers.start(server) }
            try await cluster.change(to: goal, alreadyAsked: leader)
        }
    }

    /// A leader is deposed on the way to new members, and its successor is asked for others. Then it leads again, and
    /// goes nowhere until it is asked again.
    func testALeaderIsAskedAgain() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            let goal = Membership(voters: trio(1))
            let leader = try await cluster.settleWithout(trio(1).servers)
            let others = (0..<3).filter { $0 != leader }
            cluster.change(to: goal, at: leader)
            try await cluster.sleep(for: .milliseconds(100))
            cluster.servers.disconnect(leader)
            try await cluster.write(among: others)
            let newer = Membership(voters: trio(0))
            try await cluster.change(to: newer)
            cluster.servers.connect(leader)
            try await cluster.expectAllApplied(on: leader, after: "it could hear the others again")
            let unheard = try await cluster.elect(leader)
            // What it had committed when it led before doesn't count: this is too soon.
            _ = cluster.propose(Membership(voters: trio(0), learners: [3]), at: leader)
            unheard.end()
            try await cluster.expectKept(newer, by: leader, onceAskedFor: goal)
            for server in trio(1).servers { cluster.servers.start(server) }
            try await cluster.change(to: goal)
        }
    }

    /// A leader is cut off, and asked for other members: its first step gets to nobody. Its successor is asked for
    /// others. Then it leads again, its log grows longer than it was with that step, and the members stay. They stay as
    /// well if a follower is asked, and leads one day.
    func testTheFirstStepIsLost() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            let goal = Membership(voters: trio(1))
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            cluster.servers.disconnect(leader)
            for number in 0..<100 { _ = cluster.servers.submit("in vain \(number)", to: leader) }
            cluster.change(to: goal, at: leader)
            try await cluster.write(among: others)
            let newer = Membership(voters: trio(0), learners: [3])
            try await cluster.change(to: newer)
            cluster.servers.connect(leader)
            try await cluster.expectAllApplied(on: leader, after: "it could hear the others again")
            try await cluster.elect(leader).end()
            try await cluster.write(many: 150)
            try await cluster.expectKept(newer, by: leader, onceAskedFor: goal)
            cluster.change(to: goal, at: others[0])
            try await cluster.elect(others[0]).end()
            try await cluster.expectKept(
                newer, by: others[0], onceAskedFor: goal, because: "It didn't lead then, and so had nothing to do")
        }
    }

    /// Two ask for different members, one right after the other. The cluster gets those of the second, and keeps them.
    /// The next time it has these already, and must not leave them for those of the first. At last two servers of the
    /// first are down: the second need not wait for them.
    func testTwoGoals() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            _ = try await cluster.settle()
            let goals = [Membership(voters: trio(1)), Membership(voters: .majority([0, 1, 3]))]
            for _ in 0..<2 {
                let leader = try await cluster.leader()
                for goal in goals { cluster.change(to: goal, at: leader) }
                try await cluster.change(to: goals[1], within: .seconds(5), alreadyAsked: leader)
                try await cluster.sleep(for: .seconds(1))
                try cluster.expectLast(of: goals, askedOf: leader)
            }
            for server in [4, 5] { cluster.servers.crash(server) }
            // Without so many entries they get no vote.
            try await cluster.write(many: 150)
            let leader = try await cluster.leader()
            cluster.change(to: goals[0], at: leader)
            try await cluster.sleep(for: .milliseconds(200))
            try await cluster.change(to: Membership(voters: trio(0)), within: .seconds(5))
        }
    }

    /// Members change all the time, while servers crash and are parted, in all weathers.
    func testChangesInChaos() {
        members(MemberServer.self, servers: 6, hasWeather: true, points: 8) { cluster in
            try await cluster.changeAtRandom(
                among: [
                    trio(0), trio(1), .majority([0, 1, 2, 3]), .majority([2, 3, 4]), .majority([0, 2, 3, 4, 5]),
                    .majority([1]),
                ], for: .seconds(5))
        }
    }
}

extension MemberCluster {
    /// A leader has crashed on the way to members with a learner that learned before, too. Whoever leads now must send
    /// it the log, though nobody has asked for the next step yet.
    fileprivate func expectLearning(_ learner: Int, after leader: Int, onTheWayTo goal: Membership) async throws {
        // The first may be the one that commits the last step, of which those hear who leave with it.
        for _ in 0..<2 { try await write(within: .seconds(10)) }
        let index = servers.lastApplied
        world.enforces(.seconds(3), .noAgreement)
        guard try await !world.wait(within: .seconds(3), until: { servers.lastApplied(on: learner) >= index }) else {
            return
        }
        throw LabFailure(
            .noAgreement, nodes: [learner], index: index, section: "6",
            message: """
                S\(leader) crashed on the way to these members: \(goal.words). S\(learner) was a learner before, too, \
                but 3 s later it has the log only up to \(servers.lastApplied(on: learner)), and the others had \
                applied it up to \(index). \(situation)
                """,
            question: """
                Whoever leads knows only those learners that the last membership names: are they in each one on the way?
                """)
    }

    /// A leader was asked for two goals, one right after the other, and the cluster must have the members of the last.
    fileprivate func expectLast(of goals: [Membership], askedOf leader: Int) throws {
        if leaders.first.flatMap({ membership(of: $0) })?.membership == goals[1] { return }
        throw LabFailure(
            .goalNotReached, nodes: leaders, section: "6",
            message: """
                S\(leader) was asked for these members: \(goals[0].words). Right after that it was asked for others: \
                \(goals[1].words). The cluster got these, or had them already, and a second later it has others. \
                \(situation)
                """,
            question: """
                Who goes on from the members that somebody else has just brought about, and to which goal? Two that \
                undo each other's steps never come to an end. And if the newer goal is what the cluster has, does the \
                older one end?
                """)
    }

    /// A leader that was deposed on the way to its goal leads again. Its successor has brought about newer members, and
    /// they stay, for nobody has asked for others since.
    /// - Parameter reason: why it need not pursue its goal, as a sentence without its end.
    fileprivate func expectKept(
        _ newer: Membership, by leader: Int, onceAskedFor goal: Membership,
        because reason: String = "On the way it lost its leadership, and its successor was asked for others"
    ) async throws {
        let isChanged = try await world.wait(within: .seconds(1)) {
            membership(of: leader).map { $0.membership != newer } ?? false
        }
        guard isChanged else { return }
        throw LabFailure(
            .goalNotReached, nodes: [leader], section: "6",
            message: """
                S\(leader) was asked for these members: \(goal.words). \(reason). The cluster had these: \
                \(newer.words). Now S\(leader) leads, and changes them, though nobody has asked it since. \(situation)
                """,
            question: """
                What becomes of a goal when its server stops leading? Who has led the cluster since, and to which \
                members?
                """)
    }
}
