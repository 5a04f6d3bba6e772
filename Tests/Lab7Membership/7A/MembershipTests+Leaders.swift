import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// Partitioned leaders, leaders that leave, and removed servers.
extension MembershipTests {
    /// A new leader overwrites a membership that only the deposed leader has. That server must return to the previous
    /// membership.
    ///
    /// When it leads again, it must be able to make another change. A proposal that names an overwritten entry is
    /// outdated, even if that entry had the larger index.
    func testAChangeIsTakenBack() {
        members(MemberServer.self, servers: 6, points: 6) { cluster in
            let staleProposal = cluster.world.mark("a proposal names an entry that only a deposed leader has")

            // The leader is cut off, and appends a joint configuration that no other server receives.
            let old = trio(0)
            let new = trio(1)
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            let others = (0..<6).filter { $0 != leader }
            cluster.servers.partition([[leader], others])
            _ = cluster.propose(Membership(voters: .all([old, new])), at: leader)

            // The next leader overwrites that entry when the network heals.
            let successor = try await cluster.leader(among: others)
            try await cluster.write(among: others)
            cluster.servers.heal()
            try await cluster.write()
            try await cluster.expectAllApplied(on: leader, after: "it was reconnected")

            // Leave only the first leader and one other old voter. They are a quorum under the restored membership.
            for server in new.servers + [successor] { cluster.servers.crash(server) }
            try await cluster.write(among: old.servers)
            cluster.servers.start(successor)

            // The overwritten change must not block a new one.
            try await cluster.elect(leader).end()
            try await cluster.commit(Membership(voters: old))

            // Repeat, but now the overwritten entry has a larger index than the next leader's membership.
            let last = try await cluster.leader()
            let rest = old.servers.filter { $0 != last }
            cluster.servers.partition([[last], rest])
            for number in 0..<10 { _ = cluster.servers.submit("lost \(number)", to: last) }
            guard case .accepted(let lost) = cluster.propose(Membership(voters: old, learners: [3]), at: last) else {
                return
            }

            // A proposal that names the lost entry must be refused as outdated.
            let next = try await cluster.leader(among: rest)
            try await cluster.commit(Membership(voters: old, learners: [4]))
            guard cluster.leaders.first == next, cluster.membership(of: next)?.index != lost else { return }
            staleProposal.reach()
            try cluster.expect(
                .outdated, to: Membership(voters: old, learners: [3, 5]), at: next, after: lost,
                for: """
                    the proposal names entry \(lost), which only a deposed leader has, and the membership has changed \
                    since
                    """)
        }
    }

    /// Two leaders try to leave a joint configuration for different memberships. The second must first commit an entry
    /// of its own term.
    ///
    /// Once that entry is committed, the first leader's change can no longer be committed.
    func testTwoLeadersWithOtherPlans() {
        members(MemberServer.self, servers: 12, points: 7) { cluster in
            // The first two trios form a joint configuration, and the other six servers are learners.
            let trios = (0..<4).map(trio)
            _ = try await cluster.settle()
            try await cluster.commit(Membership(voters: trios[0], learners: Array(3..<12)))
            try await cluster.commit(Membership(voters: .all([trios[0], trios[1]]), learners: Array(6..<12)))
            let leader = try await cluster.leader()
            let (own, other) = trios[0].contains(leader) ? (trios[0], trios[1]) : (trios[1], trios[0])

            // The first leader adds the third trio, and the next leader adds the fourth.
            try await cluster.divide(
                leader, with: trios[2].servers, goingTo: .all([own, trios[2]]),
                rivalWith: other.servers + trios[3].servers, goingTo: .all([other, trios[3]]))
        }
    }

    /// Of four servers, one leader adds a fifth and the next removes the first. The second must first commit an entry
    /// of its own term.
    ///
    /// This is the scenario that breaks single-server changes as Ongaro's thesis first described them.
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

    /// Partitions a leader with only the new half of a joint configuration, and expects no read index from it. After
    /// the network heals, a leader in the joint configuration must return one.
    ///
    /// The other old voters never receive the joint entry, so they elect another leader and commit a write.
    func testAReadNeedsBothGroups() {
        members(MemberServer.self, servers: 6, points: 4) { cluster in
            // The three new servers become learners, and the leader can answer a read.
            let old = trio(0)
            let new = trio(1)
            let both = Membership(voters: .all([old, new]))
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.read()

            // The leader is left with only the new servers, and appends the joint configuration.
            let others = old.servers.filter { $0 != leader }
            cluster.servers.partition([[leader] + new.servers, others])
            try await cluster.accept(both, within: .milliseconds(50))

            // The other old voters commit a write. The leader has a majority of only one group, so it must not answer.
            try await cluster.write(among: others)
            try await cluster.expectNoRead(
                at: leader,
                because: """
                    \(cluster.servers.names(others)) use the old membership and have elected another leader
                    """)

            // The network heals. Reads must work in the joint configuration when both groups reply.
            cluster.servers.heal()
            try await cluster.write()
            try await cluster.commit(both)
            try await cluster.read()
        }
    }

