import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// Learners and new voters.
extension MembershipTests {
    /// Starts the cluster with a learner, which must receive the log but have no vote until it is promoted.
    ///
    /// While another change cannot be committed, S3 must remain a learner and S5 must remain a non-member.
    func testTheFirstLearner() {
        members(MemberServer.self, servers: 6, learners: [3], points: 3) { cluster in
            // The learner must receive the log from the start.
            let leader = try await cluster.settle()
            try await cluster.expectAllApplied(
                on: 3, after: "the first write (it is a learner in the initial membership)")

            // Two voters crash. The leader and the learner are not a quorum.
            let others = (0..<3).filter { $0 != leader }
            for server in others { cluster.servers.crash(server) }
            try await cluster.expectNoWrite(
                at: leader, because: "S3 is a learner, and two of three voters are down")

            // A change stays uncommitted while the learner is cut off for 2 s. The learner must not start an election.
            _ = cluster.propose(Membership(voters: trio(0), learners: [3, 4]), at: leader)
            try await cluster.sleep(for: .seconds(1))
            cluster.servers.disconnect(3)
            try await cluster.sleep(for: .seconds(2))
            cluster.servers.connect(3)

            // The voters restart, and the learner can be promoted.
            for server in others { cluster.servers.start(server) }
            try await cluster.commit(Membership(voters: .majority([0, 1, 2, 3])))
        }
    }

    /// Adds a learner that lacks hundreds of entries. It must catch up from a snapshot under a new leader before it
    /// gets a vote.
    ///
    /// Until its promotion, neither this learner nor a second learner may count towards a commit or an election.
    func testALearner() {
        members(MemberServer.self, servers: 5, points: 6) { cluster in
            // S3 and S4 become learners. S4 is down and lacks 300 entries, so it cannot be promoted, alone or with S3.
            cluster.servers.snapshotInterval = 50
            cluster.servers.crash(4)
            let leader = try await cluster.settle()
            try await cluster.write(many: 300)
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            let promoted = Membership(voters: .majority([0, 1, 2, 4]), learners: [3])
            try cluster.expect(.lagging(4), to: promoted, at: leader, for: "S4 is down and has an empty log")
            try await cluster.expectAllApplied(on: 3, after: "it became a learner")
            // Wait until the leader has received the reply.
            try await cluster.sleep(for: .milliseconds(150))
            try cluster.expect(
                .lagging(4), to: Membership(voters: .all([trio(0), .majority([3, 4])])), at: leader,
                for: "S4 is still down, though S3 has the log")

            // The leader crashes. The next one must bring S4 up to date, although its first requests get no reply.
            cluster.servers.crash(leader)
            try await cluster.write()
            try await cluster.sleep(for: .seconds(1))
            cluster.servers.start(4)
            try await cluster.write()
            let successor = try await cluster.leader()
            try await cluster.expectAllApplied(on: 4, after: "it was started and S\(successor) was elected")

            // One voter of three is left, and two learners that have the whole log.
            let voter = (0..<3).first { $0 != leader && $0 != successor }!
            cluster.servers.crash(voter)
            try await cluster.expectNoWrite(
                at: successor, because: "learners have no vote, and two of three voters are down")

            // The learners' votes must not re-elect the remaining voter either.
            cluster.servers.restart(successor)
            try await cluster.sleep(for: .seconds(2))

            // The voters return, and S4 can now be promoted.
            cluster.servers.start(voter)
            cluster.servers.start(leader)
            try await cluster.commit(promoted)
            try await cluster.write()
        }
    }

    /// A server loses its disk, is removed, and returns as a learner. The leader must ignore its delayed replies from
    /// before the loss.
    ///
    /// Those replies claim that the server has hundreds of entries.
    func testALostDisk() {
        members(MemberServer.self, servers: 3, points: 3) { cluster in
            // A follower has 200 entries, and its replies are held.
            let lateReply = cluster.world.mark("a reply arrives after its sender has lost its disk")
            let leader = try await cluster.settle()
            let lost = (leader + 1) % 3
            try await cluster.write(many: 200)
            cluster.servers.conditions.repliesOutliveServers = true
            let late = cluster.messages.hold(.replies(from: [lost], to: [leader]))
            let isHeld = try await cluster.world.wait(within: .seconds(1)) { late.heldCount > 0 }
            lateReply.reach(if: isHeld)

            // It is removed, loses its disk, and returns as a learner. The old replies must not let it be promoted.
            try await cluster.replaceDisk(of: lost, at: leader, before: late)
        }
    }

