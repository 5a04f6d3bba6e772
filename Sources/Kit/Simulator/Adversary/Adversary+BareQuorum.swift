import LabRPC
import SimulatedWorld

// Reconnecting every server can hide a liveness bug, because a spare server may unblock the others. So some runs first
// reconnect only a minimal ("bare") quorum. The idea is from TigerBeetle's liveness mode.
extension Adversary {
    /// The quorum fails if it has not finished after `total`, and no progress counter changed in the last `quiet` of
    /// that time. No lab's requirement allows more time than this.
    private static let patience: (total: Duration, quiet: Duration) = (.seconds(30), .seconds(20))

    private static let questionOfStranding: String = """
        A leader that is cut off still accepts requests, but can commit none. Does its caller go on to the next \
        server, both after no reply and after a reply such as "timed out"?
        """

    /// Connects a smallest quorum of each group, cuts off the other servers, and ends all other faults.
    /// - Throws: the demand's failure if the connected servers make no progress.
    func healBareQuorums(demanding demand: ProgressRequirement) async throws {
        guard !world.leavesOut("faults") else { return }
        let strands: Bool = model.strandsLeaders && hasTime && dice.chance(0.4)
        if strands { try await settle() }
        let needed = !strands && hasTime && dice.chance(0.8) ? try await leaveBehind() : []
        let groups = targets.indices.filter { index in !targets[..<index].contains { $0 === targets[index] } }
            .map { targets[$0] }
        for group in groups { group.servers.forEach(group.boot) }
        let quorums = groups.compactMap { group in
            bareQuorum(of: group, with: needed.filter(group.contains), without: strands ? group.leaders.first : nil)
        }
        let connected = quorums.flatMap(\.self)
        let cutOff = groups.flatMap(\.servers).filter { !connected.contains($0) }
        guard quorums.count == groups.count, !cutOff.isEmpty else { return }
        let hasStrandedLeader: Bool = strands && groups.flatMap(\.leaders).contains(where: cutOff.contains)
        let lack: String =
            strands
            ? "can communicate only outside \(groups.count > 1 ? "their groups" : "the group")"
            : "cannot communicate at all"
        endFaults(
            except: Isolation(of: cutOff, within: strands ? groups : nil),
            saying: "all faults end, but \(names(cutOff)) \(lack)")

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
        if hasStrandedLeader, groups.flatMap(\.leaders).filter(cutOff.contains).contains(where: demand.mayRefuse) {
            return
        }
        let problem = """
            \(names(connected)) were connected and formed a quorum\(groups.count > 1 ? " of each group" : ""), with \
            \(names(cutOff)) cut off\(strands ? " from them, but still within the clients' reach" : ""). \
            All other faults had ended, but \(demand.lack) within \
            \(Self.patience.total.inSeconds) s.
            """
        let waiting: [Int] = demand.waiting()
        throw LabFailure(
            demand.kind, nodes: waiting.isEmpty ? connected : waiting, since: start,
            message: [problem, demand.situation()].filter { !$0.isEmpty }.joined(separator: " "),
            question: hasStrandedLeader ? "\(Self.questionOfStranding) \(demand.question)" : demand.question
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

    /// Draws a minimal quorum, with and without the given servers if possible. Nil if the group has none.
    private func bareQuorum(of group: Target, with needed: [Int], without avoided: Int?) -> [Int]? {
        let subsets = group.servers.reduce([[Int]()]) { subsets, server in subsets + subsets.map { $0 + [server] } }
        let quorums = subsets.filter(group.isQuorum)
        let bare = quorums.filter { quorum in !quorums.contains { $0 != quorum && $0.allSatisfy(quorum.contains) } }
        let preferred = bare.filter { needed.allSatisfy($0.contains) && avoided.map($0.contains) != true }
        return dice.pick(from: preferred) ?? dice.pick(from: bare)
    }
}

/// Blocks the messages to and from some servers. Within a group the isolation is total, because basic Raft need not
/// make progress while a partly connected server can disrupt elections.
final class Isolation: ArrivalGate {
    private let servers: [Int]
    private let groups: [Target]?

    /// - Parameter groups: if given, only the messages within each of these are blocked.
    init(of servers: [Int], within groups: [Target]?) {
        self.servers = servers
        self.groups = groups
    }

    func cutsOff(_ server: Int, from caller: Int) -> Bool {
        (servers.contains(server) || servers.contains(caller))
            && groups?.contains { $0.contains(server) && $0.contains(caller) } != false
    }

    func blocks(_ message: Message) -> Bool { cutsOff(message.receiver, from: message.sender) }

    func fate(ofArriving message: Message) -> ArrivalFate { blocks(message) ? .blocked : .delivered }
}
