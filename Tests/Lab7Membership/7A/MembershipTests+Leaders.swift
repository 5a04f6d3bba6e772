import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// Leaders that are cut off with members of their own, leaders that leave, and servers that were removed.
extension MembershipTests {
    /// A leader that is cut off appends a membership. Another is elected without it, and the entry has to go: from then
    /// on the old members count again. Who names such an entry in a proposal hasn't seen the members that came since.
    func testAChangeIsTakenBack() {
        members(MemberServer.self, servers: 6, points: 6) { cluster in
            let (old, new) = (trio(0), trio(1))
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            let others = (0..<6).filter { $0 != leader }
            cluster.servers.partition([[leader], others])
            _ = cluster.propose(Membership(voters: .all([old, new])), at: leader)
            let successor = try await cluster.leader(among: others)
            try await cluster.write(among: others)
            cluster.servers.heal()
            try await cluster.write()
            try await cluster.expectAllApplied(on: leader, after: "it could hear the others again")
            // Two of the old ones are enough, and one of them is the first leader.
            for server in new.servers + [successor] { cluster.servers.crash(server) }
            try await cluster.write(among: old.servers)
            cluster.servers.start(successor)
            // Of its change nothing is left that could be in the way of another.
            try await cluster.elect(leader).end()
            try await cluster.commit(Membership(voters: old))
            // Once more, and this time the entry that has to go has a larger index than the successor's membership.
            let last = try await cluster.leader()
            let rest = old.servers.filter { $0 != last }
            cluster.servers.partition([[last], rest])
            for number in 0..<10 { _ = cluster.servers.submit("lost \(number)", to: last) }
            guard case .accepted(let lost) = cluster.propose(Membership(voters: old, learners: [3]), at: last) else {
                return
            }
            let next = try await cluster.leader(among: rest)
            try await cluster.commit(Membership(voters: old, learners: [4]))
            guard cluster.leaders.first == next, cluster.membership(of: next)?.index != lost else { return }
            try cluster.expect(
                .outdated, to: Membership(voters: old, learners: [3, 5]), at: next, after: lost,
                for: "it names entry \(lost), which only a deposed leader has, and other members have come since")
        }
    }

    /// Two leaders go on from a joint configuration, each to members of its own. The second may not before it has
    /// committed something in its own term, for then the first can't any more.
    func testTwoLeadersWithOtherPlans() {
        members(MemberServer.self, servers: 12, points: 7) { cluster in
            let trios = (0..<4).map(trio)
            _ = try await cluster.settle()
            try await cluster.commit(Membership(voters: trios[0], learners: Array(3..<12)))
            try await cluster.commit(Membership(voters: .all([trios[0], trios[1]]), learners: Array(6..<12)))
            let leader = try await cluster.leader()
            let (own, other) = trios[0].contains(leader) ? (trios[0], trios[1]) : (trios[1], trios[0])
            // The first takes the third trio along, the next one the fourth.
            try await cluster.divide(
                leader, with: trios[2].servers, goingTo: .all([own, trios[2]]),
                rivalWith: other.servers + trios[3].servers, goingTo: .all([other, trios[3]]))
        }
    }