    /// A server acknowledges a snapshot, loses its disk, and returns as a learner. The leader must ignore the delayed
    /// acknowledgement.
    func testALostSnapshot() {
        members(MemberServer.self, servers: 3, points: 3) { cluster in
            // A follower is down while the leader compacts its log.
            let lateReply = cluster.world.mark("the reply to a snapshot arrives after its sender has lost its disk")
            cluster.servers.snapshotInterval = 20
            let leader = try await cluster.settle()
            let lost = (leader + 1) % 3
            cluster.servers.crash(lost)
            try await cluster.write(many: 200)

            // It restarts and installs a snapshot. Its acknowledgement is held.
            cluster.servers.conditions.repliesOutliveServers = true
            let late = cluster.messages.hold(.replies(from: [lost], to: [leader]))
            cluster.servers.start(lost)

            // Deliver the replies that the server sends before it has the snapshot.
            let isHeld = try await cluster.world.wait(within: .seconds(3), lookingEvery: .microseconds(500)) {
                if cluster.servers.inspect(lost)?.snapshotIndex ?? 0 > 0 { return late.heldCount > 0 }
                late.release()
                return false
            }
            lateReply.reach(if: isHeld)

            // It is removed, loses its disk, and returns as a learner. The old reply must not let it be promoted.
            try await cluster.replaceDisk(of: lost, at: leader, before: late)
        }
    }

    /// A voter misses several changes. It must then vote for a candidate that is not in any membership in its log.
    func testACandidateIsAStranger() {
        members(MemberServer.self, servers: 5, points: 5) { cluster in
            // While one voter is cut off, S3 and S4 replace the other two.
            let absent = (try await cluster.settle() + 1) % 3
            let new = Voters.majority([absent, 3, 4])
            cluster.servers.disconnect(absent)
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            try await cluster.commit(Membership(voters: .all([trio(0), new])))
            try await cluster.commit(Membership(voters: new))

            // Only that voter and one new server are left. The new server needs its vote.
            cluster.servers.crash(try await cluster.leader(among: [3, 4]))
            for server in 0..<3 where server != absent { cluster.servers.crash(server) }
            cluster.servers.connect(absent)

            // Both remaining voters start elections, but the outdated one cannot win. Allow time for split votes.
            try await cluster.write(among: new.servers, within: .seconds(30), despite: absent)
        }
    }

    /// Crashes the leader before the new voters receive the joint configuration. They must grant votes although they
    /// believe they are learners.
    func testNewVotersDoNotKnowYet() {
        members(MemberServer.self, servers: 6, points: 6) { cluster in
            // The new servers become learners, and then stop receiving the leader's requests.
            let crash = cluster.world.mark("the leader crashes when only the old voters have the joint configuration")
            let old = trio(0)
            let new = trio(1)
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            for server in new.servers { cluster.servers.setLink(from: leader, to: server, isUp: false) }

            // The joint configuration reaches only the old voters, and the leader crashes.
            let index = try await cluster.accept(Membership(voters: .all([old, new]))).index
            let isKnown = try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                old.servers.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            crash.reach(if: isKnown)
            cluster.servers.crash(leader)

            // The next leader needs a majority of both groups, so the new servers must vote.
            cluster.servers.heal()
            try await cluster.write()
        }
    }

    /// Crashes the leader when only a learner has received its own promotion. That server has the longest log and must
    /// win the election.
    ///
    /// The promoted server cannot know whether its promotion is committed.
    func testOnlyTheNewVoterKnows() {
        members(MemberServer.self, servers: 3, first: .majority([0, 1]), points: 5) { cluster in
            // S2 becomes a learner beside two voters.
            let crash = cluster.world.mark("the leader crashes when only the learner has received its promotion")
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: .majority([0, 1]), learners: [2]))
            try await cluster.sleep(for: .milliseconds(150))

