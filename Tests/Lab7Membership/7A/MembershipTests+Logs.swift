import Lab7MembershipGrading
import Lab7MembershipSolution
import LabKit

// A membership is an entry of the log: it comes with it, and goes with it.
extension MembershipTests {
    /// A leader that is cut off appends a membership. Meanwhile the log of the others becomes a snapshot, which takes
    /// the place of that entry, too. By what it tells, the first members are still the last. The entry stands before
    /// the snapshot's end, then behind it, then it is the very last that the snapshot replaces, then the first after.
    func testASnapshotTakesAChangeBack() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            for (count, distance) in [(0, nil), (200, nil), (20, 0), (20, 1)] {
                let leader = try await cluster.settle()
                cluster.servers.disconnect(leader)
                for number in 0..<count { _ = cluster.servers.submit("in vain \(number)", to: leader) }
                _ = cluster.propose(Membership(voters: trio(0), learners: [3]), at: leader)
                let index = cluster.servers.inspect(leader)?.lastIndex ?? count
                cluster.servers.snapshotInterval = distance.map { index - $0 } ?? 10
                try await cluster.write(many: 50)
                cluster.servers.connect(leader)
                try await cluster.expectAllApplied(on: leader, after: "it could hear the others again")
                try await cluster.write()
            }
        }
    }

    /// A leader's log becomes a snapshot, and the only entry behind it is a newer membership, which is taken back. Then
    /// the members of the snapshot count again.
    func testTheMembersBeforeASnapshot() {
        members(MemberServer.self, servers: 5, points: 5) { cluster in
            let leader = try await cluster.settle()
            let others = (0..<5).filter { $0 != leader }
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            cluster.servers.snapshotInterval = 1
            _ = cluster.servers.submit("the last of the snapshot", to: leader)
            let end = cluster.servers.inspect(leader)?.lastIndex ?? 0
            // Now the answers to that are under way, and what comes next isn't heard.
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .microseconds(500)) {
                (0..<3).allSatisfy { cluster.servers.inspect($0)?.lastIndex == end }
            }
            let unheard = cluster.messages.drop(.requests(from: [leader], to: Set(others)))
            _ = cluster.propose(Membership(voters: trio(0), learners: [3, 4]), at: leader)
            try await cluster.sleep(for: .milliseconds(20))
            // The others keep their logs, and the leader has to give up its entry for one of theirs.
            cluster.servers.snapshotInterval = 1000
            try await cluster.write(among: others)
            unheard.end()
            try await cluster.expectAllApplied(on: leader, after: "it could be heard again")
            try await cluster.write()
        }
    }

    /// A server has the whole log, but its answers are lost. So it is sent a snapshot, which ends before the last
    /// membership in its log, with every other seed right before it. That one still counts.
    func testTheMembersAfterASnapshot() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            let leader = try await cluster.settle()
            let other = (leader + 1) % 3
            let unanswered = cluster.messages.drop(.replies(from: [other], to: [leader]))
            let start = cluster.servers.inspect(leader)?.lastIndex ?? 0
            for number in 1...8 { _ = cluster.servers.submit("command \(number)", to: leader) }
            _ = cluster.propose(Membership(voters: trio(0), learners: [3]), at: leader)
            let end = cluster.servers.inspect(leader)?.lastIndex
            // The snapshot ends among these commands, and the next one is due only after the membership.
            let last = start + (cluster.world.seed % 2 == 0 ? 5 : 8)
            cluster.servers.snapshotInterval = last
            try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .microseconds(500)) {
                cluster.servers.inspect(other)?.lastIndex == end
            }
            // It doesn't hear yet that they are committed.
            let unheard = cluster.messages.drop(.requests(from: [leader], to: [other]))
            try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                cluster.servers.inspect(leader)?.snapshotIndex == last
            }
            for rule in [unanswered, unheard] { rule.end() }
            try await cluster.expectAllApplied(on: other, after: "it and S\(leader) could hear each other again")
        }
    }

    /// Two leaders have a membership each, at the same index. Who had the one that is taken back goes by the other from
    /// then on, also when it counts votes.
    func testTwoMembershipsAtOneIndex() {
        members(MemberServer.self, servers: 4, points: 5) { cluster in
            let leader = try await cluster.settle()
            let others = (0..<3).filter { $0 != leader }
            try await cluster.commit(Membership(voters: trio(0), learners: [3]))
            cluster.servers.disconnect(leader)
            try await cluster.write(among: others)
            let rival = try await cluster.leader(among: others)
            let friend = others.first { $0 != rival }!
            let (length, end) = (cluster.servers.inspect(rival)?.lastIndex, cluster.servers.inspect(leader)?.lastIndex)
            for index in (end ?? 0)..<max(length ?? 0, end ?? 0) {
                _ = cluster.servers.submit("in vain after \(index)", to: leader)
            }
            _ = cluster.propose(Membership(voters: .majority([leader, friend])), at: leader)
            try await cluster.commit(Membership(voters: .majority([0, 1, 2, 3])))
            cluster.servers.connect(leader)
            try await cluster.expectAllApplied(on: leader, after: "it could hear the others again")
            // Two of four are left. By what was taken back they would be enough.
            for server in [rival, 3] { cluster.servers.crash(server) }
            try await cluster.sleep(for: .seconds(2))
            cluster.servers.start(rival)
            try await cluster.write()
        }
    }

    /// A server is down while the members change more than a hundred times. It finds them all in the log, whatever
    /// requests that comes in.
    func testManyChangesAreMissed() {
        members(MemberServer.self, servers: 4, points: 4) { cluster in
            let leader = try await cluster.settle()
            let absent = (leader + 1) % 3
            cluster.servers.crash(absent)
            for number in 1...130 {
                try await cluster.commit(Membership(voters: trio(0), learners: number % 2 == 1 ? [3] : []))
            }
            cluster.servers.start(absent)
            try await cluster.expectAllApplied(on: absent, after: "it was started")
        }
    }
    /// A server was down while the members changed, and finds that change and a second one in the log of a leader that
    /// is cut off with it. The others elect another leader, which takes back the second only.
    func testOneOfTwoChangesStays() {
        let voters = Voters.majority(Array(0..<5))
        members(MemberServer.self, servers: 6, first: voters, points: 4) { cluster in
            let leader = try await cluster.settle()
            let absent = (leader + 1) % 5
            let others = (0..<6).filter { $0 != leader && $0 != absent }
            cluster.servers.crash(absent)
            try await cluster.commit(Membership(voters: voters, learners: [5]))
            cluster.servers.partition([[leader, absent], others])
            _ = cluster.propose(Membership(voters: voters), at: leader)
            cluster.servers.start(absent)
            try await cluster.world.wait(within: .milliseconds(300), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: absent) == cluster.membership(of: leader)
            }
            // What it had in memory doesn't help.
            cluster.servers.restart(absent)
            try await cluster.write(among: others)
            cluster.servers.heal()
            try await cluster.expectAllApplied(on: absent, after: "it could hear the others again")
            try await cluster.write()
        }
    }

    /// A request is late. When it comes, its entries are long in the follower's log, and so is a membership behind
    /// them, which still counts.
    func testALateRequest() {
        members(MemberServer.self, servers: 4, points: 4) { cluster in
            let leader = try await cluster.settle()
            let other = (leader + 1) % 3
            let requests = MessageMatch.requests(from: [leader], to: [other])
            let late = cluster.messages.hold(requests)
            _ = cluster.servers.submit("late", to: leader)
            try await cluster.world.wait(within: .milliseconds(200), lookingEvery: .milliseconds(1)) {
                late.heldCount > 0
            }
            // What is sent from now on goes its way.
            let rest = cluster.messages.delay(requests, by: .zero)
            let index = try await cluster.accept(Membership(voters: trio(0), learners: [3])).index
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: other)?.index == index
            }
            for rule in [late, rest] { rule.end() }
            try await cluster.write()
            try await cluster.expectAllApplied(on: other, after: "a late request had come")
        }
    }
}
