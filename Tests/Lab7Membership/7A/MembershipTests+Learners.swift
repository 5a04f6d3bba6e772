import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// Learners, and what new members find.
extension MembershipTests {
    /// The cluster begins with a learner. It gets the log from the first entry on, has no vote, and gets one when
    /// somebody wishes it. While another change can't be committed it stays a learner, and S5 an outsider.
    func testTheFirstLearner() {
        members(MemberServer.self, servers: 6, learners: [3], points: 3) { cluster in
            let leader = try await cluster.settle()
            try await cluster.expectAllApplied(on: 3, after: "the first write, and it learns since the beginning")
            let others = (0..<3).filter { $0 != leader }
            for server in others { cluster.servers.crash(server) }
            try await cluster.expectNoWrite(
                at: leader, because: "S3 is a learner, and two of three voters are down")
            _ = cluster.propose(Membership(voters: trio(0), learners: [3, 4]), at: leader)
            try await cluster.sleep(for: .seconds(1))
            cluster.servers.disconnect(3)
            try await cluster.sleep(for: .seconds(2))
            cluster.servers.connect(3)
            for server in others { cluster.servers.start(server) }
            try await cluster.commit(Membership(voters: .majority([0, 1, 2, 3])))
        }
    }

    /// A server that lacks hundreds of entries becomes a learner, with another one, loses the leader that feeds it,
    /// catches up by a snapshot, and at last gets a vote. Until then it has none.
    func testALearner() {
        members(MemberServer.self, servers: 5, points: 6) { cluster in
            cluster.servers.snapshotInterval = 50
            cluster.servers.crash(4)
            let leader = try await cluster.settle()
            try await cluster.write(many: 300)
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            let promoted = Membership(voters: .majority([0, 1, 2, 4]), learners: [3])
            try cluster.expect(.lagging(4), to: promoted, at: leader, for: "S4 is down, and has nothing of the log")
            try await cluster.expectAllApplied(on: 3, after: "it became a learner")
            // By then the leader has heard of it.
            try await cluster.sleep(for: .milliseconds(150))
            try cluster.expect(
                .lagging(4), to: Membership(voters: .all([trio(0), .majority([3, 4])])), at: leader,
                for: "S4 is still down, though S3 has the log")
            cluster.servers.crash(leader)
            cluster.servers.start(4)
            try await cluster.write()
            let successor = try await cluster.leader()
            try await cluster.expectAllApplied(on: 4, after: "S\(successor) was elected")
            // One voter of three is left, and two learners that have everything.
            let voter = (0..<3).first { $0 != leader && $0 != successor }!
            cluster.servers.crash(voter)
            try await cluster.expectNoWrite(
                at: successor, because: "learners have no vote, and two of three voters are down")
            // They can't help it to lead again either.
            cluster.servers.restart(successor)
            try await cluster.sleep(for: .seconds(2))
            cluster.servers.start(voter)
            cluster.servers.start(leader)
            try await cluster.commit(promoted)
            try await cluster.write()
        }
    }

    /// A server has lost its disk. It is removed, and added again as a learner. The leader then hears what the server
    /// had answered before: that it has hundreds of entries.
    func testALostDisk() {
        members(MemberServer.self, servers: 3, points: 5) { cluster in
            let leader = try await cluster.settle()
            let lost = (leader + 1) % 3
            try await cluster.write(many: 200)
            cluster.servers.conditions.repliesOutliveServers = true
            let late = cluster.messages.hold(.replies(from: [lost], to: [leader]))
            try await cluster.world.wait(within: .seconds(1)) { late.heldCount > 0 }
            try await cluster.replaceDisk(of: lost, at: leader, before: late)
        }
    }

    /// The same, but what it had answered is that it has a snapshot.
    func testALostSnapshot() {
        members(MemberServer.self, servers: 3, points: 5) { cluster in
            cluster.servers.snapshotInterval = 20
            let leader = try await cluster.settle()
            let lost = (leader + 1) % 3
            cluster.servers.crash(lost)
            try await cluster.write(many: 200)
            cluster.servers.conditions.repliesOutliveServers = true
            let late = cluster.messages.hold(.replies(from: [lost], to: [leader]))
            cluster.servers.start(lost)
            // What it answers before it has the snapshot goes on its way.
            try await cluster.world.wait(within: .seconds(3), lookingEvery: .microseconds(500)) {
                if cluster.servers.inspect(lost)?.snapshotIndex ?? 0 > 0 { return late.heldCount > 0 }
                late.release()
                return false
            }
            try await cluster.replaceDisk(of: lost, at: leader, before: late)
        }
    }

