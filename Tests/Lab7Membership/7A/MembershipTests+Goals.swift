import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// Tests of `change(to:)`.
extension MembershipTests {
    /// Calls `change(to:)` to go from three servers to nine, six, three and back, and expects each goal to be reached.
    ///
    /// One of the nine is already a learner, and the last goal has three learners.
    func testTheWayToAnyMembers() {
        members(MemberServer.self, servers: 12, points: 6) { cluster in
            // A client writes throughout, and S3 starts as a learner.
            let trios = (0..<4).map(trio)
            _ = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: trios[0], learners: [3]))

            // The cluster grows to three groups of voters. The leader must then make no further change.
            try await cluster.change(to: Membership(voters: .all(Array(trios[..<3]))))
            try await cluster.expectNoChange()

            // It moves to two groups, one of them new, and then to that group alone.
            try await cluster.change(to: Membership(voters: .all(Array(trios[2...]))))
            try await cluster.change(to: Membership(voters: trios[3]))

            // It returns to the first group, which must commit without the other nine servers.
            try await cluster.change(to: Membership(voters: trios[0], learners: trios[1].servers))
            for server in 3..<12 { cluster.servers.crash(server) }
            try await cluster.write(among: trios[0].servers)
        }
    }

    /// Crashes the leader after each step of a change, and expects the next leader to finish the change when asked.
    ///
    /// S6 is a learner before and after the change, so it must keep receiving the log under every leader.
    func testTheLeaderCrashesOnTheWay() {
        members(MemberServer.self, servers: 7, points: 5) { cluster in
            // A client writes throughout, and S6 is a learner.
            let crash = cluster.world.mark("the leader crashes just after a step of a change")
            _ = try await cluster.settle()
            cluster.beginWriting()
            try await cluster.commit(Membership(voters: trio(0), learners: [6]))
            for steps in 1...3 {
                // The leader is asked to replace all voters, and crashes after it has appended one, two or three
                // memberships.
                let goal = Membership(voters: trio(steps % 2), learners: [6])
                let leader = try await cluster.leader()
                cluster.change(to: goal, at: leader)
                var seen = 0
                var last = cluster.membership(of: leader)?.index
                let hasStepped = try await cluster.world.wait(within: .seconds(2), lookingEvery: .microseconds(500)) {
                    let index = cluster.membership(of: leader)?.index
                    if index != last {
                        seen = seen + 1
                        last = index
                    }
                    return seen == steps
                }
                crash.reach(if: hasStepped)
                cluster.servers.crash(leader)

                // The next leader must keep sending to the learner, and must finish the change when asked.
                try await cluster.expectLearning(6, after: leader, onTheWayTo: goal)
                try await cluster.change(to: goal)
                cluster.servers.start(leader)
            }
        }
    }

    /// Keeps the new servers down for over a minute, and expects the change to finish without another request once they
    /// start.
    ///
    /// The cluster begins with one server, which keeps the simulation short.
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

    /// Deposes a leader during a change and later re-elects it. It must not resume its old goal until it is asked
    /// again.
    ///
    /// The intervening leader is given a different target membership.
    func testALeaderIsAskedAgain() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            // The new servers are down and far behind, so the leader cannot finish the change.
            let goal = Membership(voters: trio(1))
            let leader = try await cluster.settleWithout(trio(1).servers)
            let others = (0..<3).filter { $0 != leader }
            cluster.change(to: goal, at: leader)
            try await cluster.sleep(for: .milliseconds(100))

            // The leader is cut off, and the next leader is given a different goal.
            cluster.servers.disconnect(leader)
            try await cluster.write(among: others)
            let newer = Membership(voters: trio(0))
            try await cluster.change(to: newer)

            // The first leader catches up and is elected again.
            cluster.servers.connect(leader)
            try await cluster.expectAllApplied(on: leader, after: "it was reconnected")
            let blockedRequests = try await cluster.elect(leader)

            // The leader must refuse this proposal, because it has not committed an entry of its new term yet.
            _ = cluster.propose(Membership(voters: trio(0), learners: [3]), at: leader)
            blockedRequests.end()

            // It must keep the newer membership, and not resume its old goal.
            try await cluster.expectKept(newer, by: leader, onceAskedFor: goal)

            // When the new servers are running and the goal is requested again, the cluster must reach it.
            for server in trio(1).servers { cluster.servers.start(server) }
            try await cluster.change(to: goal)
        }
    }

    /// Gives a goal to a disconnected leader and to a follower. Neither may pursue that goal when it is elected later.
    ///
    /// The leader's first step reaches no other server. After its re-election, its log grows beyond the index of that
    /// lost step. Finally, one server loses the first steps of two leaders in a row.
    func testTheFirstStepIsLost() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            // The leader is cut off, appends a hundred commands, and is given a goal. No other server receives any of
            // that.
            let goal = Membership(voters: trio(1))
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            cluster.servers.disconnect(leader)
            for number in 0..<100 { _ = cluster.servers.submit("in vain \(number)", to: leader) }
            cluster.change(to: goal, at: leader)

            // The next leader reaches a different goal.
            try await cluster.write(among: others)
            let newer = Membership(voters: trio(0), learners: [3])
            try await cluster.change(to: newer)

            // The first leader is elected again, and its log grows past the lost step. It must not continue the old
            // change.
            cluster.servers.connect(leader)
            try await cluster.expectAllApplied(on: leader, after: "it was reconnected")
            try await cluster.elect(leader).end()
            try await cluster.write(many: 150)
            try await cluster.expectKept(newer, by: leader, onceAskedFor: goal)

            // A follower is given the goal and then elected. It must not pursue the goal either.
            cluster.change(to: goal, at: others[0])
            try await cluster.elect(others[0]).end()
            try await cluster.expectKept(
                newer, by: others[0], onceAskedFor: goal,
                because: "It was not the leader then, so it had to ignore the request")

            // A server must not return to a step that it has lost before.
            try await cluster.overwriteTwoMembershipsInARow()
        }
    }

    /// Requests two goals back to back, and expects the cluster to reach the second and stay there.
    ///
    /// In the second round, the cluster already has the second goal. In the third, two servers of the first goal are
    /// down, and the second goal must not wait for them.
    func testTwoGoals() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            // The leader is given two goals at once. The cluster must reach the second and stay there.
            _ = try await cluster.settle()
            let goals = [Membership(voters: trio(1)), Membership(voters: .majority([0, 1, 3]))]
            for _ in 0..<2 {
                let leader = try await cluster.leader()
                for goal in goals { cluster.change(to: goal, at: leader) }
                try await cluster.change(to: goals[1], within: .seconds(5), alreadyAsked: leader)
                try await cluster.sleep(for: .seconds(1))
                try cluster.expectLast(of: goals, askedOf: leader)
            }

            // Two servers of the first goal crash.
            for server in [4, 5] { cluster.servers.crash(server) }

            // Leave the crashed servers too far behind to be promoted, which blocks the first goal.
            try await cluster.write(many: 150)

            // The leader starts on the blocked goal. A new goal must replace it without waiting for those servers.
            let leader = try await cluster.leader()
            cluster.change(to: goals[0], at: leader)
            try await cluster.sleep(for: .milliseconds(200))
            try await cluster.change(to: Membership(voters: trio(0)), within: .seconds(5))
        }
    }

    /// Changes the membership repeatedly during crashes, partitions and network faults. All invariants must hold, and
    /// the cluster must recover.
    func testChangesInChaos() {
        members(MemberServer.self, servers: 6, hasFaultProfile: true, points: 8) { cluster in
            try await cluster.changeAtRandom(
                among: [
                    trio(0), trio(1), .majority([0, 1, 2, 3]), .majority([2, 3, 4]), .majority([0, 2, 3, 4, 5]),
                    .majority([1]),
                ], for: .seconds(5))
        }
    }
}

