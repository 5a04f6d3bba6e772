import Foundation

/// The faults of `labs serve --check`. Each round has every kind once, in random order.
struct FaultSchedule {
    private enum Fault: CaseIterable { case killLeader, killMinority, killAll, pauseLeader, pauseMinority }

    private let cluster: LocalCluster
    private var round: [Fault] = []
    private(set) var kills: Int = 0
    private(set) var pauses: Int = 0

    init(for cluster: LocalCluster) {
        self.cluster = cluster
    }

    /// Lets the cluster work for a moment, then causes a fault and ends it.
    /// - Returns: what happened.
    mutating func injectNext() throws -> String {
        if round.isEmpty { round = Fault.allCases.shuffled() }
        let (fault, all) = (round.removeLast(), Array(cluster.servers.indices))
        _ = try retry(for: .seconds(5)) { cluster.leader }
        try pause(for: .milliseconds(.random(in: 500...1500)))
        try cluster.checkForCrashes()
        let leader = cluster.leader
        let victims: [Int] =
            switch fault {
            case .killLeader, .pauseLeader: [leader ?? 0]
            case .killMinority, .pauseMinority: all.shuffled().prefix(max(1, (all.count - 1) / 2)).sorted()
            case .killAll: all
            }
        let isPause = fault == .pauseLeader || fault == .pauseMinority
        for id in victims { cluster.servers[id].send(isPause ? SIGSTOP : SIGKILL) }
        // A pause outlasts an election. A restart may come before one, or after.
        try pause(for: .milliseconds(.random(in: isPause ? 800...2000 : 0...1200)))
        try cluster.checkForCrashes()
        for id in victims {
            if isPause { cluster.servers[id].send(SIGCONT) } else { try cluster.restart(id) }
        }
        if isPause { pauses += victims.count } else { kills += victims.count }
        let names = victims.map { "S\($0)" + ($0 == leader ? " (leader)" : "") }
        return (isPause ? "paused and resumed " : "killed and restarted ") + names.joined(separator: ", ")
    }
}
