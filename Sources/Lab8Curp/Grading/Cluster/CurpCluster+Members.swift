import Harness
import LabKit

// Scenarios in which the members change.

extension CurpCluster {
    /// Starts a membership change and keeps the new servers as learners. The client learns the view of that moment.
    /// - Returns: the rule that holds the learners' replies. They can become voters once it ends.
    package func holdLearners(
        onTheWayTo goal: [Int], in active: LeaderView, _ client: CurpClient<Clerk>
    ) async throws -> MessageRule {
        // A server that lags by over 100 entries cannot become a voter (Lab 7). While the learners' replies are held,
        // the leader must assume that they lag that far.
        for number in 1...110 { try await client.put("y", "\(number)") }
        let learners = goal.filter { membership(of: active.leader)?.contains($0) == false }
        let progress = messages.hold(.replies(from: Set(learners), to: [active.leader]))
        change(to: goal, at: active.leader)
        // A solution may or may not open a view before the learners become voters.
        try await world.wait(within: .seconds(1)) { inspect(active.leader)?.view ?? .none > active.view }
        try await client.put("y", "now it knows that view")
        return progress
    }

    /// Holds the requests of some servers to the leader, because a server may answer with a request of its own.
    package func holdRequests(of learners: Set<Int>, to leader: Int) -> MessageRule {
        messages.hold(.requests(from: learners, to: [leader]))
    }

    /// Checks that during a membership change a command does not complete until the leader can commit it.
    /// - Parameter interlude: runs before the followers' replies are released.
    /// - Throws: `unexpectedAnswer`.
    package func expectNoFastPath(
        for client: CurpClient<Clerk>, at leader: Int, then interlude: () -> Void = {}
    ) async throws {
        let answers = messages.hold(.replies(from: Set(others(than: leader)), to: [leader]))
        let attempt = client.begin { try await $0.append("x", "\(self.lastIndex(at: leader)) ") }
        try await sleep(for: latency * 6)
        try expectOpen(
            attempt, whileMembersChangeAt: leader,
            because: "its command is not committed, and the membership change has not finished")
        interlude()
        answers.end()
        try await world.wait(within: .seconds(10)) { attempt.isOver }
        try await expect(attempt, roundTrips: 1000, since: "all servers can communicate again")
    }

    /// Checks that a background operation has not finished, if the leader is in the middle of a change of voters.
    /// - Parameter reason: why it cannot have finished. It follows "but" in the report.
    /// - Throws: `unexpectedAnswer`, or `goalNotReached` if the change has not begun.
    package func expectOpen(_ attempt: Attempt, whileMembersChangeAt leader: Int, because reason: String) throws {
        guard attempt.isOver else { return }
        let asked: Int = leader
        let leader = newestLeader(among: servers.runningServers) ?? leader
        guard let last = membership(of: leader)?.voters, last != voters(of: .none) else {
            throw LabFailure(
                .goalNotReached, nodes: [leader], section: "6",
                message: """
                    S\(asked) was asked to change the members, but \
                    \(leader == asked ? "it" : "the new leader S\(leader)") still has the first voters. \(situation)
                    """,
                question: "Does change(to:) pass the goal to MemberServer once the leader's view is open?")
        }
        // The change may be over, and then the new view has a fast path again.
        if case .majority = last, last == voters(of: leaderView(of: leader).view) { return }
        try expectOpen(attempt, because: reason)
    }

    /// Checks that, after a membership change, all members refuse commands for the previous view.
    /// - Throws: `wronglyAccepted`.
    package func expectOnlyNewMembers(_ script: ScriptedClient, in active: LeaderView, after last: View) async throws {
        func expectRefusal(_ isAccepted: Bool, by server: Int, _ command: CurpCommand) throws {
            try expectNotAccepted(
                isAccepted, by: server, command, though: "its client named the view of the old members",
                question: """
                    A clerk in the old view counts a superquorum of the old members. Does the server compare the \
                    view's membership index as well as its term?
                    """)
        }
        let command = script.command(.put("1"), at: "old members")
        for witness in others(than: active.leader) where membership(of: active.leader)?.contains(witness) == true {
            let reply = await script.record(command, at: [witness], in: last)[0]
            try expectRefusal(reply == .accepted, by: witness, command)
        }
        guard case .accepted = await script.propose(command, to: active.leader, in: last) else { return }
        try expectRefusal(true, by: active.leader, command)
    }

    /// A leader removes itself while a later command is still pending. It steps down without seeing a newer term, and
    /// must still reply to the waiting requests.
    /// - Throws: `unanswered`.
    package func waitInALeaderThatLeaves(members: [Int]) async throws {
        let departure = world.mark("a leader removes itself and steps down while a command waits in it")
        defer { messages.endAll() }
        guard let leader = newestLeader(among: members) else { return }
        let active = leaderView(of: leader)
        let script = makeScript()
        let rest = members.filter { $0 != leader }
        messages.drop(.requests(from: Set(others(than: leader)), to: [leader]))
        change(to: rest, at: leader)
        func knows(_ server: Int) -> Bool { membership(of: server)?.voters == .majority(rest) }
        try await world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) { knows(leader) }
        let agreement = messages.hold(.replies(from: Set(rest), to: [leader]))
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) { rest.allSatisfy(knows) }
        messages.drop(.requests(from: [leader], to: Set(rest)))
        let asked = messages.count(.requests(from: [script.machine], to: [leader]))
        let answered = messages.count(.replies(from: [leader], to: [script.machine]))
        let command = script.command(.put("1"), at: "left")
        _ = await script.propose(command, to: leader, in: active.view)
        Task { await script.sync(command.id, at: leader) }
        try await sleep(for: latency * 2)
        agreement.end()
        // A solution that needs more replies to step down is still the leader, so there is nothing to check.
        guard try await world.wait(within: .seconds(1), until: { servers.status(of: leader)?.isLeader == false })
        else { return }
        departure.reach()
        try await expect(
            answered, toReach: asked, by: leader, who: "removed itself and stepped down without a term change")
    }
}