    /// Partitions a leader with two learners, and expects no read index from it. A later leader's index must cover all
    /// commits.
    ///
    /// The voters elect a second leader, which commits a write and crashes. Only that leader knew the latest commit
    /// index.
    func testAReadNeedsVoters() {
        members(MemberServer.self, servers: 5, points: 4) { cluster in
            // The leader is left with two learners, which reply to it but have no vote.
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            cluster.servers.partition([[leader, 3, 4], others])

            // The other voters commit a write, so a read at the old leader would be stale.
            try await cluster.write(among: others)
            try await cluster.expectNoRead(
                at: leader,
                because: """
                    \(cluster.servers.names(others)) have elected another leader, and learners have no vote
                    """)

            // The network heals, and a leader crashes right after a commit. The next leader's read index must cover it.
            cluster.servers.heal()
            try await cluster.write()
            cluster.servers.crash(try await cluster.leader())
            try await cluster.read()
        }
    }

    /// A leader removes itself and can reach only one of the three remaining voters, so it must return no read index.
    /// After the network heals, a leader must return one.
    ///
    /// The departing leader does not learn that its removal is committed. The other two voters elect a new leader and
    /// commit a write.
    func testAReadAtALeaderThatLeaves() {
        members(MemberServer.self, servers: 4, first: .majority([0, 1, 2, 3]), points: 4) { cluster in
            // The leader appends its own removal. The others receive it, but their replies are lost.
            let removal = cluster.world.mark("two voters have the leader's removal before it is cut off")
            let leader = try await cluster.settle()
            let others = (0..<4).filter { $0 != leader }
            let friends = Array(others.dropFirst())
            let unanswered = cluster.messages.drop(.replies(from: Set(others), to: [leader]))
            let index = try await cluster.accept(Membership(voters: .majority(others))).index
            let isKnown = try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                friends.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            removal.reach(if: isKnown)

            // The leader is left with one voter, and the other two commit a write.
            cluster.servers.partition([[leader, others[0]], friends])
            unanswered.end()
            try await cluster.write(among: friends)

            // The leader must not count itself, so it has only one of three voters.
            try await cluster.expectNoRead(
                at: leader,
                because: "it no longer has a vote, and \(cluster.servers.names(friends)) have elected another leader")

            // The network heals, and writes and reads must work again.
            cluster.servers.heal()
            try await cluster.write()
            try await cluster.read()
        }
    }

    /// Removes the leader. It must accept commands without counting its own replica, and step down once the change is
    /// committed.
    func testTheLeaderIsRemoved() {
        members(MemberServer.self, servers: 3, points: 4) { cluster in
            // The leader appends its own removal while one of the two remaining voters is cut off.
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            cluster.servers.disconnect(others[1])
            let index = try await cluster.accept(Membership(voters: .majority(others))).index

            // It must still accept commands, but cannot commit them, because its own copy does not count.
            try await cluster.expectTaken(by: leader, though: "it no longer has a vote")
            try await cluster.expectNoWrite(
                at: leader, for: .milliseconds(200),
                because: "S\(others[1]) is disconnected, and S\(leader) no longer has a vote")

            // The voter returns.
            cluster.servers.connect(others[1])

            // With short timeouts, the departing leader may have been re-elected. It then needs a write in its new term
            // to commit its removal.
            try await cluster.write()
            try await cluster.write(among: others)

            // The removal is now committed, so the leader must have stepped down.
            if cluster.membership(of: others[0])?.index == index, !cluster.leaders.contains(leader) { return }
            let fact: String =
                cluster.leaders.contains(leader)
                ? "S\(leader) is still a leader" : "S\(others[0]) does not use the membership at that index"
            throw LabFailure(
                .goalNotReached, nodes: [leader], section: "6",
                message: """
                    S\(leader) appended a membership without itself at index \(index). The only fault since then was a \
                    brief disconnection of S\(others[1]). However, \(fact). \(cluster.situation)
                    """,
                question: """
                    Does a leader that has no vote replicate that membership, and step down once it is committed?
                    """)
        }
    }

