import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

// Membership changes.
extension RecoveryTests {
    /// Delivers records one at a time to six servers. The command must complete exactly when five have it.
    func testASuperquorumOfSix() {
        curp(CurpServer.self, Clerk.self, servers: 6, points: 4) { try await $0.needSuperquorum() }
    }

    /// Asks a new leader to change the members before it has collected the records. A completed command must not be
    /// lost.
    func testMembersMustWait() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, points: 5) { cluster in
            let client = cluster.makeClient()
            let other = cluster.makeClient()
            _ = try await cluster.settle(client)
            let active = try await cluster.settle(other)

            // A command completes without reaching the followers' logs, and the leader crashes.
            let log = cluster.holdLog(of: active.leader)
            try await client.append("x", "1 ")
            let reports = cluster.messages.hold(.replies(to: Collect.self, from: [0, 1, 2]))
            cluster.servers.crash(active.leader)
            log.lose()
            log.end()

            // The new leader is still waiting for the records when it is asked to replace two members.
            let leader = try await cluster.waitForQuestions(among: [0, 1, 2], [reports])
            let follower = [0, 1, 2].first { $0 != leader && $0 != active.leader }!
            cluster.change(to: [follower, 3, 4], at: leader)

            // Give a faulty leader time to make the change before recovery. The next leader would then collect the new
            // members' empty records, and lose the command.
            try await cluster.world.wait(within: .seconds(2)) { cluster.inspect(3)?.view ?? .none > active.view }

            // The records arrive, and the command must be recovered.
            reports.end()
            try await other.expect("1 ", at: "x")
        }
    }

    /// A new leader is asked to add a member, and is deposed before its view opens. When it leads again, it must not
    /// add that member.
    func testAGoalOfLongAgo() {
        curp(CurpServer.self, Clerk.self, servers: 4, members: 3, points: 4) { cluster in
            let reelection = cluster.world.mark("a leader that was deposed before its view opened is elected again")

            // A new leader is asked to add S3 while it waits for the records.
            let first = try await cluster.settle(cluster.makeClient())
            let reports = cluster.messages.hold(.replies(to: Collect.self, from: [0, 1, 2]))
            cluster.servers.restart(first.leader)
            let leader = try await cluster.waitForQuestions(among: [0, 1, 2], [reports])
            cluster.change(to: [0, 1, 2, 3], at: leader)

            // It is cut off and replaced before its view opens.
            let others = [0, 1, 2].filter { $0 != leader }
            cluster.servers.partition([[leader], others])
            reports.lose()
            reports.end()
            _ = try await cluster.servers.waitForLeader(among: others, within: .seconds(5))
            cluster.servers.heal()
            let last = try await cluster.waitForView(after: first.view)

            // No other server can be elected now.
            let silence = cluster.messages.drop(.requests(from: Set(others), to: Set(0..<4)))
            var isElected = try await cluster.servers.waitForLeader(among: [leader], within: .seconds(5)) != nil
            if !isElected {
                isElected = try await cluster.servers.forceElection(of: leader)
            }
            silence.end()
            // The election may fail if the previous leader refuses its vote.
            guard isElected else { return }
            reelection.reach()

            // Its view opens this time, and it must not pursue the old goal.
            _ = try await cluster.waitForView(after: last.view)
            try await cluster.expectNoMember(3, by: leader)
        }
    }

    /// Replaces a server while clients write. Commands for the old view must be refused, and gets must not count the
    /// removed server.
    ///
    /// The removed server still believes in a leader that has since been deposed.
    func testAServerIsReplaced() {
        curp(CurpServer.self, Clerk.self, servers: 4, members: 3, points: 6) { cluster in
            let writer = cluster.makeClient()
            let late = cluster.makeClient()
            let script = cluster.makeScript()
            let visitor = cluster.makeClient()
            for client in [writer, visitor] { _ = try await cluster.settle(client) }
            let active = try await cluster.settle(late)
            let others = cluster.others(than: active.leader).filter { $0 != 3 }

            // This server will be removed. Its slow clock delays its election timeout.
            cluster.servers.setClockRate(0.05, of: others[1])
            cluster.change(to: [active.leader, others[0], 3].sorted(), at: active.leader)
            var expected = ""
            while cluster.inspect(active.leader)?.view.membership == 0, cluster.world.now < .zero + .seconds(20) {
                try await writer.append("x", "\(expected.count % 10)")
                expected += "\(expected.count % 10)"
            }

            // The new view is open, and commands for the old one must be refused.
            var next = try await cluster.waitForView(after: active.view)
            try await cluster.expectOnlyNewMembers(script, in: next, after: active.view)

            // The members elect another leader. Only the removed server still confirms the old one.
            let reader = cluster.makeClient()
            try await reader.put("y", "1")
            // Let the old leader execute that put, so that it can answer a get immediately.
            try await cluster.sleep(for: cluster.latency * 10)
            let cutOff = [next.leader, others[1]]
            cluster.servers.partition([cutOff, (0..<4).filter { !cutOff.contains($0) }])
            let blockedRequests = cluster.messages.drop(.requests(from: [writer.machine], to: Set(cutOff)))
            try await writer.put("y", "2")
            blockedRequests.end()
            try await reader.expect("2", at: "y")

            // This client knows only the old members, and two of those three are on the old leader's side.
            try await visitor.expect("2", at: "y")

            // The removed server crashes and the network heals. A client that missed the change must still be served.
            cluster.servers.crash(others[1])
            cluster.servers.heal()
            next = try await cluster.waitForView(after: next.view)
            try await late.append("x", "!")
            try await late.expect(expected + "!", at: "x")
            try await cluster.expectQuiet()

            // The next append is only in the leader's log. After the crash, two of three members are left.
            let log = cluster.holdLog(of: next.leader)
            try await cluster.expectFastPath(since: "nothing conflicts with it") {
                try await late.append("x", "!")
            }
            cluster.servers.crash(next.leader)
            log.lose()
            log.end()
            try await writer.expect(expected + "!!", at: "x")
        }
    }

    /// Replaces all members. A clerk that knows only the old ones must find the new leader, and a leader that leaves
    /// must answer waiting requests.
    ///
    /// Neither of two old members points to the new leader: the old leader names none, and the server after it still
    /// names the old leader.
    func testThoseWhoHaveLeftAreAsked() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 3, points: 4) { cluster in
            // S3 and S5 replace all members. One old member stops receiving requests, and so keeps naming the old
            // leader.
            let late = cluster.makeClient()
            let leader = try await cluster.settle(late).leader
            let believer = (leader + 1) % 3
            cluster.servers.setClockRate(0.05, of: believer)
            cluster.change(to: [3, 5], at: leader)
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: leader)?.voters == .majority([3, 5])
            }
            let silence = cluster.messages.drop(.requests(from: Set(0..<6), to: [believer]))
            _ = try await cluster.servers.waitForLeader(among: [3, 5], within: .seconds(5))

            // A client that knows only the old members must find the new leader within 5 s.
            let attempt = late.begin { try await $0.append("x", "1") }
            cluster.world.enforces(.seconds(5), .unanswered)
            let isOver = try await cluster.world.wait(within: .seconds(5)) { attempt.isOver }
            silence.end()
            guard isOver else {
                throw LabFailure(
                    .unanswered, nodes: [late.machine], section: "3.4",
                    message: """
                        \(cluster.world.names[late.machine]) knew only the old members, which have all left, and its \
                        append did not return within 5 s. All new members are running and reachable. \
                        \(cluster.situation)
                        """,
                    question: """
                        Removed servers may name each other as the leader, or name no leader. Does the clerk \
                        eventually try every server?
                        """)
            }
            try await late.expect("1", at: "x")

            // The new leader removes itself too, and must answer the requests that wait in it.
            try await cluster.waitInALeaderThatLeaves(members: [3, 5])
        }
    }

    /// Shrinks the cluster to one member. It must complete commands on its own, and recover from its own record after a
    /// restart.
    func testOneMemberIsLeft() {
        curp(CurpServer.self, Clerk.self, servers: 3, members: 2, points: 4) { cluster in
            let client = cluster.makeClient()
            var active = try await cluster.settle(client)

            // The leader becomes the only member. Its own record is a superquorum, so a write must take one round trip.
            cluster.change(to: [active.leader], at: active.leader)
            active = try await cluster.waitForView(after: active.view)
            try await client.append("x", "1 ")
            try await cluster.expect(roundTrips: 1, since: "the only member has it on record") {
                try await client.append("x", "2 ")
            }

            // It restarts, and must open a new view on its own without losing a write.
            cluster.servers.restart(active.leader)
            active = try await cluster.waitForView(after: active.view)
            try await client.append("x", "3 ")
            try await client.expect("1 2 3 ", at: "x")
        }
    }

    /// Holds back the commit of a membership change. No command may take the fast path until the new members' marker is
    /// executed.
    func testMembersAreChanging() {
        curp(CurpServer.self, Clerk.self, servers: 4, members: 3, points: 5) { cluster in
            let oldView = cluster.world.mark(
                "a command for the old members' view arrives as the new members are committed")
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            let active = try await cluster.settle(client)

            // The leader appends the new membership, but cannot commit it while the replies are held.
            let followers = cluster.others(than: active.leader).filter { $0 != 3 }
            let goal = [active.leader, followers[0], 3].sorted()
            cluster.change(to: goal, at: active.leader)
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: active.leader)?.voters == .majority(goal)
            }
            let answers = cluster.messages.hold(
                .replies(from: Set(cluster.others(than: active.leader)), to: [active.leader]))

            // A command must not complete in the meantime.
            let attempt = client.begin { try await $0.append("x", "1") }
            try await cluster.sleep(for: cluster.latency * 6)
            try cluster.expectOpen(
                attempt, whileMembersChangeAt: active.leader,
                because: """
                    its command is not committed and the membership is changing, so the servers that elect the next \
                    leader may not have it on record
                    """)

            // The change has just been committed, so the new members' view cannot have begun.
            let command = script.command(.put("1"), at: "k")
            let question = cluster.messages.hold(.requests(Propose.self, from: [script.machine]))
            let view = cluster.leaderView(of: active.leader).view
            async let reply = script.propose(command, to: active.leader, in: view)
            try await cluster.sleep(for: .microseconds(100))
            answers.end()
            try await cluster.sleep(for: .microseconds(100))
            question.end()
            oldView.reach(if: cluster.voters(of: view) != .majority(goal))

            // Accepting is correct if the solution committed without the held replies and has already
            // opened the new view.
            if case .accepted = await reply, cluster.voters(of: view) != .majority(goal),
                cluster.membership(of: active.leader)?.voters == .majority(goal)
            {
                try cluster.expectNotAccepted(
                    true, by: active.leader, command,
                    though: """
                        its client counts the old members, while the new members are already committed and could \
                        elect a leader that does not recover it
                        """,
                    question: """
                        Does the fast path stay off until the new view's marker is executed, and not only until the \
                        change is committed?
                        """)
            }

            // The waiting command must complete now that the change is committed.
            try await cluster.expect(attempt, roundTrips: 50, since: "the change can be committed again")
        }
    }

    /// Restarts the leader in the middle of a membership change. Neither it nor the next leader may use the fast path.
    func testHalfwayToNewMembers() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 3, points: 5) { cluster in
            let halfway = cluster.world.mark("a new leader opens its view in a joint configuration")
            let client = cluster.makeClient()
            let active = try await cluster.settle(client)

            // The new servers become learners, and then the leader starts to change the voters.
            let requests = cluster.holdRequests(of: [3, 4, 5], to: active.leader)
            try await cluster.holdLearners(onTheWayTo: [3, 4, 5], in: active, client).end()
            requests.end()
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: active.leader)?.voters != .majority([0, 1, 2])
            }

            // A command must not complete while the followers' replies are held. The leader then restarts.
            try await cluster.expectNoFastPath(for: client, at: active.leader) {
                cluster.servers.restart(active.leader)
            }

            // The next leader must keep the fast path off too.
            let leader = try await cluster.settle(client).leader
            // Check only in a joint configuration. The new leader may have finished the change, and some
            // solutions never use one.
            guard case .all = cluster.membership(of: leader)?.voters else { return }
            halfway.reach()
            try await cluster.expectNoFastPath(for: client, at: leader)
        }
    }

    /// A leader opens a second view in its term and crashes. The next leader has not executed that marker, but must
    /// recover that view's commands.
    ///
    /// The second view begins because a server leaves.
    func testTwoViewsOfOneTerm() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 5, points: 5) { cluster in
            let election = cluster.world.mark("a server that has not executed the term's second marker is elected")
            let script = cluster.makeScript()

            // One of five members leaves, and the leader opens a second view.
            let first = try await cluster.settle(cluster.makeClient())
            let followers = (0..<5).filter { $0 != first.leader }
            let late = followers[0]
            let staying = followers[1...2]
            cluster.change(to: (staying + [late, first.leader]).sorted(), at: first.leader)
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .microseconds(100)) {
                cluster.leaderView(of: first.leader).view > first.view
            }

            // From now on `late` receives nothing, so it does not learn that the marker is committed.
            let isolation = [
                cluster.messages.hold(.requests(from: [first.leader], to: [late])),
                cluster.messages.drop(.requests(from: [late], to: Set(cluster.others(than: late)))),
            ]
            let active = cluster.leaderView(of: first.leader)
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                staying.allSatisfy { cluster.inspect($0)?.view == active.view }
            }

            // `late` cannot be elected without the marker in its log.
            guard cluster.lastIndex(at: late) == cluster.lastIndex(at: active.leader) else { return }

            // A command completes in the second view and the leader crashes. `late` is elected, and must recover that
            // command.
            let isElected = try await cluster.lose(active, to: late, isolatedBy: isolation, script)
            election.reach(if: isElected)
        }
    }

    /// Partitions the leader with two learners while the voters elect another. A get must not count the learners as
    /// confirming the old leader.
    func testLearnersDoNotCount() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, points: 5) { cluster in
            let writer = cluster.makeClient()
            let reader = cluster.makeClient()
            _ = try await cluster.settle(writer)
            let active = try await cluster.settle(reader)

            // S3 and S4 become learners, and are cut off together with the leader.
            let requests = cluster.holdRequests(of: [3, 4], to: active.leader)
            let progress = try await cluster.holdLearners(onTheWayTo: Array(0..<5), in: active, reader)
            let cutOff = [3, 4, active.leader]
            cluster.servers.partition([cutOff, (0..<3).filter { $0 != active.leader }])

            // The other two voters elect a leader and complete a write.
            let blockedRequests = cluster.messages.drop(.requests(from: [writer.machine], to: Set(cutOff)))
            try await writer.put("x", "1")
            blockedRequests.end()

            // The reader knows only the old leader, which still reaches three of five servers. Its get must see the
            // write.
            try await reader.expect("1", at: "x")
            progress.end()
            requests.end()
        }
    }

    /// A server learns of two new members from a snapshot. It must report them to a clerk that knows only the old
    /// members.
    func testASnapshotTellsOfNewMembers() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, maxRaftState: 2000, points: 5) { cluster in
            let client = cluster.makeClient()
            let late = cluster.makeClient()
            _ = try await cluster.settle(late)
            let active = try await cluster.settle(client)

            // While one member is down, two servers join and the log is compacted.
            let absent = (0..<3).first { $0 != active.leader }!
            cluster.servers.crash(absent)
            cluster.change(to: Array(0..<5), at: active.leader)
            try await cluster.world.wait(within: .seconds(5)) {
                cluster.membership(of: active.leader)?.voters == .majority(Array(0..<5))
            }
            _ = try await cluster.waitForView(after: active.view)
            for number in 1...60 { try await client.put("y", "\(number), and more, so that the log grows") }

            // That member restarts, and catches up from the snapshot.
            cluster.servers.start(absent)
            _ = try await cluster.settle(client)

            // The server must still know the new members after a restart.
            cluster.servers.restart(absent)
            _ = try await cluster.settle(client)

            // A clerk that knows three members sends a command, and at first receives only that server's reply.
            let answers = cluster.messages.hold(.replies(from: Set(cluster.others(than: absent)), to: [late.machine]))
            let attempt = late.begin { try await $0.append("x", "1") }
            try await cluster.sleep(for: cluster.latency * 3)
            answers.end()

            // The invariants check that the clerk counts all five members.
            try await cluster.expect(attempt, roundTrips: 2000, since: "all servers can be reached")
            try await late.append("x", "2")
            try await late.expect("12", at: "x")
        }
    }

    /// While five members become three, the old leader keeps a majority of the old members. A get must still see the
    /// new leader's write.
    ///
    /// Two of the three remaining members have the last change and elect the new leader. The old leader and the two
    /// departing servers do not know that.
    func testAGetWhileMembersChange() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 5, points: 5) { cluster in
            let split = cluster.world.mark("the remaining members have the last change before the leader is cut off")
            let writer = cluster.makeClient()
            let reader = cluster.makeClient()
            _ = try await cluster.settle(writer)
            let leader = try await cluster.settle(reader).leader

            // The leader appends the final membership. The two other remaining members receive it, but their replies
            // are held.
            let others = (0..<5).filter { $0 != leader }
            let staying = Array(others.prefix(2))
            let leaving = Array(others.suffix(2))
            let goal = (staying + [leader]).sorted()
            cluster.change(to: goal, at: leader)
            func knows(_ server: Int) -> Bool { cluster.membership(of: server)?.voters == .majority(goal) }
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) { knows(leader) }
            let agreement = cluster.messages.hold(.replies(from: Set(others), to: [leader]))
            let isKnown = try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                staying.allSatisfy(knows)
            }
            split.reach(if: isKnown)

            // The leader is cut off with the two departing servers. The other two elect a leader and complete a write.
            cluster.servers.partition([leaving + [leader], staying])
            agreement.lose()
            agreement.end()
            let blockedRequests = cluster.messages.drop(.requests(from: [writer.machine], to: Set(leaving + [leader])))
            try await writer.put("x", "1")
            blockedRequests.end()

            // The reader has not learned of the new leader. Its get must see the write.
            try await reader.expect("1", at: "x")
        }
    }
}
