import Harness
import KitSupport
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit
import Simulation

/// Calls a shard master's `rebalanced` on many assignments, each with its groups in several orders.
struct RebalancingCheck<Master: ShardMasterServer> {
    private let world: World
    private var random: SeededGenerator
    /// Whether the function has code, because the skeleton's moves nothing.
    private(set) var hasMovedAShard: Bool = false

    /// - Parameter world: receives the findings, and supplies the seed.
    init(world: World) {
        self.world = world
        random = SeededGenerator(seed: world.seed, purpose: "rebalancing")
    }

    /// - Parameter divisions: the number of assignments to try.
    /// - Throws: `shardWithoutOwner`, `unbalanced`, `needlessMoves` or `configurationsDiffer`.
    mutating func run(divisions: Int) throws(LabFailure) {
        for _ in 0..<divisions {
            let groups = Array(Set((0..<random.next(below: 16)).map { _ in 1 + Int(random.next(below: 40)) })).sorted()
            // Some owners have left, and some shards have no owner.
            let owners = groups + [ShardConfig.nobody, 91, 92]
            // Use the default number of shards most of the time.
            let count = random.next(below: 4) == 0 ? 1 + Int(random.next(below: 24)) : ShardConfig.shardCount
            let shards = (0..<count).map { _ in owners[Int(random.next(below: UInt64(owners.count)))] }
            try check(shards, among: groups)
        }
    }

    private mutating func check(_ shards: [Int], among groups: [Int]) throws(LabFailure) {
        let result = Master.rebalanced(shards, among: dictionary(of: groups, capacity: 0))
        hasMovedAShard = hasMovedAShard || result != shards
        let words = "rebalanced(\(shards), among: \(groups))"
        try checkOwners(result, of: shards, among: groups, words)
        for _ in 0..<4 {
            let shuffled = dictionary(of: groups.shuffled(using: &random), capacity: 1 << random.next(below: 8))
            let other = Master.rebalanced(shards, among: shuffled)
            guard other != result else { continue }
            throw LabFailure(
                .configurationsDiffer,
                message: """
                    \(words) returned \(result), but it returned \(other) for the same groups in a dictionary that \
                    lists them as \(Array(shuffled.keys)).
                    """,
                question: """
                    Does rebalanced sort the groups by number, and break ties by number? Two dictionaries with the \
                    same keys can list them in different orders.
                    """)
        }
    }

    private func checkOwners(
        _ result: [Int], of shards: [Int], among groups: [Int], _ words: String
    ) throws(LabFailure) {
        let counts = groups.map { group in result.count { $0 == group } }
        let isOwned =
            groups.isEmpty ? result.allSatisfy { $0 == ShardConfig.nobody } : counts.reduce(0, +) == shards.count
        guard result.count == shards.count, isOwned else {
            let failure = LabFailure(
                .shardWithoutOwner,
                message: """
                    \(words) returned \(result), but every shard must belong to one of the groups, or to \
                    ShardConfig.nobody if there are none.
                    """,
                question: """
                    Does rebalanced reassign the shards of groups that have left, and the shards that have no owner?
                    """)
            // With no groups this need not be fatal, because MIT's tester does not check that case.
            if groups.isEmpty { return try world.report(failure) }
            throw failure
        }
        if (counts.max() ?? 0) - (counts.min() ?? 0) > 1 {
            try world.report(
                LabFailure(
                    .unbalanced,
                    message: """
                        \(words) returned \(result), but two groups may differ by at most one shard.
                        """,
                    question: "How many shards does each group get if the shards cannot be divided equally?"))
        }
        let moved = zip(shards, result).count { $0 != $1 }
        let needed = ConfigurationLog.fewestMoves(of: shards, among: Set(groups))
        guard moved > needed else { return }
        try world.report(
            LabFailure(
                .needlessMoves,
                message: "\(words) returned \(result), which moves \(moved) shards; \(needed) would have been enough.",
                question: """
                    Does each group give up only the shards beyond its share? Do the larger shares go to the groups \
                    that already have the most shards?
                    """))
    }

    private func dictionary(of groups: [Int], capacity: Int) -> [Int: [String]] {
        var dictionary = [Int: [String]](minimumCapacity: capacity)
        for group in groups { dictionary[group] = ["\(group)"] }
        return dictionary
    }
}

extension MasterCluster {
    /// Checks the shard master's `rebalanced` on many random assignments.
    package func tryRebalancing(divisions count: Int) async throws {
        guard !Limitation.extrasOfLab4.applies else { return try await rebalance(times: count / 4) }
        var check = RebalancingCheck<Master>(world: world)
        defer { hasRebalanced = check.hasMovedAShard }
        try check.run(divisions: count)
    }

    /// MIT's lab has no `rebalanced`, so random requests make the assignments, and the invariants check them.
    private func rebalance(times: Int) async throws {
        let administrator: Administrator<Clerk> = makeAdministrator()
        for _ in 0..<times {
            let present: [Int] = configurations.log.latest.groups.keys.sorted().shuffled(using: &world.random)
            if let group = present.first, world.random.chance(0.3) {
                try await administrator.move(shard: world.random(below: ShardConfig.shardCount), to: group)
            }
            let count: Int = 1 + world.random(below: 3)
            if present.count > world.random(below: 12) {
                try await administrator.leave(Array(present.prefix(count)))
            } else {
                try await administrator.join(names((0..<count).map { _ in 1 + world.random(below: 40) }.uniqued()))
            }
        }
    }
}