extension MemberCluster {
    /// A server's uncommitted membership is overwritten by entries that hold another, and these are overwritten too.
    /// An invariant checks that it returns to the committed membership (`wrongMembership`).
    fileprivate func overwriteTwoMembershipsInARow() async throws {
        let replacement = world.mark("one uncommitted membership replaces another")
        let voters = Voters.majority(Array(0..<5))
        let step = Membership(voters: voters, learners: [5])
        try await change(to: Membership(voters: voters))

        // The first leader is cut off with its entry. Its clock is slow, so that it starts no election.
        let first = try await settle()
        let four = voters.servers.filter { $0 != first }
        servers.partition([[first], four, [5]])
        servers.setClockRate(0.05, of: first)
        guard case .accepted = propose(step, at: first) else { return }
        try await write(among: four)

        // The second leader reaches only the first, which receives the write and a membership together.
        let second = try await leader(among: four)
        let three = four.filter { $0 != second }
        guard case .accepted(let index) = propose(step, at: second) else { return }
        servers.partition([[first, second], three, [5]])
        replacement.reach(if: try await world.wait(within: .seconds(3)) { membership(of: first)?.index == index })
        servers.setClockRate(1, of: first)

        // The third leader has neither membership.
        try await write(among: three)
        servers.heal()
        try await write()
        try await expectAllApplied(on: first, after: "it was reconnected")
    }