    /// The same with single servers, as the thesis had it: of four, one leader adds a fifth, the next removes the
    /// first.
    func testTwoLeadersAndSingleServers() {
        members(MemberServer.self, servers: 5, first: .majority([0, 1, 2, 3]), points: 6) { cluster in
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: .majority([0, 1, 2, 3]), learners: [4]))
            let others = (0..<4).filter { $0 != leader }
            try await cluster.divide(
                leader, with: [4], goingTo: .majority([0, 1, 2, 3, 4]),
                rivalWith: Array(others.prefix(2)), goingTo: .majority(others))
        }
    }

    /// A leader is cut off with all new voters, and only these have heard that they decide together with the old ones.
    /// The other old ones elect a rival, and write. Who reads at the first leader must not be answered.
    func testAReadNeedsBothGroups() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            let (old, new) = (trio(0), trio(1))
            let both = Membership(voters: .all([old, new]))
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.read()
            let others = old.servers.filter { $0 != leader }
            cluster.servers.partition([[leader] + new.servers, others])
            try await cluster.accept(both, within: .milliseconds(50))
            try await cluster.write(among: others)
            try await cluster.expectNoRead(
                at: leader, because: "\(cluster.servers.names(others)) go by the old members, and have elected another")
            cluster.servers.heal()
            try await cluster.write()
            try await cluster.commit(both)
            try await cluster.read()
        }
    }

    /// A leader is cut off with two learners, which go on answering it. The voters elect another, and write. Who reads
    /// at the first leader must not be answered. Then the other crashes, and only it knew what was committed last.
    func testAReadNeedsVoters() {
        members(MemberServer.self, servers: 5, points: 4) { cluster in
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            cluster.servers.partition([[leader, 3, 4], others])
            try await cluster.write(among: others)
            try await cluster.expectNoRead(
                at: leader, because: "\(cluster.servers.names(others)) have elected another, and learners have no vote")
            cluster.servers.heal()
            try await cluster.write()
            cluster.servers.crash(try await cluster.leader())
            try await cluster.read()
        }
    }

    /// A leader removes itself, and doesn't hear that the others have agreed. Two of these three elect another, and
    /// write. The third goes on answering the first leader, at which nobody may read.
    func testAReadAtALeaderThatLeaves() {
        members(MemberServer.self, servers: 4, first: .majority([0, 1, 2, 3]), points: 4) { cluster in
            let leader = try await cluster.settle()
            let others = (0..<4).filter { $0 != leader }
            let friends = Array(others.dropFirst())
            let unanswered = cluster.messages.drop(.replies(from: Set(others), to: [leader]))
            let index = try await cluster.accept(Membership(voters: .majority(others))).index
            try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                friends.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            cluster.servers.partition([[leader, others[0]], friends])
            unanswered.end()
            try await cluster.write(among: friends)
            try await cluster.expectNoRead(
                at: leader,
                because: "it has no vote any more, and \(cluster.servers.names(friends)) have elected another")
            cluster.servers.heal()
            try await cluster.write()
            try await cluster.read()
        }
    }

    /// The leader is removed. It leads on until the others have agreed to that, takes commands, and doesn't count
    /// itself.
    func testTheLeaderIsRemoved() {
        members(MemberServer.self, servers: 3, points: 6) { cluster in
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            cluster.servers.disconnect(others[1])
            let index = try await cluster.accept(Membership(voters: .majority(others))).index
            try await cluster.expectTaken(by: leader, though: "it has no vote any more")
            try await cluster.expectNoWrite(
                at: leader, for: .milliseconds(200),
                because: "S\(others[1]) is cut off, and S\(leader) has no vote any more")
            cluster.servers.connect(others[1])
            // If its time-outs are short, it may have been elected once more, and needs an entry of its new term.
            try await cluster.write(within: .seconds(3))
            try await cluster.write(among: others, within: .seconds(3))
            if cluster.membership(of: others[0])?.index == index, !cluster.leaders.contains(leader) { return }
            throw LabFailure(
                .goalNotReached, nodes: [leader], section: "6",
                message: """
                    S\(leader) has taken a membership without itself at index \(index), and nothing failed since then \
                    but that S\(others[1]) was cut off for a moment. S\(leader) still leads, or the others have never \
                    heard of it. \(cluster.situation)
                    """,
                question: "A leader that isn't in the new configuration steps down: when?")
        }
    }

    /// A leader of long ago can be heard, and hears nobody. Its heartbeats are of an older term, and hold up no
    /// election.
    func testAnOldLeaderHoldsUpNobody() {
        members(MemberServer.self, servers: 5, first: .majority(Array(0..<5)), points: 5) { cluster in
            let leader = try await cluster.settle()
            let others = (0..<5).filter { $0 != leader }
            cluster.servers.disconnect(leader)
            try await cluster.write(among: others)
            cluster.servers.connect(leader)
            for other in others { cluster.servers.setLink(from: other, to: leader, isUp: false) }
            try await cluster.sleep(for: .milliseconds(100))
            cluster.servers.crash(try await cluster.leader(among: others))
            try await cluster.write(among: others)
        }
    }

    /// A server is removed, and doesn't hear of it. It stands for election again and again, and when it can be heard,
    /// nobody may listen: neither who has yet to get the entry that removes it, nor any other, seconds later.
    func testARemovedServerIsBack() {
        members(MemberServer.self, servers: 4, first: .majority([0, 1, 2, 3]), points: 6) { cluster in
            let leader = try await cluster.settle()
            let (removed, last) = ((leader + 1) % 4, (leader + 2) % 4)
            let others = Set((0..<4).filter { $0 != removed })
            let unheard = cluster.messages.drop(.requests(from: others, to: [removed]))
            let candidacies = cluster.messages.hold(.requests(from: [removed], to: others))
            try await cluster.world.wait(within: .seconds(5)) { candidacies.heldCount > 0 }
            // One server hears the leader once more, and what comes next is late.
            _ = cluster.servers.submit("the last before the removal", to: leader)
            let end = cluster.servers.inspect(leader)?.lastIndex
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .microseconds(500)) {
                cluster.servers.inspect(last)?.lastIndex == end
            }
            let late = cluster.messages.hold(.requests(from: [leader], to: [last]))
            try await cluster.commit(Membership(voters: .majority(others.sorted())))
            let term = cluster.servers.status(of: leader)?.term
            candidacies.release()
            try await cluster.sleep(for: .milliseconds(10))
            late.end()
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .milliseconds(500),
                when: "S\(last) had just heard S\(leader), and had yet to get the entry that removes S\(removed)")
            cluster.servers.disconnect(removed)
            candidacies.lose()
            for rule in [candidacies, unheard] { rule.end() }
            try await cluster.sleep(for: .seconds(5))
            cluster.servers.connect(removed)
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .seconds(3), when: "it had been cut off for 5 s")
            try await cluster.write(at: leader, within: .milliseconds(500))
        }
    }

    /// A server is removed, and doesn't hear of it. When it asks for votes, a learner has heard nothing of the leader
    /// for long but a snapshot, and that just now. It is bound by it as by any other message. Then the same with
    /// entries that don't fit its log.
    func testOnlyASnapshotWasHeard() {
        members(MemberServer.self, servers: 4, first: .majority([0, 1, 2, 3]), points: 4) { cluster in
            let leader = try await cluster.settle()
            let (removed, learner, other) = ((leader + 1) % 4, (leader + 2) % 4, (leader + 3) % 4)
            let unheard = cluster.messages.drop(.requests(from: [leader, learner, other], to: [removed]))
            let candidacies = cluster.messages.hold(.requests(from: [removed], to: [leader, learner, other]))
            try await cluster.commit(Membership(voters: .majority([leader, other].sorted()), learners: [learner]))
            // When it knows that this is over, it doesn't stand for election any more.
            try await cluster.write()
            try await cluster.expectAllApplied(on: learner, after: "it became a learner")
            let silence = cluster.messages.drop(.requests(from: [leader], to: [learner]))
            cluster.servers.snapshotInterval = 10
            try await cluster.write(many: 50)
            try await cluster.sleep(for: .seconds(2))
            silence.end()
            let last = cluster.servers.inspect(learner)?.snapshotIndex
            try await cluster.world.wait(within: .seconds(3), lookingEvery: .microseconds(500)) {
                cluster.servers.inspect(learner)?.snapshotIndex != last
            }
            let late = cluster.messages.hold(.requests(from: [leader], to: [learner]))
            let term = cluster.servers.status(of: leader)?.term
            candidacies.release()
            try await cluster.sleep(for: .milliseconds(10))
            late.end()
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .milliseconds(500),
                when: "S\(learner) had just got a snapshot from S\(leader)")
            // It misses that it leaves and comes back. The leader knows nothing of its log then, and guesses too much.
            cluster.servers.snapshotInterval = nil
            let absence = cluster.messages.drop(.requests(from: [leader], to: [learner]))
            let voters = Voters.majority([leader, other].sorted())
            try await cluster.commit(Membership(voters: voters))
            try await cluster.write()
            try await cluster.commit(Membership(voters: voters, learners: [learner]))
            try await cluster.sleep(for: .seconds(2))
            let refusals = cluster.messages.hold(.replies(from: [learner], to: [leader]))
            absence.end()
            try await cluster.world.wait(within: .seconds(3), lookingEvery: .microseconds(500)) {
                refusals.heldCount > 0
            }
            candidacies.release()
            try await cluster.sleep(for: .milliseconds(10))
            refusals.end()
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .milliseconds(500),
                when: "S\(learner), which lacked entries, had just answered a request of S\(leader)")
            for rule in [candidacies, unheard] { rule.end() }
        }
    }
}