    /// A deposed leader can send but not receive. Its heartbeats have an old term and must not prevent an election.
    func testAnOldLeaderHoldsUpNobody() {
        members(MemberServer.self, servers: 5, first: .majority(Array(0..<5)), points: 5) { cluster in
            // The leader is cut off, and the others elect a new one.
            let leader = try await cluster.settle()
            let others = (0..<5).filter { $0 != leader }
            cluster.servers.disconnect(leader)
            try await cluster.write(among: others)

            // The old leader's heartbeats arrive again, but it receives no reply and so never learns of the new term.
            cluster.servers.connect(leader)
            for other in others { cluster.servers.setLink(from: other, to: leader, isUp: false) }
            try await cluster.sleep(for: .milliseconds(100))

            // The new leader crashes. The remaining three must elect another despite those heartbeats.
            cluster.servers.crash(try await cluster.leader(among: others))
            try await cluster.write(among: others)
        }
    }

    /// A server that missed its own removal keeps starting elections. The leader must keep its leadership and its term.
    ///
    /// The first vote requests reach a follower that does not have the removal entry yet. More arrive seconds later.
    func testARemovedServerIsBack() {
        members(MemberServer.self, servers: 4, first: .majority([0, 1, 2, 3]), points: 6) { cluster in
            // One server stops receiving requests and starts elections. Its vote requests are held.
            let disruption = cluster.world.mark("a server that missed its own removal asks for votes")
            let leader = try await cluster.settle()
            let removed = (leader + 1) % 4
            let last = (leader + 2) % 4
            let others = Set((0..<4).filter { $0 != removed })
            let blockedRequests = cluster.messages.drop(.requests(from: others, to: [removed]))
            let candidacies = cluster.messages.hold(.requests(from: [removed], to: others))
            try await cluster.world.wait(within: .seconds(5)) { candidacies.heldCount > 0 }

            // One follower receives one more request from the leader, and the following ones are delayed.
            _ = cluster.servers.submit("the last before the removal", to: leader)
            let end = cluster.servers.inspect(leader)?.lastIndex
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .microseconds(500)) {
                cluster.servers.inspect(last)?.lastIndex == end
            }
            let late = cluster.messages.hold(.requests(from: [leader], to: [last]))

            // The server's removal is committed without that follower.
            try await cluster.commit(Membership(voters: .majority(others.sorted())))
            let term = cluster.servers.status(of: leader)?.term

            // The vote requests arrive. The follower has just received a request from its leader, so it must ignore
            // them.
            disruption.reach(if: candidacies.heldCount > 0)
            candidacies.release()
            try await cluster.sleep(for: .milliseconds(10))
            late.end()
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .milliseconds(500),
                when: """
                    S\(last) had just received a request from S\(leader), but not yet the entry that removes \
                    S\(removed)
                    """)

