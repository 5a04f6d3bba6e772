import SimulatedWorld
import Simulation

// A new snapshot corrects a leader's wrong idea of a follower, and so hides it. This ending stops the snapshots.
extension Adversary {
    /// Whether the run ends with `refuseAcrossTerms`. A stream of its own leaves the other runs as they are.
    var endsWithRefusal: Bool {
        guard model.hasSnapshots, hasTime else { return false }
        var stream: ChoiceStream = world.stream(for: "late refusal")
        return stream.chance(1.0 / 6) && !world.leavesOut("faults")
    }

    /// Holds a request to a follower that needs a snapshot, until its sender leads a later term. The follower then
    /// refuses it with the leader's own term. One request is enough, so this also reaches a leader that never has two
    /// under way.
    func refuseAcrossTerms() async throws {
        try await settle()
        guard let leader = target.leaders.first, target.servers.count > 2,
            let laggard = dice.pick(from: target.others(than: leader))
        else { return }
        moveNumber += 1
        let number: Int = moveNumber
        let toLaggard: MessageFaults.Links = { $0 == leader && $1 == laggard && !$2 }
        try await compact(at: leader, without: laggard)
        say("the next request of \(world.names[leader]) to \(world.names[laggard]) will be late")
        messages.capture = (number, toLaggard)
        try await wait(.milliseconds(1500)) { [messages] in messages.late.contains { $0.move == number } }
        messages.capture = nil

        connect(laggard, to: [leader], from: [])
        try await startElection(at: laggard)
        try await wait(.milliseconds(50)) { [target] in !target.leads(leader) }
        guard !target.leads(leader) else { return }
        try await elect(leader, excluding: [], asksAll: true)
        say("the requests of \(world.names[leader]) to \(world.names[laggard]) are lost")
        messages.isBlocked = toLaggard
        releaseLate(1) { $0.move == number }
        try await waitForRoundTrips(2)
    }

    /// Makes the leader take the run's last snapshot, which covers entries that a follower has missed.
    private func compact(at leader: Int, without laggard: Int) async throws {
        say("\(world.names[laggard]) cannot communicate with the other servers")
        messages.isBlocked = { sender, receiver, _ in sender == laggard || receiver == laggard }
        for _ in 0..<dice.number(in: 2...4) { try await complete(.write, at: leader) }
        try await waitForRoundTrips(2)
        target.holdSnapshots?(true)
        target.takeSnapshot?(target.index(of: leader))
        try await waitForRoundTrips(1)
    }
}