    /// A voter is cut off while all others change. Then it is asked for its vote by somebody of whom its log says
    /// nothing, and who can't lead without it.
    func testACandidateIsAStranger() {
        members(MemberServer.self, servers: 5, points: 5) { cluster in
            let absent = (try await cluster.settle() + 1) % 3
            let new = Voters.majority([absent, 3, 4])
            cluster.servers.disconnect(absent)
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            try await cluster.commit(Membership(voters: .all([trio(0), new])))
            try await cluster.commit(Membership(voters: new))
            cluster.servers.crash(try await cluster.leader(among: [3, 4]))
            for server in 0..<3 where server != absent { cluster.servers.crash(server) }
            cluster.servers.connect(absent)
            // Both stand for election, and the voter can't win: it may take a while until they don't vote for
            // themselves in the same terms.
            try await cluster.write(among: new.servers, within: .seconds(30))
        }
    }

    /// The old voters have learned that the new ones decide with them, and these haven't: they take themselves for
    /// learners. The leader crashes. Nobody can be elected without their votes, so they must give them.
    func testNewVotersDoNotKnowYet() {
        members(MemberServer.self, servers: 6, points: 6) { cluster in
            let (old, new) = (trio(0), trio(1))
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            for server in new.servers { cluster.servers.setLink(from: leader, to: server, isUp: false) }
            let index = try await cluster.accept(Membership(voters: .all([old, new]))).index
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                old.servers.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            cluster.servers.crash(leader)
            cluster.servers.heal()
            try await cluster.write()
        }
    }

