import Diagnosis
import Harness
import KitSupport
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

/// The invariants of Lab 4B: each group applies the configurations one at a time and in order, and no two groups serve
/// a shard at the same time.
struct ShardRules: Sendable {
    /// A server's state when it was last inspected. Most inspections find no change.
    struct ObservedState: Equatable {
        let number: Int
        let serves: [Int]

        func matches(_ state: ShardKVState) -> Bool { number == state.configuration.number && serves == state.serves }
    }

    /// Whether a group must serve the shards that it keeps without interruption (challenge 2).
    var demandsService = false
    var checks: SafetyChecks = .all
    /// Whether the states are estimates. They then only time the faults, and support no finding.
    let isEstimate: Bool = Limitation.servedShards.applies
    private var lastObserved: [Int: ObservedState] = [:]
    /// The newest configuration number observed on any server of a group.
    private var reached: [Int: Int] = [:]
    /// For each group, the shards that one of its servers reported as not served in the group's newest configuration.
    private var released: [Int: Set<Int>] = [:]
    /// For each group, the server that most recently sent a message in the group's newest configuration.
    private var latestSenders: [Int: Int] = [:]
    /// The group that most recently started to serve each shard.
    private var holders: [Int: Int] = [:]
    /// Non-fatal findings. They leave the checker's state consistent, so the run can continue.
    private var findings: [LabFailure] = []

    /// How often a group has applied a configuration or started to serve a shard.
    private(set) var progress = 0
    /// Whether a group has started to serve a shard that another had served.
    private(set) var hasMovedShard: Bool = false

    /// The newest configuration number observed on any server of a group.
    func reached(by group: Int) -> Int { reached[group] ?? 0 }

    /// Returns and clears the non-fatal findings.
    mutating func takeFindings() -> [LabFailure] {
        defer { findings = [] }
        return findings
    }

    /// Does all that `look` would do for a server whose state has not changed.
    mutating func noteSender(_ server: Int, of group: Int, in configuration: Int) {
        if configuration >= reached(by: group) { latestSenders[group] = server }
    }

    /// Checks a server that has just sent a message.
    /// - Parameters:
    ///   - server: the number of its machine.
    ///   - name: the machine's name.
    ///   - group: its group.
    ///   - state: the state that it reports.
    ///   - configurations: the known configurations, to which the server's is added.
    /// - Returns: the shards that have just arrived at its group.
    mutating func look(
        at server: Int, _ name: String, of group: Int, _ state: ShardKVState, _ configurations: inout ConfigurationLog
    ) throws(LabFailure) -> [Int] {
        let current = ObservedState(number: state.configuration.number, serves: state.serves)
        let former = lastObserved.updateValue(current, forKey: server)
        noteSender(server, of: group, in: current.number)
        guard current != former else { return [] }
        try checkConfiguration(state.configuration, server, name, group, &configurations)
        for shard in state.serves where !isEstimate {
            do {
                try checkOwner(of: shard, in: state.configuration, server, name, group)
                try checkFormerOwner(of: shard, in: state.configuration, server, name, group, configurations)
            } catch {
                try checks.raise(error)
            }
        }
        if demandsService, !isEstimate, let former, former.number < current.number {
            checkService(from: former, to: current, server, name, group, configurations)
        }
        // Skip a server that is behind its group, such as one that replays its log after a restart.
        guard state.configuration.number == reached(by: group) else { return [] }
        released[group, default: []].formUnion(
            state.configuration.shards.indices.filter { !current.serves.contains($0) })
        hasMovedShard = hasMovedShard || state.serves.contains { holders[$0] ?? group != group }
        let arrived = state.serves.filter { holders.updateValue(group, forKey: $0) != group }
        progress += arrived.count
        return arrived
    }

    // MARK: - Configurations