extension MemberCluster {
    /// A server that was removed can be heard, and a leader must keep its leadership, and its term.
    /// - Parameter moment: what it was like then, to follow "when".
    fileprivate func expectUndisturbed(
        _ leader: Int, inTerm term: Int?, by removed: Int, for duration: Duration, when moment: String
    ) async throws {
        let isDisturbed = try await world.wait(within: duration) {
            leaders != [leader] || servers.status(of: leader)?.term != term
        }
        guard isDisturbed else { return }
        throw world.endScenario(
            with: LabFailure(
                .unstableTerm, nodes: [leader, removed], term: servers.status(of: leader)?.term, section: "6",
                message: """
                    S\(removed), which was removed and doesn't know it, could be heard again when \(moment). \
                    S\(leader) lost its leadership of term \(term ?? 0), though nothing else failed. \(situation)
                    """,
                question: """
                    A server that has just heard the leader has no reason to vote for another, whatever its own log \
                    says of the members: does it refuse, and does it leave its term as it is, too? And does the leader \
                    itself? Is the leader heard also by a snapshot, and by entries that don't fit the log?
                    """))
    }

    /// A leader appends a membership that reaches only its friends. The others elect a rival, which at once has only
    /// friends of its own, and is asked for another membership.
    fileprivate func divide(
        _ leader: Int, with friends: [Int], goingTo voters: Voters,
        rivalWith rivalFriends: [Int], goingTo rivalVoters: Voters
    ) async throws {
        // By then all know that the last membership is committed.
        try await sleep(for: .milliseconds(150))
        let others = (0..<size).filter { $0 != leader && !friends.contains($0) }
        servers.partition([[leader] + friends, others])
        _ = propose(Membership(voters: voters), at: leader)
        let rival = try await self.leader(among: others, lookingEvery: .microseconds(500))
        // If the rival isn't one of those friends, it takes the place of one that it needs no more.
        let side = rivalFriends.contains(rival) ? rivalFriends : Array(rivalFriends.dropFirst()) + [rival]
        let undecided = others.filter { !side.contains($0) }
        servers.partition([[leader] + friends + undecided, side])
        for _ in 0..<100 {
            _ = propose(Membership(voters: rivalVoters), at: rival)
            try await sleep(for: .milliseconds(10))
        }
        // The first membership was right: with the undecided, its servers go on.
        try await write(among: [leader] + friends + undecided)
        servers.heal()
        try await write()
    }
}