    /// One of two voters and a learner that gets a vote: only the learner hears of it before the leader crashes. It has
    /// the longer log, so that it must lead, though it can't know whether its vote is committed.
    func testOnlyTheNewVoterKnows() {
        members(MemberServer.self, servers: 3, first: .majority([0, 1]), points: 5) { cluster in
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: .majority([0, 1]), learners: [2]))
            try await cluster.sleep(for: .milliseconds(150))
            cluster.servers.setLink(from: leader, to: 1 - leader, isUp: false)
            let index = try await cluster.accept(Membership(voters: trio(0))).index
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .microseconds(500)) {
                cluster.membership(of: 2)?.index == index
            }
            cluster.servers.crash(leader)
            cluster.servers.heal()
            // The other voter stands, too, and need not ask whom it takes for a learner. With clocks of one speed it
            // could be the first in term after term, and have voted for itself whenever it is asked.
            cluster.servers.setClockRate(0.5, of: 1 - leader)
            try await cluster.write(within: .seconds(30))
        }
    }

    /// A learner that had the whole log goes down, and lacks more than a hundred entries when it is to get a vote. Then
    /// it is back, and lacks fewer. A voter that lacks as much as it did is in nobody's way: it has its vote already.
    func testWhoLacksEntries() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            try await cluster.expectAllApplied(on: 3, after: "it became a learner")
            try await cluster.sleep(for: .milliseconds(150))
            let absent = (leader + 1) % 3
            for server in [3, absent] { cluster.servers.crash(server) }
            try await cluster.write(many: 150)
            let promoted = Membership(voters: .majority([0, 1, 2, 3]))
            try cluster.expect(
                .lagging(3), to: promoted, at: leader, for: "S3 has been down for 150 entries, whatever it had before")
            cluster.servers.start(3)
            try await cluster.expectAllApplied(on: 3, after: "it was started")
            try await cluster.sleep(for: .milliseconds(150))
            for number in 1...100 { _ = cluster.servers.submit("just before \(number)", to: leader) }
            let end = cluster.servers.inspect(leader)?.lastIndex ?? 0
            try cluster.expect(
                .accepted(index: end + 1), to: promoted, at: leader,
                for: "S3 lacks 100 entries, and S\(absent), which lacks more, has its vote already")
            try await cluster.write()
        }
    }

    /// A server is removed, and hears of it. Then it gets its vote back, and hears nothing of that. The leader crashes,
    /// and nobody can be elected without that vote.
    func testARemovedServerIsNeeded() {
        let all = Voters.majority([0, 1, 2, 3])
        members(MemberServer.self, servers: 4, first: all, points: 5) { cluster in
            let leader = try await cluster.settle()
            let removed = (leader + 1) % 4
            let rest = (0..<4).filter { $0 != removed }
            try await cluster.commit(Membership(voters: .majority(rest)))
            try await cluster.sleep(for: .milliseconds(150))
            cluster.servers.setLink(from: leader, to: removed, isUp: false)
            try await cluster.commit(Membership(voters: .majority(rest), learners: [removed]))
            // The whole log is so short that it doesn't lack too much.
            let index = try await cluster.accept(Membership(voters: all)).index
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                rest.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            cluster.servers.crash(leader)
            cluster.servers.heal()
            try await cluster.write()
        }
    }

    /// Only the old voters have heard that they have no vote any more when the leader crashes, and they have heard it
    /// twice. Their logs are longer than those of all new ones, so that one of them must lead once more, until the new
    /// ones have agreed. It needs two of their votes, and at first there is one. With every other seed the old voters
    /// become learners instead of leaving. They aren't those that the cluster began with.
    func testOldVotersAreStillNeeded() {
        members(MemberServer.self, servers: 6, first: .majority([0]), points: 5) { cluster in
            let (old, new) = (trio(0), trio(1))
            try await cluster.change(to: Membership(voters: old))
            let leader = try await cluster.settle()
            try await cluster.commit(Membership(voters: old, learners: new.servers))
            try await cluster.commit(Membership(voters: .all([old, new])))
            for server in new.servers { cluster.servers.setLink(from: leader, to: server, isUp: false) }
            // Their answers are lost, so that the next command comes together with the membership once more.
            let unanswered = cluster.messages.drop(.replies(from: Set(old.servers), to: [leader]))
            let learners = cluster.world.seed % 2 == 0 ? old.servers : []
            let index = try await cluster.accept(Membership(voters: new, learners: learners)).index
            // Who sends them nothing any more is right as well.
            let isKnown = try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                old.servers.allSatisfy { cluster.membership(of: $0)?.index == index }
            }
            if isKnown, let last = cluster.servers.submit("after the membership", to: leader)?.index {
                try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                    old.servers.allSatisfy { cluster.servers.inspect($0)?.lastIndex == last }
                }
            }
            cluster.servers.crash(leader)
            for server in new.servers.dropFirst() { cluster.servers.disconnect(server) }
            cluster.servers.heal()
            unanswered.end()
            try await cluster.sleep(for: .seconds(2))
            for server in new.servers { cluster.servers.connect(server) }
            try await cluster.write()
            try await cluster.expectLeaderWithVote()
        }
    }

    /// The leader becomes a learner. It leads on until the others have agreed to that. Then one of them must lead, and
    /// it learns. That one gives up its vote, too, and restarts before anybody has heard of it: its log is the longest,
    /// so it must lead once more. With every other seed it leaves instead of becoming a learner.
    func testTheLeaderBecomesALearner() {
        members(MemberServer.self, servers: 3, points: 4) { cluster in
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            try await cluster.commit(Membership(voters: .majority(others), learners: [leader]))
            try await cluster.expectLeaderWithVote()
            try await cluster.write()
            try await cluster.expectAllApplied(on: leader, after: "another led, and it was a learner")
            let successor = try await cluster.leader()
            let last = Voters.majority(others.filter { $0 != successor })
            let learners = cluster.world.seed % 2 == 0 ? [leader, successor].sorted() : [leader]
            cluster.servers.disconnect(successor)
            _ = cluster.propose(Membership(voters: last, learners: learners), at: successor)
            try await cluster.sleep(for: .milliseconds(50))
            cluster.servers.restart(successor)
            cluster.servers.connect(successor)
            try await cluster.expectLeader(afterRestartOf: successor)
            try await cluster.write(within: .seconds(10))
            try await cluster.expectLeaderWithVote()
        }
    }

    /// A server is down when it becomes a learner, and when it gets a vote: the log is still short. It finds that in a
    /// snapshot, and must lead when nobody else can.
    func testAVoteInASnapshot() {
        members(MemberServer.self, servers: 4, points: 4) { cluster in
            cluster.servers.crash(3)
            _ = try await cluster.settle()
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            try await cluster.commit(Membership(voters: .majority([0, 1, 2, 3])))
            cluster.servers.snapshotInterval = 10
            try await cluster.write(many: 50)
            cluster.servers.start(3)
            try await cluster.expectAllApplied(on: 3, after: "it was started")
            try await cluster.elect(3).end()
            try await cluster.write()
        }
    }

    /// A server is down while all other members change and the log becomes a snapshot. It goes by what the snapshot
    /// says, also after a restart.
    func testASnapshotTellsTheMembers() {
        members(MemberServer.self, servers: 5, points: 6) { cluster in
            cluster.servers.snapshotInterval = 10
            let absent = (try await cluster.settle() + 1) % 3
            let new = Voters.majority([absent, 3, 4])
            cluster.servers.crash(absent)
            try await cluster.commit(Membership(voters: trio(0), learners: [3, 4]))
            try await cluster.commit(Membership(voters: .all([trio(0), new])))
            try await cluster.commit(Membership(voters: new))
            let successor = try await cluster.leader(among: new.servers)
            try await cluster.write(many: 50)
            // The last thing that the snapshot stands for is a membership.
            cluster.servers.snapshotInterval = 1
            try await cluster.commit(Membership(voters: new, learners: [(absent + 1) % 3]))
            cluster.servers.start(absent)
            try await cluster.expectAllApplied(on: absent, after: "it was started")
            cluster.servers.restart(absent)
            for server in 0..<5 where server == successor || !new.contains(server) { cluster.servers.crash(server) }
            try await cluster.write(among: new.servers)
        }
    }
}