    private mutating func checkConfiguration(
        _ config: ShardConfig, _ server: Int, _ name: String, _ group: Int, _ configurations: inout ConfigurationLog
    ) throws(LabFailure) {
        // Before its first configuration, a server does not even know the number of shards.
        if config.number > 0, !isEstimate {
            try configurations.record(config, seenAt: [server], by: name)
        }
        let before = reached(by: group)
        if config.number > before + 1, !isEstimate {
            findings.append(
                LabFailure(
                    .configurationSkipped, nodes: [server], index: config.number,
                    message: """
                        \(name) is in configuration \(config.number), but no server of group \(group) had sent a \
                        message from a configuration after \(before), so configuration \(before + 1) was never seen \
                        there.
                        """,
                    question: """
                        Does the group ask for the next configuration instead of the latest? Does every configuration \
                        go through the log?
                        """))
        }
        if config.number > before {
            reached[group] = config.number
            released[group] = nil
            progress += 1
        }
    }

    // MARK: - Shards

    private func checkOwner(
        of shard: Int, in config: ShardConfig, _ server: Int, _ name: String, _ group: Int
    ) throws(LabFailure) {
        guard !config.shards.indices.contains(shard) || config.shards[shard] != group else { return }
        let owner = config.shards.indices.contains(shard) ? config.shards[shard] : ShardConfig.nobody
        throw LabFailure(
            .foreignShard, nodes: [server], index: config.number,
            message: """
                \(name) serves shard \(shard) in configuration \(config.number), which assigns that shard to \
                \(owner == ShardConfig.nobody ? "no group" : "group \(owner)").
                """,
            question: """
                Does the group stop serving a shard in the same command that applies the new configuration? Does a \
                snapshot restore the configuration and the shards together?
                """
        ).concerning(shard: shard)
    }

    /// Checks that a group still serves a shard that it served before and has owned ever since.
    private mutating func checkService(
        from former: ObservedState, to current: ObservedState, _ server: Int, _ name: String, _ group: Int,
        _ configurations: ConfigurationLog
    ) {
        let kept = former.serves.filter { shard in
            (former.number...current.number).allSatisfy { number in
                configurations[number].map { $0.shards.indices.contains(shard) && $0.shards[shard] == group } ?? false
            }
        }
        guard let shard = kept.first(where: { !current.serves.contains($0) }) else { return }
        findings.append(
            LabFailure(
                .stoppedServing, nodes: [server], index: current.number,
                message: """
                    \(name) served shard \(shard) in configuration \(former.number) but does not serve it in \
                    configuration \(current.number), although its group has owned the shard throughout (challenge 2).
                    """,
                question: "Does a new configuration affect only the shards whose owner changes?"
            ).concerning(shard: shard))
    }

    /// Checks that a shard's previous owner has given it up. That group must have applied the configuration that moves
    /// the shard, or have reported the shard as not served in the preceding configuration.
    private func checkFormerOwner(
        of shard: Int, in config: ShardConfig, _ server: Int, _ name: String, _ group: Int,
        _ configurations: ConfigurationLog
    ) throws(LabFailure) {
        var number: Int = try ReportedNumber(config.number, as: "its configuration's number", from: name).adding(-1)
        while number > 0, let earlier = configurations[number] {
            guard earlier.shards.indices.contains(shard) else {
                throw ReportedNumber(shard, as: "a shard in serves", from: "\(name)'s inspect()")
                    .misuse("the shards are 0 to \(earlier.shards.count - 1)", nodes: [server])
            }
            let owner = earlier.shards[shard]
            if owner != group, owner != ShardConfig.nobody {
                let reached = reached(by: owner)
                if reached > number || reached == number && released[owner]?.contains(shard) == true { return }
                throw LabFailure(
                    .twoGroupsServe, nodes: [latestSenders[owner], server].compactMap(\.self), index: config.number,
                    message: """
                        \(name) serves shard \(shard) in configuration \(config.number), but cannot know that group \
                        \(owner), its owner in configuration \(number), has given it up: no server of that group has \
                        sent a message from a configuration after \(reached)\
                        \(reached == number ? ", or from that one without serving the shard" : "").
                        """,
                    question: """
                        Does the new owner wait for the shard's data? Does the old owner send the data only after it \
                        has stopped serving the shard? Does a group still know a shard's previous owner after a \
                        restart or a snapshot?
                        """
                ).concerning(shard: shard)
            }
            number -= 1
        }
    }
}