            // Its promotion reaches only S2 itself, and the leader crashes.
            cluster.servers.setLink(from: leader, to: 1 - leader, isUp: false)
            let index = try await cluster.accept(Membership(voters: trio(0))).index
            let isKnown = try await cluster.world.wait(within: .seconds(1), lookingEvery: .microseconds(500)) {
                cluster.membership(of: 2)?.index == index
            }
            crash.reach(if: isKnown)
            cluster.servers.crash(leader)
            cluster.servers.heal()

            // Slow the other voter's clock. It could otherwise time out first in every term and vote for itself,
            // without ever contacting the promoted server, which it believes is a learner.
            cluster.servers.setClockRate(0.5, of: 1 - leader)
            try await cluster.write(within: .seconds(30))
        }
    }

    /// The leader must refuse to promote a learner that lacks 150 entries, and accept once it lacks only 100.
    ///
    /// The learner had the whole log before it crashed. An existing voter that lags just as far must not block the
    /// change.
    func testWhoLacksEntries() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            // The learner catches up.
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            try await cluster.expectAllApplied(on: 3, after: "it became a learner")
            try await cluster.sleep(for: .milliseconds(150))

            // It crashes together with one voter, and misses 150 entries. The leader must refuse to promote it.
            let absent = (leader + 1) % 3
            for server in [3, absent] { cluster.servers.crash(server) }
            try await cluster.write(many: 150)
            let promoted = Membership(voters: .majority([0, 1, 2, 3]))
            try cluster.expect(
                .lagging(3), to: promoted, at: leader, for: "S3 caught up once, but has since missed 150 entries")

            // The learner restarts and catches up again.
            cluster.servers.start(3)
            try await cluster.expectAllApplied(on: 3, after: "it was started")
            try await cluster.sleep(for: .milliseconds(150))

            // It now lacks exactly 100 entries, so the leader must accept the promotion.
            for number in 1...100 { _ = cluster.servers.submit("just before \(number)", to: leader) }
            let end = cluster.servers.inspect(leader)?.lastIndex ?? 0
            try cluster.expect(
                .accepted(index: end + 1), to: promoted, at: leader,
                for: "S3 lacks only 100 entries, and S\(absent), which lacks more, is already a voter")
            try await cluster.write()
        }
    }

    /// A removed server becomes a voter again without learning of it. After the leader crashes, that server must grant
    /// its vote.
    func testARemovedServerIsNeeded() {
        let all = Voters.majority([0, 1, 2, 3])
        members(MemberServer.self, servers: 4, first: all, points: 5) { cluster in
            // One server is removed, and has time to learn that.
            let crash = cluster.world.mark("the leader crashes when only the other voters know that a server is back")
            let leader = try await cluster.settle()
            let removed = (leader + 1) % 4
            let rest = (0..<4).filter { $0 != removed }
            try await cluster.commit(Membership(voters: .majority(rest)))
            try await cluster.sleep(for: .milliseconds(150))

            // It stops receiving the leader's requests, and is added again as a learner.
            cluster.servers.setLink(from: leader, to: removed, isUp: false)
            try await cluster.commit(Membership(voters: .majority(rest), learners: [removed]))

            // The unreachable server can be promoted, because it lacks fewer than 100 entries.
            let index = try await cluster.accept(Membership(voters: all)).index
            let isKnown = try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                rest.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            crash.reach(if: isKnown)

            // The leader crashes. The two other voters are not a majority of four, so they need that server's vote.
            cluster.servers.crash(leader)
            cluster.servers.heal()
            try await cluster.write()
        }
    }

    /// Crashes the leader when only the old voters have the entry that removes them. One of them must lead again,
    /// commit it and step down, although no client writes.
    ///
    /// The old voters' logs are longer than those of all new voters, and they receive the entry twice. A candidate
    /// needs two new voters, and at first it can reach only one. With even seeds, the old voters become learners
    /// instead of leaving. The cluster starts with S0 alone, so the old voters differ from the initial membership.
    func testOldVotersAreStillNeeded() {
        members(MemberServer.self, servers: 6, first: .majority([0]), points: 5) { cluster in
            let removal = cluster.world.mark("only the old voters have the entry that removes them")

            // The cluster reaches a joint configuration.
            let old = trio(0)
            let new = trio(1)
            try await cluster.change(to: Membership(voters: old))
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))

            // The leader appends the final membership, which the new voters do not receive.
            for server in new.servers { cluster.servers.setLink(from: leader, to: server, isUp: false) }
            // The old voters' replies are lost, so the leader sends the membership again with the next command.
            let unanswered = cluster.messages.drop(.replies(from: Set(old.servers), to: [leader]))
            let learners = cluster.world.seed % 2 == 0 ? old.servers : []
            let index = try await cluster.accept(Membership(voters: new, learners: learners)).index
            // This wait may time out, because a correct leader may stop sending to the old voters.
            let isKnown = try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                old.servers.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            removal.reach(if: isKnown)
            if isKnown, let last = cluster.servers.submit("after the membership", to: leader)?.index {
                try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                    old.servers.allSatisfy { cluster.servers.inspect($0)?.lastIndex == last }
                }
            }

            // The leader crashes. For two seconds only one new voter is reachable, which is too few for an election.
            cluster.servers.crash(leader)
            for server in new.servers.dropFirst() { cluster.servers.disconnect(server) }
            cluster.servers.heal()
            unanswered.end()
            try await cluster.sleep(for: .seconds(2))

            // The new voters return. The change must be committed, and one of them must take over.
            for server in new.servers { cluster.servers.connect(server) }
            // Check before the next write, which would hide a leader that does not commit the removal on its own.
            _ = try await cluster.leader()
            try await cluster.expectLeaderWithVote()
            try await cluster.write()
            try await cluster.expectLeaderWithVote()
        }
    }

    /// Demotes two leaders in turn. Each must step down once that is committed, even if it first restarts and must be
    /// re-elected.
    ///
    /// The second leader restarts before any other server has its entry, so its log is the longest. With odd seeds, it
    /// leaves instead of becoming a learner.
    func testTheLeaderBecomesALearner() {
        members(MemberServer.self, servers: 3, points: 4) { cluster in
            // The leader makes itself a learner. A voter must take over, and must keep sending it the log.
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            try await cluster.commit(Membership(voters: .majority(others), learners: [leader]))
            try await cluster.expectLeaderWithVote()
            try await cluster.write()
            try await cluster.expectAllApplied(on: leader, after: "it became a learner and another server was elected")

            // The second leader is cut off, appends a membership in which it has no vote, and restarts.
            let successor = try await cluster.leader()
            let last = Voters.majority(others.filter { $0 != successor })
            let learners = cluster.world.seed % 2 == 0 ? [leader, successor].sorted() : [leader]
            cluster.servers.disconnect(successor)
            _ = cluster.propose(Membership(voters: last, learners: learners), at: successor)
            try await cluster.sleep(for: .milliseconds(50))
            cluster.servers.restart(successor)
            cluster.servers.connect(successor)

            // The other voter cannot win without that entry, so the restarted server must start an election.
            try await cluster.expectLeader(afterRestartOf: successor)

            // Once the change is committed, it must leave the leadership to the last voter.
            try await cluster.write(within: .seconds(10))
            try await cluster.expectLeaderWithVote()
        }
    }

    /// A server learns from a snapshot that it has become a voter. It must then be able to win an election.
    ///
    /// The server is down while it is added and promoted, which is allowed because the log is still short.
    func testAVoteInASnapshot() {
        members(MemberServer.self, servers: 4, points: 4) { cluster in
            // S3 is added and promoted while it is down.
            cluster.servers.crash(3)
            _ = try await cluster.settle()
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            try await cluster.commit(Membership(voters: .majority([0, 1, 2, 3])))

            // The log is compacted, so S3 can learn of both changes only from a snapshot.
            cluster.servers.snapshotInterval = 10
            try await cluster.write(many: 50)
            cluster.servers.start(3)
            try await cluster.expectAllApplied(on: 3, after: "it was started")

            // S3 must win an election and commit a write.
            try await cluster.elect(3).end()
            try await cluster.write()
        }
    }

    /// A server is down while the other members are replaced and the log is compacted. It must use the snapshot's
    /// membership, even after a restart.
    func testASnapshotTellsTheMembers() {
        members(MemberServer.self, servers: 5, points: 6) { cluster in
            // While one voter is down, S3 and S4 replace the other two.
            cluster.servers.snapshotInterval = 10
            let absent = (try await cluster.settle() + 1) % 3
            let new = Voters.majority([absent, 3, 4])
            cluster.servers.crash(absent)
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            try await cluster.commit(Membership(voters: .all([trio(0), new])))
            try await cluster.commit(Membership(voters: new))
            let successor = try await cluster.leader(among: new.servers)
            try await cluster.write(many: 50)

            // The last entry that the snapshot covers is a membership.
            cluster.servers.snapshotInterval = 1
            try await cluster.commit(Membership(voters: new, learners: [(absent + 1) % 3]))

            // The voter catches up from the snapshot, and then restarts.
            cluster.servers.start(absent)
            try await cluster.expectAllApplied(on: absent, after: "it was started")
            cluster.servers.restart(absent)

            // Only that voter and one new server are left. They are a quorum under the snapshot's membership.
            for server in 0..<5 where server == successor || !new.contains(server) { cluster.servers.crash(server) }
            try await cluster.write(among: new.servers)
        }
    }
}

