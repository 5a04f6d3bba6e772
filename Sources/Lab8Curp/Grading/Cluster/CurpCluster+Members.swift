import Harness
import LabKit

// Scenarios in which the members change.

extension CurpCluster {
    /// A leader sets out for other members, and the new ones stay learners. A client knows the view of that time.
    /// - Returns: what keeps them from their votes, until it ends.
    public func holdLearners(
        onTheWayTo goal: [Int], in reign: Reign, _ client: CurpClient<Clerk>
    ) async throws -> MessageRule {
        // Who lacks over 100 entries gets no vote (Lab 7), and they do as long as the leader hears nothing else.
        for number in 1...110 { try await client.put("y", "\(number)") }
        let learners = goal.filter { membership(of: reign.leader)?.contains($0) == false }
        let progress = messages.hold(.replies(from: Set(learners), to: [reign.leader]))
        change(to: goal, at: reign.leader)
        // There may be a view for it, or none before they have their votes.
        try await world.wait(within: .seconds(1)) { inspect(reign.leader)?.view ?? .none > reign.view }
        try await client.put("y", "now it knows that view")
        return progress
    }

    /// The members are changing, so a client must not go on as long as the leader can't commit its command.
    /// - Parameter interlude: what happens before the leader hears the others again.
    /// - Throws: `unexpectedAnswer`.
    public func expectNoFastPath(
        for client: CurpClient<Clerk>, at leader: Int, then interlude: () -> Void = {}
    ) async throws {
        let answers = messages.hold(.replies(from: Set(others(than: leader)), to: [leader]))
        let attempt = client.begin { try await $0.append("x", "\(self.lastIndex(at: leader)) ") }
        try await sleep(for: latency * 6)
        try expectOpen(attempt, because: "its command isn't committed, and the change of the members isn't over")
        interlude()
        answers.end()
        try await world.wait(within: .seconds(10)) { attempt.isOver }
        try await expect(attempt, roundTrips: 1000, since: "all servers can talk again")
    }

    /// Servers were replaced: who goes by the old members is refused.
    /// - Throws: `wronglyAccepted`.
    public func expectOnlyNewMembers(_ script: ScriptedClient, in reign: Reign, after last: View) async throws {
        func expectRefusal(_ isAccepted: Bool, by server: Int, _ command: CurpCommand) throws {
            try expectNotAccepted(
                isAccepted, by: server, command, though: "its client named the view of the old members",
                question: """
                    A client that knows the old members counts those. What makes a view another one, besides its term?
                    """)
        }
        let command = script.command(.put("1"), at: "old members")
        for witness in others(than: reign.leader) where membership(of: reign.leader)?.contains(witness) == true {
            let reply = await script.record(command, at: [witness], in: last)[0]
            try expectRefusal(reply == .accepted, by: witness, command)
        }
        guard case .accepted = await script.propose(command, to: reign.leader, in: last) else { return }
        try expectRefusal(true, by: reign.leader, command)
    }

    /// A leader removes itself. A command comes after the last change, and isn't committed with it. The leader steps
    /// down, and hears of no newer term: whoever waits there must be told all the same.
    /// - Throws: `unanswered`.
    public func waitInALeaderThatLeaves(members: [Int]) async throws {
        defer { messages.endAll() }
        guard let leader = newestLeader(among: members) else { return }
        let (reign, script) = (reign(of: leader), makeScript())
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
        _ = await script.propose(command, to: leader, in: reign.view)
        Task { await script.sync(command.id, at: leader) }
        try await sleep(for: latency * 2)
        agreement.end()
        // Who needs more than these answers to step down still leads, and there is nothing to see.
        guard try await world.wait(within: .seconds(1), until: { servers.status(of: leader)?.isLeader == false })
        else { return }
        try await expect(answered, toReach: asked, by: leader, who: "has removed itself and stepped down in its term")
    }
}
