import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

// Views of other members.
extension RecoveryTests {
    /// As members come and go, there may be six of them: five must have a command on record.
    func testASuperquorumOfSix() {
        curp(CurpServer.self, Clerk.self, servers: 6, points: 4) { try await $0.needSuperquorum() }
    }

    /// A new leader is asked for other members before it has heard what is on record.
    func testMembersMustWait() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, points: 5) { cluster in
            let (client, other) = (cluster.makeClient(), cluster.makeClient())
            _ = try await cluster.settle(client)
            let reign = try await cluster.settle(other)
            let log = cluster.holdLog(of: reign.leader)
            try await client.append("x", "1 ")
            let reports = cluster.messages.hold(.replies(to: Collect.self, from: [0, 1, 2]))
            cluster.servers.crash(reign.leader)
            log.lose()
            log.end()
            let leader = try await cluster.waitForQuestions(among: [0, 1, 2], [reports])
            let follower = [0, 1, 2].first { $0 != leader && $0 != reign.leader }!
            cluster.change(to: [follower, 3, 4], at: leader)
            // If it begins at once, it has a successor by then, which was told by those who have nothing.
            try await cluster.world.wait(within: .seconds(2)) { cluster.inspect(3)?.view ?? .none > reign.view }
            reports.end()
            try await other.expect("1 ", at: "x")
        }
    }

    /// A new leader is asked for a fourth member before it has heard what is on record, and deposed. When it leads
    /// again, nobody has asked it since, and the members stay.
    func testAGoalOfLongAgo() {
        curp(CurpServer.self, Clerk.self, servers: 4, members: 3, points: 4) { cluster in
            let first = try await cluster.settle(cluster.makeClient())
            let reports = cluster.messages.hold(.replies(to: Collect.self, from: [0, 1, 2]))
            cluster.servers.restart(first.leader)
            let leader = try await cluster.waitForQuestions(among: [0, 1, 2], [reports])
            cluster.change(to: [0, 1, 2, 3], at: leader)
            let others = [0, 1, 2].filter { $0 != leader }
            cluster.servers.partition([[leader], others])
            reports.lose()
            reports.end()
            _ = try await cluster.servers.waitForLeader(among: others, within: .seconds(5))
            cluster.servers.heal()
            let last = try await cluster.waitForView(after: first.view)
            // Nobody else can lead now.
            let silence = cluster.messages.drop(.requests(from: Set(others), to: Set(0..<4)))
            let successor = try await cluster.servers.waitForLeader(among: [leader], within: .seconds(5))
            silence.end()
            // It may have no luck, if the last leader gives no votes.
            guard successor != nil else { return }
            _ = try await cluster.waitForView(after: last.view)
            try await cluster.expectNoMember(3, by: leader)
        }
    }

    /// A server is replaced by another while clients write, who know the old members.
    func testAServerIsReplaced() {
        curp(CurpServer.self, Clerk.self, servers: 4, members: 3, points: 6) { cluster in
            let (writer, late, script) = (cluster.makeClient(), cluster.makeClient(), cluster.makeScript())
            let visitor = cluster.makeClient()
            for client in [writer, visitor] { _ = try await cluster.settle(client) }
            let reign = try await cluster.settle(late)
            let others = cluster.others(than: reign.leader).filter { $0 != 3 }
            // This one will be removed. It is slow to notice that it hears from nobody any more.
            cluster.servers.setClockRate(0.05, of: others[1])
            cluster.change(to: [reign.leader, others[0], 3].sorted(), at: reign.leader)
            var expected = ""
            while cluster.inspect(reign.leader)?.view.membership == 0, cluster.world.now < .zero + .seconds(20) {
                try await writer.append("x", "\(expected.count % 10)")
                expected += "\(expected.count % 10)"
            }
            var next = try await cluster.waitForView(after: reign.view)
            try await cluster.expectOnlyNewMembers(script, in: next, after: reign.view)
            // The members elect another leader. Of the old one only the removed server says that it still leads.
            let reader = cluster.makeClient()
            try await reader.put("y", "1")
            // The old leader has executed that, and so can answer a get at once.
            try await cluster.sleep(for: cluster.latency * 10)
            let cutOff = [next.leader, others[1]]
            cluster.servers.partition([cutOff, (0..<4).filter { !cutOff.contains($0) }])
            let unheard = cluster.messages.drop(.requests(from: [writer.machine], to: Set(cutOff)))
            try await writer.put("y", "2")
            unheard.end()
            try await reader.expect("2", at: "y")
            // This one knows the old members only, and two of these three are on the old leader's side.
            try await visitor.expect("2", at: "y")
            cluster.servers.crash(others[1])
            cluster.servers.heal()
            next = try await cluster.waitForView(after: next.view)
            try await late.append("x", "!")
            try await late.expect(expected + "!", at: "x")
            try await cluster.expectQuiet()
            // Only the leader has this in its log, and two of three members are left.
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

    /// All three members give way to two others. A client knows nothing of that, and asks those who have left: the old
    /// leader knows nobody who leads, and the next one has heard nothing since, and takes that one for the leader.
    /// At last the new leader leaves, too, while somebody waits in it.
    func testThoseWhoHaveLeftAreAsked() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 3, points: 4) { cluster in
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
            let attempt = late.begin { try await $0.append("x", "1") }
            cluster.world.enforces(.seconds(5), .unanswered)
            let isOver = try await cluster.world.wait(within: .seconds(5)) { attempt.isOver }
            silence.end()
            guard isOver else {
                throw LabFailure(
                    .unanswered, nodes: [late.machine], section: "3.4",
                    message: """
                        a client that knows only the members of before, who have all left, has asked for 5 s and has \
                        not found the new ones. All of these run, and it can reach them. \(cluster.situation)
                        """,
                    question: """
                        Whom does the clerk ask when a server refuses and names nobody who leads? Those who have left \
                        may send it to each other for ever: does every server have its turn?
                        """)
            }
            try await late.expect("1", at: "x")
            try await cluster.waitInALeaderThatLeaves(members: [3, 5])
        }
    }

    /// Of two members one is left. It decides all by itself, and must find what is on its own record when it starts.
    func testOneMemberIsLeft() {
        curp(CurpServer.self, Clerk.self, servers: 3, members: 2, points: 4) { cluster in
            let client = cluster.makeClient()
            var reign = try await cluster.settle(client)
            cluster.change(to: [reign.leader], at: reign.leader)
            reign = try await cluster.waitForView(after: reign.view)
            try await client.append("x", "1 ")
            try await cluster.expect(roundTrips: 1, since: "the only member has it on record") {
                try await client.append("x", "2 ")
            }
            cluster.servers.restart(reign.leader)
            reign = try await cluster.waitForView(after: reign.view)
            try await client.append("x", "3 ")
            try await client.expect("1 2 3 ", at: "x")
        }
    }

    /// The last change of the members is in the log, and not committed. Some go by the old ones, some by the new.
    func testMembersAreChanging() {
        curp(CurpServer.self, Clerk.self, servers: 4, members: 3, points: 5) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let reign = try await cluster.settle(client)
            let followers = cluster.others(than: reign.leader).filter { $0 != 3 }
            let goal = [reign.leader, followers[0], 3].sorted()
            cluster.change(to: goal, at: reign.leader)
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: reign.leader)?.voters == .majority(goal)
            }
            let answers = cluster.messages.hold(
                .replies(from: Set(cluster.others(than: reign.leader)), to: [reign.leader]))
            let attempt = client.begin { try await $0.append("x", "1") }
            try await cluster.sleep(for: cluster.latency * 6)
            try cluster.expectOpen(
                attempt,
                because: """
                    its command isn't committed, and the members are changing: those who may elect the next leader \
                    need not have it on record
                    """)
            // Just now the change is committed, and the view of the new members can't have begun.
            let command = script.command(.put("1"), at: "k")
            let question = cluster.messages.hold(.requests(Propose.self, from: [script.machine]))
            let view = cluster.reign(of: reign.leader).view
            async let reply = script.propose(command, to: reign.leader, in: view)
            try await cluster.sleep(for: .microseconds(100))
            answers.end()
            try await cluster.sleep(for: .microseconds(100))
            question.end()
            if case .accepted = await reply {
                try cluster.expectNotAccepted(
                    true, by: reign.leader, command,
                    though: """
                        its client counts the old members, and the change to new ones is committed, so that these can \
                        elect a leader that finds nothing of it
                        """,
                    question: """
                        When may commands be completed in one round trip again: when the change is committed, or when \
                        the marker of the view with the new members is executed?
                        """)
            }
            try await cluster.expect(attempt, roundTrips: 50, since: "the change can be committed again")
        }
    }

    /// The members are in the middle of their way, where old and new ones may decide together. Nothing is completed in
    /// one round trip, neither with the leader that began it nor with the next.
    func testHalfwayToNewMembers() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 3, points: 5) { cluster in
            let client = cluster.makeClient()
            let reign = try await cluster.settle(client)
            try await cluster.holdLearners(onTheWayTo: [3, 4, 5], in: reign, client).end()
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                cluster.membership(of: reign.leader)?.voters != .majority([0, 1, 2])
            }
            try await cluster.expectNoFastPath(for: client, at: reign.leader) { cluster.servers.restart(reign.leader) }
            let leader = try await cluster.settle(client).leader
            // A new leader may have gone on by itself, and some ways never lead over two groups.
            guard case .all = cluster.membership(of: leader)?.voters else { return }
            try await cluster.expectNoFastPath(for: client, at: leader)
        }
    }

    /// A server has left, so the leader has opened a second view in its term. Its successor has that marker in the log,
    /// and has not executed it.
    func testTwoViewsOfOneTerm() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 5, points: 5) { cluster in
            let script = cluster.makeScript()
            let first = try await cluster.settle(cluster.makeClient())
            let followers = (0..<5).filter { $0 != first.leader }
            let (late, staying) = (followers[0], followers[1...2])
            cluster.change(to: (staying + [late, first.leader]).sorted(), at: first.leader)
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .microseconds(100)) {
                cluster.reign(of: first.leader).view > first.view
            }
            // From now on it hears nothing, and so not that the marker is committed.
            let deafness = [
                cluster.messages.hold(.requests(from: [first.leader], to: [late])),
                cluster.messages.drop(.requests(from: [late], to: Set(cluster.others(than: late)))),
            ]
            let reign = cluster.reign(of: first.leader)
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                staying.allSatisfy { cluster.inspect($0)?.view == reign.view }
            }
            // Without the marker in its log nobody would elect it.
            guard cluster.lastIndex(at: late) == cluster.lastIndex(at: reign.leader) else { return }
            try await cluster.lose(reign, to: late, whoWasDeafBy: deafness, script)
        }
    }

    /// Two servers are to join, and lack so much of the log that they have no vote yet. They know the leader's term,
    /// and not that the members have elected another.
    func testLearnersDoNotCount() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, points: 5) { cluster in
            let (writer, reader) = (cluster.makeClient(), cluster.makeClient())
            _ = try await cluster.settle(writer)
            let reign = try await cluster.settle(reader)
            let progress = try await cluster.holdLearners(onTheWayTo: Array(0..<5), in: reign, reader)
            let cutOff = [3, 4, reign.leader]
            cluster.servers.partition([cutOff, (0..<3).filter { $0 != reign.leader }])
            let unheard = cluster.messages.drop(.requests(from: [writer.machine], to: Set(cutOff)))
            try await writer.put("x", "1")
            unheard.end()
            try await reader.expect("1", at: "x")
            progress.end()
        }
    }

    /// A server was down when two others joined, and knows of them by a snapshot. A client that knows the old members
    /// hears of the new ones from that server first.
    func testASnapshotTellsOfNewMembers() {
        curp(CurpServer.self, Clerk.self, servers: 5, members: 3, maxRaftState: 2000, points: 5) { cluster in
            let (client, late) = (cluster.makeClient(), cluster.makeClient())
            _ = try await cluster.settle(late)
            let reign = try await cluster.settle(client)
            let absent = (0..<3).first { $0 != reign.leader }!
            cluster.servers.crash(absent)
            cluster.change(to: Array(0..<5), at: reign.leader)
            try await cluster.world.wait(within: .seconds(5)) {
                cluster.membership(of: reign.leader)?.voters == .majority(Array(0..<5))
            }
            _ = try await cluster.waitForView(after: reign.view)
            for number in 1...60 { try await client.put("y", "\(number), and more, so that the log grows") }
            cluster.servers.start(absent)
            _ = try await cluster.settle(client)
            // It doesn't need to hear of them again.
            cluster.servers.restart(absent)
            _ = try await cluster.settle(client)
            let answers = cluster.messages.hold(.replies(from: Set(cluster.others(than: absent)), to: [late.machine]))
            let attempt = late.begin { try await $0.append("x", "1") }
            try await cluster.sleep(for: cluster.latency * 3)
            answers.end()
            // The rules see to it that it counts all five.
            try await cluster.expect(attempt, roundTrips: 2000, since: "all servers can be reached")
            try await late.append("x", "2")
            try await late.expect("12", at: "x")
        }
    }

    /// Five members become three. Two of these have the last change in their logs, and have elected another leader. The
    /// old one doesn't know it, nor do the two that are to leave. These three were a majority of the old members.
    func testAGetWhileMembersChange() {
        curp(CurpServer.self, Clerk.self, servers: 6, members: 5, points: 5) { cluster in
            let (writer, reader) = (cluster.makeClient(), cluster.makeClient())
            _ = try await cluster.settle(writer)
            let leader = try await cluster.settle(reader).leader
            let others = (0..<5).filter { $0 != leader }
            let (staying, leaving) = (Array(others.prefix(2)), Array(others.suffix(2)))
            let goal = (staying + [leader]).sorted()
            cluster.change(to: goal, at: leader)
            func knows(_ server: Int) -> Bool { cluster.membership(of: server)?.voters == .majority(goal) }
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) { knows(leader) }
            let agreement = cluster.messages.hold(.replies(from: Set(others), to: [leader]))
            try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                staying.allSatisfy(knows)
            }
            cluster.servers.partition([leaving + [leader], staying])
            agreement.lose()
            agreement.end()
            let unheard = cluster.messages.drop(.requests(from: [writer.machine], to: Set(leaving + [leader])))
            try await writer.put("x", "1")
            unheard.end()
            try await reader.expect("1", at: "x")
        }
    }
}