            // The removed server is cut off for 5 s and returns. The leader must still keep its term, and commit
            // promptly.
            cluster.servers.disconnect(removed)
            candidacies.lose()
            for rule in [candidacies, blockedRequests] { rule.end() }
            try await cluster.sleep(for: .seconds(5))
            cluster.servers.connect(removed)
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .seconds(3), when: "it had been disconnected for 5 s")
            try await cluster.write(at: leader, within: .milliseconds(500))
        }
    }

    /// A removed server asks for the vote of a learner whose only recent contact with the leader was a snapshot. The
    /// learner must ignore it.
    ///
    /// The test then repeats this with an AppendEntries that the learner rejects because it does not match its log.
    func testOnlyASnapshotWasHeard() {
        members(MemberServer.self, servers: 4, first: .majority([0, 1, 2, 3]), points: 4) { cluster in
            let afterSnapshot = cluster.world.mark("a learner is asked for its vote just after it installs a snapshot")
            let afterRejection = cluster.world.mark(
                "a learner that lacks entries is asked for its vote just after a reply")

            // One server is removed without learning of it, and its vote requests are held. Another becomes a learner.
            let leader = try await cluster.settle()
            let removed = (leader + 1) % 4
            let learner = (leader + 2) % 4
            let other = (leader + 3) % 4
            let blockedRequests = cluster.messages.drop(.requests(from: [leader, learner, other], to: [removed]))
            let candidacies = cluster.messages.hold(.requests(from: [removed], to: [leader, learner, other]))
            try await cluster.commit(Membership(voters: .majority([leader, other].sorted()), learners: [learner]))

            // Once the learner knows that the change is committed, it starts no more elections.
            try await cluster.write()
            try await cluster.expectAllApplied(on: learner, after: "it became a learner")

            // The learner receives nothing for two seconds, while the leader compacts its log.
            let silence = cluster.messages.drop(.requests(from: [leader], to: [learner]))
            cluster.servers.snapshotInterval = 10
            try await cluster.write(many: 50)
            try await cluster.sleep(for: .seconds(2))

            // The learner installs a snapshot, and the leader's later requests are held.
            silence.end()
            let last = cluster.servers.inspect(learner)?.snapshotIndex
            let isInstalled = try await cluster.world.wait(within: .seconds(3), lookingEvery: .microseconds(500)) {
                cluster.servers.inspect(learner)?.snapshotIndex != last
            }
            let late = cluster.messages.hold(.requests(from: [leader], to: [learner]))
            let term = cluster.servers.status(of: leader)?.term

            // The vote requests arrive. The snapshot counts as contact with the leader, so the learner must ignore
            // them.
            afterSnapshot.reach(if: isInstalled && candidacies.heldCount > 0)
            candidacies.release()
            try await cluster.sleep(for: .milliseconds(10))
            late.end()
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .milliseconds(500),
                when: "S\(learner) had just received a snapshot from S\(leader)")

            // The learner is removed and added again without noticing. That resets its `nextIndex` at the leader to
            // beyond the end of its log, so it rejects the next AppendEntries.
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

            // More vote requests arrive. A rejected request also counts as contact with the leader.
            afterRejection.reach(if: refusals.heldCount > 0 && candidacies.heldCount > 0)
            candidacies.release()
            try await cluster.sleep(for: .milliseconds(10))
            refusals.end()
            try await cluster.expectUndisturbed(
                leader, inTerm: term, by: removed, for: .milliseconds(500),
                when: "S\(learner), which lacked entries, had just replied to a request from S\(leader)")
            for rule in [candidacies, blockedRequests] { rule.end() }
        }
    }
}

extension MemberCluster {
    /// Checks that the leader keeps its leadership and term while a removed server's requests are delivered.
    /// - Parameter moment: the circumstances. They follow "when" in the report.
    fileprivate func expectUndisturbed(
        _ leader: Int, inTerm term: Int?, by removed: Int, for duration: Duration, when moment: String
    ) async throws {
        let isDisturbed = try await world.wait(within: duration) {
            leaders != [leader] || servers.status(of: leader)?.term != term
        }
        guard isDisturbed else { return }
        let fact: String =
            leaders.contains(leader) && servers.status(of: leader)?.term == term
            ? "\(servers.names(leaders.sorted())) then claimed to lead at the same time"
            : "S\(leader) then lost its leadership of term \(term ?? 0)"
        throw world.endScenario(
            with: LabFailure(
                .unstableTerm, nodes: [leader, removed], term: servers.status(of: leader)?.term, section: "6",
                message: """
                    S\(removed) was removed but does not know it. Its vote requests were delivered when \(moment). \
                    \(fact), although there was no other fault. \(situation)
                    """,
                question: """
                    Does a server that recently received a request from the leader refuse its vote and keep its term, \
                    whatever membership it uses? Does the leader do the same? Do InstallSnapshot and a rejected \
                    AppendEntries also count as contact with the leader?
                    """))
    }

    /// A leader appends a membership that reaches only `friends`. The others elect a rival, which is immediately
    /// partitioned with `rivalFriends` and asked for a different membership.
    fileprivate func divide(
        _ leader: Int, with friends: [Int], goingTo voters: Voters,
        rivalWith rivalFriends: [Int], goingTo rivalVoters: Voters
    ) async throws {
        // Wait until all servers know that the last membership is committed.
        try await sleep(for: .milliseconds(150))
        let others = (0..<size).filter { $0 != leader && !friends.contains($0) }
        servers.partition([[leader] + friends, others])
        _ = propose(Membership(voters: voters), at: leader)
        let rival = try await self.leader(among: others, lookingEvery: .microseconds(500))
        // If the rival is not among `rivalFriends`, it replaces one of them.
        let side = rivalFriends.contains(rival) ? rivalFriends : Array(rivalFriends.dropFirst()) + [rival]
        let undecided = others.filter { !side.contains($0) }
        servers.partition([[leader] + friends + undecided, side])
        for _ in 0..<100 {
            _ = propose(Membership(voters: rivalVoters), at: rival)
            try await sleep(for: .milliseconds(10))
        }
        // The first leader's change was valid, so its side must commit with the help of the servers in neither camp.
        try await write(among: [leader] + friends + undecided)
        servers.heal()
        try await write()
    }
}
