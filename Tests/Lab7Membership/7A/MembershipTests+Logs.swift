import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// A membership takes effect with its log entry, and is undone when that entry is removed.
extension MembershipTests {
    /// A snapshot replaces the log of a deposed leader that has an uncommitted membership. That server must return to
    /// the snapshot's membership.
    ///
    /// The test puts the entry before the end of the snapshot, well after it, exactly at it, and directly after it.
    func testASnapshotTakesAChangeBack() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            for (count, distance) in [(0, nil), (200, nil), (20, 0), (20, 1)] {
                // The leader is cut off, and appends a membership that no other server receives.
                let leader = try await cluster.settle()
                cluster.servers.disconnect(leader)
                for number in 0..<count { _ = cluster.servers.submit("in vain \(number)", to: leader) }
                _ = cluster.propose(Membership(voters: trio(0), learners: [3]), at: leader)

                // The next leader takes snapshots, at a chosen distance from that entry in the last two cases.
                let index = cluster.servers.inspect(leader)?.lastIndex ?? count
                cluster.servers.snapshotInterval = distance.map { index - $0 } ?? 10
                try await cluster.write(many: 50)

                // The first leader returns and catches up. An invariant checks which membership it uses.
                cluster.servers.connect(leader)
                try await cluster.expectAllApplied(on: leader, after: "it was reconnected")
                try await cluster.write()
            }
        }
    }

    /// Overwrites a membership that is the only entry after a snapshot. The server must return to the snapshot's
    /// membership.
    func testTheMembersBeforeASnapshot() {
        members(MemberServer.self, servers: 5, points: 5) { cluster in
            let boundary = cluster.world.mark("a membership follows an entry that all voters have")

            // S3 becomes a learner, and the servers take a snapshot after every entry.
            let leader = try await cluster.settle()
            let others = (0..<5).filter { $0 != leader }
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            cluster.servers.snapshotInterval = 1
            _ = cluster.servers.submit("the last of the snapshot", to: leader)
            let end = cluster.servers.inspect(leader)?.lastIndex ?? 0

            // The replies are now in flight. Drop the leader's next requests.
            let isReplicated = try await cluster.world.wait(within: .seconds(1), lookingEvery: .microseconds(500)) {
                (0..<3).allSatisfy { cluster.servers.inspect($0)?.lastIndex == end }
            }
            boundary.reach(if: isReplicated)
            let blockedRequests = cluster.messages.drop(.requests(from: [leader], to: Set(others)))
            _ = cluster.propose(Membership(voters: trio(0), learners: [3, 4]), at: leader)
            try await cluster.sleep(for: .milliseconds(20))

            // The others do not compact their logs, so the old leader's entry is overwritten by one of theirs.
            cluster.servers.snapshotInterval = 1000
            try await cluster.write(among: others, despite: leader)
            blockedRequests.end()
            try await cluster.expectAllApplied(on: leader, after: "its requests were delivered again")
            try await cluster.write()
        }
    }

    /// Sends a follower a snapshot that ends before the last membership in its log. The follower must keep that
    /// membership.
    ///
    /// The follower has the whole log, but its replies are lost. With odd seeds, the snapshot ends directly before the
    /// membership.
    func testTheMembersAfterASnapshot() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            let olderSnapshot = cluster.world.mark("the leader's snapshot ends before a membership that a follower has")

            // Prepare to lose one follower's replies, so that the leader does not learn what it has.
            let leader = try await cluster.settle()
            let other = (leader + 1) % 3
            let answers = MessageMatch.replies(from: [other], to: [leader])
            // Some leaders keep only one request in flight. Hold one reply until all entries are appended, so that
            // such a leader sends them in one batch.
            let heartbeat = cluster.messages.hold(answers)
            try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                heartbeat.heldCount > 0
            }
            // Delay the commit, so that the leader does not compact the entries before it sends them.
            let commit = cluster.messages.hold(.replies(from: [(leader + 2) % 3], to: [leader]))

            // The follower receives eight commands and a membership, but its replies are lost.
            let unanswered = cluster.messages.drop(answers)
            let start = cluster.servers.inspect(leader)?.lastIndex ?? 0
            for number in 1...8 { _ = cluster.servers.submit("command \(number)", to: leader) }
            _ = cluster.propose(Membership(voters: trio(0), learners: [3]), at: leader)
            let end = cluster.servers.inspect(leader)?.lastIndex
            // Make the snapshot end among these commands. No second snapshot is due, so the membership
            // stays in the log.
            let last = start + (cluster.world.seed % 2 == 0 ? 5 : 8)
            cluster.servers.snapshotInterval = last
            heartbeat.end()
            let isReplicated = try await cluster.world.wait(
                within: .milliseconds(200), lookingEvery: .microseconds(500)
            ) {
                cluster.servers.inspect(other)?.lastIndex == end
            }

            // The follower does not learn yet that these entries are committed.
            let blockedRequests = cluster.messages.drop(.requests(from: [leader], to: [other]))
            commit.end()
            let isCompacted = try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                cluster.servers.inspect(leader)?.snapshotIndex == last
            }
            olderSnapshot.reach(if: isReplicated && isCompacted)

            // The leader can now send only its snapshot. An invariant checks that the follower keeps the later
            // membership.
            for rule in [unanswered, blockedRequests] { rule.end() }
            try await cluster.expectAllApplied(on: other, after: "its link to S\(leader) was restored")
        }
    }

    /// Two leaders append different memberships at the same index. The deposed leader must switch to the surviving one,
    /// even when it counts votes.
    func testTwoMembershipsAtOneIndex() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            // S3 becomes a learner. The leader is cut off, and the others elect a new one.
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            cluster.servers.disconnect(leader)
            try await cluster.write(among: others)
            let rival = try await cluster.leader(among: others)
            let friend = others.first { $0 != rival }!

            // The old leader's log is padded to the same length, and each leader appends a different membership.
            let length = cluster.servers.inspect(rival)?.lastIndex
            let end = cluster.servers.inspect(leader)?.lastIndex
            for index in (end ?? 0)..<max(length ?? 0, end ?? 0) {
                _ = cluster.servers.submit("in vain after \(index)", to: leader)
            }
            _ = cluster.propose(Membership(voters: .majority([leader, friend])), at: leader)
            try await cluster.commit(Membership(voters: .majority([0, 1, 2, 3])))

            // The old leader returns, and its entry is overwritten.
            cluster.servers.connect(leader)
            try await cluster.expectAllApplied(on: leader, after: "it was reconnected")

            // Two of four voters are left, and must elect no leader. Only the overwritten membership
            // makes them a quorum.
            for server in [rival, 3] { cluster.servers.crash(server) }
            try await cluster.sleep(for: .seconds(2))

            // With a third voter, the cluster must commit again.
            cluster.servers.start(rival)
            try await cluster.write()
        }
    }

    /// A server is down during 130 membership changes. It must catch up, however the entries are split into requests.
    func testManyChangesAreMissed() {
        members(MemberServer.self, servers: 4, points: 4) { cluster in
            // One voter is down while a learner is added and removed 65 times.
            let leader = try await cluster.settle()
            let absent = (leader + 1) % 3
            cluster.servers.crash(absent)
            for number in 1...130 {
                try await cluster.commit(Membership(voters: trio(0), learners: number % 2 == 1 ? [3] : []))
            }

            // It restarts, and must apply the whole log.
            cluster.servers.start(absent)
            try await cluster.expectAllApplied(on: absent, after: "it was started")
        }
    }
    /// A follower receives two changes, and a new leader overwrites only the second. The follower must return to the
    /// first.
    ///
    /// The follower restarts in between.
    func testOneOfTwoChangesStays() {
        let voters = Voters.majority(Array(0..<5))
        members(MemberServer.self, servers: 6, first: voters, points: 4) { cluster in
            // The first change is committed while one follower is down.
            let bothChanges = cluster.world.mark("a follower receives both changes before the second is overwritten")
            let leader = try await cluster.settle()
            let absent = (leader + 1) % 5
            let others = (0..<6).filter { $0 != leader && $0 != absent }
            cluster.servers.crash(absent)
            try await cluster.commit(Membership(voters: voters, learners: [5]))

            // That follower is left alone with the leader, and receives both the first change and a second one.
            cluster.servers.partition([[leader, absent], others])
            _ = cluster.propose(Membership(voters: voters), at: leader)
            cluster.servers.start(absent)
            let hasBoth = try await cluster.world.wait(within: .milliseconds(300), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: absent) == cluster.membership(of: leader)
            }
            bothChanges.reach(if: hasBoth)

            // The restart discards anything that it kept only in memory.
            cluster.servers.restart(absent)

            // The majority elects a leader that has only the first change, and overwrites the second when the network
            // heals.
            try await cluster.write(among: others)
            cluster.servers.heal()
            try await cluster.expectAllApplied(on: absent, after: "it was reconnected")
            try await cluster.write()
        }
    }

    /// Delivers an old AppendEntries after the follower has received a newer membership. The follower must keep that
    /// membership.
    func testALateRequest() {
        members(MemberServer.self, servers: 4, points: 4) { cluster in
            // One request to a follower is held.
            let lateRequest = cluster.world.mark("an old request reaches a follower that has a newer membership")
            let leader = try await cluster.settle()
            let other = (leader + 1) % 3
            let requests = MessageMatch.requests(from: [leader], to: [other])
            let late = cluster.messages.hold(requests)
            _ = cluster.servers.submit("late", to: leader)
            try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                late.heldCount > 0
            }

            // Later requests are delivered normally.
            let rest = cluster.messages.delay(requests, by: .zero)

            // The follower receives a new membership.
            let index = try await cluster.accept(Membership(voters: trio(0), learners: [3])).index
            let isKnown = try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: other)?.index == index
            }
            lateRequest.reach(if: isKnown && late.heldCount > 0)

            // The old request arrives, and must not remove that entry.
            for rule in [late, rest] { rule.end() }
            try await cluster.write()
            try await cluster.expectAllApplied(on: other, after: "a delayed request arrived")
        }
    }
}
