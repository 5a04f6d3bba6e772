import Foundation

/// The faults of `labs serve --check`. Each round has every kind once, in random order.
struct FaultSchedule {
    private enum Fault: CaseIterable {
        case killLeader, killMinority, killAll, pauseLeader, pauseMinority
        /// Leaves the latest writes on a single disk: the leader's, or a follower's.
        case relyOnLeader, relyOnFollower
    }

    private let cluster: LocalCluster
    private var round: [Fault] = []
    /// The leader when the current fault began.
    private var leader: Int?
    private(set) var kills: Int = 0
    private(set) var pauses: Int = 0

    init(for cluster: LocalCluster) {
        self.cluster = cluster
    }

    /// Lets the cluster work for a moment, then causes a fault and ends it.
    /// - Returns: what happened.
    mutating func injectNext() throws -> String {
        if round.isEmpty { round = Fault.allCases.shuffled() }
        _ = try retry(for: .seconds(5)) { cluster.leader }
        try wait(500...1500)
        leader = cluster.leader
        let all = Array(cluster.servers.indices)
        let minority = all.shuffled().prefix(max(1, (all.count - 1) / 2)).sorted()
        return switch round.removeLast() {
        case .killLeader: try killAndRestart([leader ?? 0])
        case .killMinority: try killAndRestart(minority)
        case .killAll: try killAndRestart(all)
        case .pauseLeader: try pauseAndResume([leader ?? 0])
        case .pauseMinority: try pauseAndResume(minority)
        case .relyOnLeader: try switchMajority(keepingLeader: true)
        case .relyOnFollower: try switchMajority(keepingLeader: false)
        }
    }

    private mutating func killAndRestart(_ ids: [Int]) throws -> String {
        kill(ids)
        // The restart may come before an election, or after it.
        try wait(0...1200)
        try ids.forEach(cluster.restart)
        return "killed and restarted \(names(ids))"
    }

    private mutating func pauseAndResume(_ ids: [Int]) throws -> String {
        for id in ids { cluster.servers[id].send(SIGSTOP) }
        pauses += ids.count
        // Longer than an election takes.
        try wait(800...2000)
        for id in ids { cluster.servers[id].send(SIGCONT) }
        return "paused and resumed \(names(ids))"
    }

    /// Commits writes on a bare majority, then switches to the majority that overlaps it least. The writes survive only
    /// if the servers in the overlap persisted them.
    private mutating func switchMajority(keepingLeader: Bool) throws -> String {
        let all = Array(cluster.servers.indices)
        guard all.count > 2 else { return try killAndRestart(all) }
        let outside = all.count - (all.count / 2 + 1)
        let followers = all.filter { $0 != leader ?? 0 }.shuffled()
        let lagging = followers.prefix(outside).sorted()
        let rest = Array(followers.dropFirst(outside))
        let absent = (keepingLeader ? rest : [leader ?? 0] + rest).prefix(outside).sorted()
        kill(lagging)
        try wait(300...800)
        kill(all.filter { !lagging.contains($0) })
        let second = all.filter { !absent.contains($0) }
        try second.forEach(cluster.restart)
        _ = try retry(for: .seconds(5)) { cluster.leader }
        try wait(300...800)
        try absent.forEach(cluster.restart)
        return "killed \(names(lagging)), then the rest; restarted \(names(second)), then the rest"
    }

    private mutating func kill(_ ids: [Int]) {
        for id in ids { cluster.servers[id].send(SIGKILL) }
        kills += ids.count
    }

    private func wait(_ milliseconds: ClosedRange<Int>) throws {
        try pause(for: .milliseconds(Int.random(in: milliseconds)))
        try cluster.checkForCrashes()
    }

    private func names(_ ids: [Int]) -> String {
        ids.map { "S\($0)" + ($0 == leader ? " (leader)" : "") }.joined(separator: ", ")
    }
}