extension MemberCluster {
    /// Somebody who has a vote must lead in the end: who leads without one does so only until the others have agreed to
    /// the membership that takes it away.
    fileprivate func expectLeaderWithVote() async throws {
        world.enforces(.seconds(5), .goalNotReached)
        let hasVote = try await world.wait(within: .seconds(5)) {
            leaders.first.map { membership(of: $0)?.membership.voters.contains($0) == true } ?? false
        }
        if hasVote { return }
        throw LabFailure(
            .goalNotReached, nodes: leaders, section: "6",
            message: """
                whoever leads has no vote by the last membership, and 5 s after that was committed it still leads, or \
                nobody does. \(situation)
                """,
            question: """
                A leader that has no vote in the new configuration steps down when the others have agreed to that. \
                Does it also if the entry is its predecessor's, or makes it a learner?
                """)
    }

    /// One of two voters has restarted, and only its own log says that it has no vote any more. Somebody must lead.
    fileprivate func expectLeader(afterRestartOf leaving: Int) async throws {
        world.enforces(.seconds(30), .noLeader)
        if try await world.wait(within: .seconds(30), until: { !leaders.isEmpty }) { return }
        throw LabFailure(
            .noLeader, nodes: [leaving], section: "6",
            message: """
                S\(leaving) appended a membership in which it has no vote, and restarted before anybody had heard of \
                it. Its log is the longest, so nobody else can win. All servers run and are connected, and none was \
                elected in 30 s. \(situation)
                """,
            question: """
                Who has only just lost its vote stands for election until it knows that this is committed. How does a \
                server find out after a restart that it had one by the membership before the last?
                """)
    }

    /// A server of three that has lost its disk is removed, and added again. What it had answered before arrives then.
    fileprivate func replaceDisk(of lost: Int, at leader: Int, before late: MessageRule) async throws {
        let rest = Voters.majority((0..<3).filter { $0 != lost })
        try await commit(Membership(voters: rest))
        servers.replaceDisk(of: lost)
        let unheard = messages.drop(.requests(from: [leader], to: [lost]))
        servers.start(lost)
        try expect(
            .lagging(lost), to: Membership(voters: trio(0)), at: leader,
            for: "it was removed, and nothing is known of its log since: its disk is new")
        try await commit(Membership(voters: rest, learners: [lost]))
        late.end()
        try await sleep(for: .milliseconds(20))
        try expect(
            .lagging(lost), to: Membership(voters: trio(0)), at: leader,
            for: "its disk is new, and it has heard nothing")
        unheard.end()
        try await commit(Membership(voters: trio(0)))
        try await write()
    }
}
