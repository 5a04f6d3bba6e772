import LabRPC
import SimulatedWorld

// Reconnecting every server can hide a liveness bug, because a spare server may unblock the others. So some runs first
// reconnect only a minimal ("bare") quorum. The idea is from TigerBeetle's liveness mode.
extension Adversary {
    /// The quorum fails if it has not finished after `total`, and no progress counter changed in the last `quiet` of
    /// that time. No lab's requirement allows more time than this.
    private static let patience: (total: Duration, quiet: Duration) = (.seconds(30), .seconds(20))

    /// Connects a smallest quorum of each group, cuts off the other servers, and ends all other faults.
    /// - Throws: the demand's failure if the connected servers make no progress.
    func healBareQuorums(demanding demand: ProgressRequirement) async throws {
        guard !world.leavesOut("faults") else { return }
        let needed = hasTime && dice.chance(0.8) ? try await leaveBehind() : []
        let groups = targets.indices.filter { index in !targets[..<index].contains { $0 === targets[index] } }
            .map { targets[$0] }
        for group in groups { group.servers.forEach(group.boot) }
        let quorums = groups.compactMap { bareQuorum(of: $0, with: needed.filter($0.contains)) }
        let connected = quorums.flatMap(\.self)
        let cutOff = groups.flatMap(\.servers).filter { !connected.contains($0) }
        guard quorums.count == groups.count, !cutOff.isEmpty else { return }
        endFaults(except: cutOff, saying: "all faults end, but \(names(cutOff)) cannot communicate at all")

        let start = world.now
        let isDone = Flag()
        world.spawn { [world, work = demand.work] in
            do {
                try await work(connected)
                isDone.isSet = true
            } catch {
                if let failure = error as? LabFailure, !world.ignores(failure) { world.fail(failure) }
            }
        }
        // Stop waiting if a membership change means that the connected servers are no longer a quorum.
        let isExcused = { isDone.isSet || !zip(groups, quorums).allSatisfy { $0.isQuorum($1) } }
        if try await world.wait(within: Self.patience.total - Self.patience.quiet, until: isExcused) { return }
        let milestones = demand.milestones()
        if try await world.wait(within: Self.patience.quiet, until: isExcused) { return }
        guard !isExcused(), demand.milestones() == milestones else { return }
        let problem = """
            \(names(connected)) were connected and formed a quorum\(groups.count > 1 ? " of each group" : ""), with \
            \(names(cutOff)) cut off. All other faults had ended, but \(demand.lack) within \
            \(Self.patience.total.inSeconds) s.
            """
        let waiting: [Int] = demand.waiting()
        throw LabFailure(
            demand.kind, nodes: waiting.isEmpty ? connected : waiting, since: start,
            message: [problem, demand.situation()].filter { !$0.isEmpty }.joined(separator: " "),
            question: demand.question
        ).citing(demand.requirement)
    }

    /// Runs writes while one server's messages are lost, so that the others have a stale view of that server.
    /// - Returns: the servers that the quorum should include.
    private func leaveBehind() async throws -> [Int] {
        try await settle()
        let target = target
        let leader = target.leaders.first ?? anyServer()
        guard let laggard = dice.pick(from: target.voters(for: leader).filter { $0 != leader }) else { return [] }
        let receives = dice.chance(0.7)
        say("\(world.names[laggard]) cannot \(receives ? "send to" : "communicate with") the other servers")
        messages.isBlocked = { sender, receiver, _ in sender == laggard || !receives && receiver == laggard }
        // Suspend snapshots, because sending one would correct the leader's stale `nextIndex` for the laggard.
        target.holdSnapshots?(true)
        defer { target.holdSnapshots?(false) }
        for _ in 0..<dice.pick(1, 1, 2, 4) { try await complete(.write, at: leader) }
        if receives, target.hasLeaders {
            let committed = target.view(of: leader)?.commitIndex ?? 0
            try await wait(.milliseconds(250)) { target.view(of: laggard)?.commitIndex ?? 0 >= committed }
            try await waitForRoundTrips(1)
            target.takeSnapshot?(target.index(of: laggard))
        }
        return dice.chance(0.8) ? [laggard, leader] : [laggard]
    }

    /// Draws a minimal quorum, with the given servers if possible. Nil if the group has none.
    private func bareQuorum(of group: Target, with needed: [Int]) -> [Int]? {
        let subsets = group.servers.reduce([[Int]()]) { subsets, server in subsets + subsets.map { $0 + [server] } }
        let quorums = subsets.filter(group.isQuorum)
        let bare = quorums.filter { quorum in !quorums.contains { $0 != quorum && $0.allSatisfy(quorum.contains) } }
        return dice.pick(from: bare.filter { needed.allSatisfy($0.contains) }) ?? dice.pick(from: bare)
    }
}

/// Blocks every message to or from some servers. The isolation is total, because basic Raft need not make progress
/// while a partly connected server can disrupt elections.
final class Isolation: ArrivalGate {
    private let servers: [Int]

    init(of servers: [Int]) { self.servers = servers }

    func cutsOff(_ server: Int, from caller: Int) -> Bool {
        servers.contains(server) || servers.contains(caller)
    }

    func blocks(_ message: Message) -> Bool { servers.contains(message.sender) || servers.contains(message.receiver) }

    func fate(ofArriving message: Message) -> ArrivalFate { blocks(message) ? .blocked : .delivered }
}
