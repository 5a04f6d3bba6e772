import Adversary
import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which the shard master is unsafe, or does not recover when the faults
    /// end.
    /// - Parameters:
    ///   - master: the server under test.
    ///   - clerk: the clerk under test.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchShardMaster<Master: ShardMasterServer, Clerk: ShardMasterClerk>(
        _ master: Master.Type, _ clerk: Clerk.Type, steps: Int, points: Int, file: StaticString = #filePath,
        line: UInt = #line
    ) {
        let target = SearchTarget(MasterCluster<Master, Clerk>.self) { random in
            .init(servers: random.pick(3, 3, 3, 5), shards: random.pick(10, 10, 3, 16), isTimed: true)
        } attack: { cluster in
            var model = FaultModel(.service)
            model.strandsLeaders = true
            let adversary = Adversary(against: [cluster.target], within: model, in: cluster.world)
            let workload = AdministratorWorkload(cluster, for: adversary)
            let demand = ProgressRequirement(
                .unanswered, citing: "4A.10", lack: "a new client's query had no answer",
                question: "Does the clerk try every server? Can the leader commit with only the connected followers?"
            ) { _ in try await cluster.makeAdministrator().query() }
            try await adversary.run(demanding: demand, work: workload.work)
            try await workload.administrators.finish()
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension MasterCluster {
    /// The servers, as the adversary sees them.
    package var target: Target { raftRules.map { Target(servers, watchedBy: $0) } ?? Target(servers) }
}

/// Random joins, leaves, moves and queries.
private final class AdministratorWorkload<Master: ShardMasterServer, Clerk: ShardMasterClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    let administrators: ClientPool<Administrator<Clerk>>
    private let cluster: MasterCluster<Master, Clerk>
    private let adversary: Adversary
    /// Whether changes may run concurrently. If so, they must involve different groups, so that the checker can tell
    /// which request produced each configuration.
    private let overlaps: Bool
    private let restarts: Double
    /// The groups that pending configuration changes involve.
    private var named: [Int] = []
    private var joins: Int = 0

    init(_ cluster: MasterCluster<Master, Clerk>, for adversary: Adversary) {
        self.cluster = cluster
        self.adversary = adversary
        overlaps = adversary.dice.chance(0.5)
        restarts = adversary.dice.pick(0, 0.15)
        administrators = ClientPool(
            of: adversary.dice.pick(2, 4, 10), for: adversary, make: cluster.makeAdministrator, machine: \.machineNumber
        )
    }

    func work(at server: Int, _ kind: Adversary.Request) {
        let dice = adversary.dice
        if dice.chance(restarts) { administrators.restartOne(interrupts: false, by: cluster.restart) }
        administrators.start(at: server, isUrgent: kind != .any) { [self] administrator in
            guard kind == .write || kind == .any && dice.chance(0.6), overlaps || named.isEmpty else {
                return try await query(administrator)
            }
            try await change(administrator)
            // A stale result shows only if the query begins after a change has returned.
            if dice.chance(0.6), let server = adversary.staleServer() { administrators.start(at: server, query) }
        }
    }

    @Sendable private func query(_ administrator: Administrator<Clerk>) async throws {
        let dice = adversary.dice
        if dice.chance(0.3) {
            try await administrator.query(max(0, cluster.latestNumber + dice.number(in: -2...3)))
        } else {
            try await administrator.query()
        }
    }

    private func change(_ administrator: Administrator<Clerk>) async throws {
        let dice = adversary.dice
        let latest = cluster.configurations.log.latest
        let groups = dice.sample(dice.pick(1, 1, 2, 3), of: (1...6).filter { !named.contains($0) })
        guard let first = groups.first else { return }
        named += groups
        defer { named.removeAll(where: groups.contains) }
        let isPresent = latest.groups[first] != nil
        let chosen = overlaps ? groups.filter { (latest.groups[$0] != nil) == isPresent } : groups
        switch overlaps ? (isPresent ? dice.pick(1, 2) : 0) : dice.pick(0, 0, 1, 2) {
        case 0:
            joins += 1
            try await administrator.join(Dictionary(uniqueKeysWithValues: chosen.map { ($0, ["\($0).\(joins)"]) }))
        case 1: try await administrator.leave(chosen)
        default:
            let shard = dice.number(in: 0...latest.shards.count - (overlaps ? 1 : -2))
            try await administrator.move(shard: shard, to: first)
        }
    }
}