extension MemberCluster {
    /// Checks that a voter eventually leads. A leader without a vote may lead only until that membership is committed.
    fileprivate func expectLeaderWithVote() async throws {
        world.enforces(.seconds(5), .goalNotReached)
        let hasVote = try await world.wait(within: .seconds(5)) {
            leaders.first.map { membership(of: $0)?.membership.voters.contains($0) == true } ?? false
        }
        if hasVote { return }
        throw LabFailure(
            .goalNotReached, nodes: leaders, section: "6",
            message: """
                for 5 s, the cluster has had no leader, or a leader that has no vote in its last membership, although \
                a quorum of that membership is connected. \(situation)
                """,
            question: """
                Does a leader step down once a membership in which it has no vote is committed? Does it also do so if \
                an earlier leader appended that entry, or if the entry makes it a learner? If it is elected without a \
                vote, does it append an empty entry, so that the membership is committed without a client's write?
                """)
    }

    /// Checks that a leader is elected after one of two voters restarts with the only copy of the entry that removes it
    /// from the voters.
    fileprivate func expectLeader(afterRestartOf leaving: Int) async throws {
        world.enforces(.seconds(30), .noLeader)
        if try await world.wait(within: .seconds(30), until: { !leaders.isEmpty }) { return }
        throw LabFailure(
            .noLeader, nodes: [leaving], section: "6",
            message: """
                S\(leaving) appended a membership in which it has no vote, and restarted before any other server \
                received it. Its log is the longest, so no other server can win. All servers are running and \
                connected, but none was elected in 30 s. \(situation)
                """,
            question: """
                Does a server that has just lost its vote keep starting elections until it knows that the change is \
                committed? After a restart, can it still find the membership before the last one?
                """)
    }

    /// Removes one of three servers, erases its disk and adds it again. Then delivers its earlier replies.
    fileprivate func replaceDisk(of lost: Int, at leader: Int, before late: MessageRule) async throws {
        let rest = Voters.majority((0..<3).filter { $0 != lost })
        try await commit(Membership(voters: rest))
        servers.replaceDisk(of: lost)
        let blockedRequests = messages.drop(.requests(from: [leader], to: [lost]))
        servers.start(lost)
        try expect(
            .lagging(lost), to: Membership(voters: trio(0)), at: leader,
            for: "S\(lost) was removed, its disk is empty, and the leader knows nothing about its current log")
        try await commit(Membership(voters: rest, learners: [lost]))
        late.end()
        try await sleep(for: .milliseconds(20))
        try expect(
            .lagging(lost), to: Membership(voters: trio(0)), at: leader,
            for: "the disk of S\(lost) is empty, and it has received no entries")
        blockedRequests.end()
        try await commit(Membership(voters: trio(0)))
        try await write()
    }
}