    /// Checks that a learner still receives the log after the leader crashed during a change, before any further
    /// request.
    fileprivate func expectLearning(_ learner: Int, after leader: Int, onTheWayTo goal: Membership) async throws {
        // Write twice: the first write may commit the change's last step, and the second follows the servers' removal.
        for _ in 0..<2 { try await write(within: .seconds(10)) }
        let index = servers.lastApplied
        world.enforces(.seconds(3), .noAgreement)
        guard try await !world.wait(within: .seconds(3), until: { servers.lastApplied(on: learner) >= index }) else {
            return
        }
        throw LabFailure(
            .noAgreement, nodes: [learner], index: index, section: "6",
            message: """
                S\(leader) crashed during the change to this membership: \(goal.words). S\(learner) is a learner \
                before and after the change, but it had applied only up to index \(servers.lastApplied(on: learner)), \
                3 s after another server had applied index \(index). \(situation)
                """,
            question: """
                A new leader knows only the learners of the last membership. Does every intermediate membership keep \
                the existing learners?
                """)
    }

    /// Checks that the cluster has the second of two target memberships that were requested back to back.
    fileprivate func expectLast(of goals: [Membership], askedOf leader: Int) throws {
        if leaders.first.flatMap({ membership(of: $0) })?.membership == goals[1] { return }
        let fact: String = leaders.first.map { "the leader S\($0) did not use that membership" } ?? "it had no leader"
        throw LabFailure(
            .goalNotReached, nodes: leaders, section: "6",
            message: """
                S\(leader) was given this goal: \(goals[0].words). Immediately afterwards it was given another: \
                \(goals[1].words). The cluster reached the second goal or already had it, but one second later \
                \(fact). \(situation)
                """,
            question: """
                Does a new goal replace the old one, so that only one task proposes changes? Does that also happen \
                when the cluster already has the new goal's membership?
                """)
    }

    /// Checks that a newly elected leader does not pursue a goal that it was given before this term.
    /// - Parameter reason: why the goal is void, as a sentence without a full stop.
    fileprivate func expectKept(
        _ newer: Membership, by leader: Int, onceAskedFor goal: Membership,
        because reason: String = "It then lost its leadership, and the next leader was given a different goal"
    ) async throws {
        let isChanged = try await world.wait(within: .seconds(1)) {
            membership(of: leader).map { $0.membership != newer } ?? false
        }
        guard isChanged else { return }
        throw LabFailure(
            .goalNotReached, nodes: [leader], section: "6",
            message: """
                S\(leader) was given this goal: \(goal.words). \(reason). The membership was \(newer.words). Now \
                S\(leader) is the leader and has changed the membership without a new request. \(situation)
                """,
            question: """
                Does a leader abandon its goal when it steps down? Does a server that is not the leader ignore \
                change(to:)?
                """)
    }
}
