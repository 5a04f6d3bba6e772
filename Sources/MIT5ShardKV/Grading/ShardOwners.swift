import Diagnosis
import Harness
import MITKit

/// The invariant that at most one group serves a shard.
///
/// The servers of a group pass through the same states, at different times, and again after a restart. The group's
/// state is therefore the most advanced one that any of them has reported.
///
/// A new group may start out serving shards that it does not own. No clerk asks it for one of them, so they count only
/// once a configuration has assigned them to it.
struct ShardOwners {
    /// What a server has reported.
    struct Report {
        let machine: Int
        let name: String
        let state: ShardGroupState
    }

    /// The first report of each state, by group and by the number of executed requests.
    private var reports: [Int: [Int: Report]] = [:]
    private var newest: [Int: Report] = [:]
    /// For each group except the first, the shards that it has served continuously since it was first inspected.
    private var initial: [Int: Set<Int>] = [:]
    /// How often a group has started or stopped serving shards.
    private(set) var changes: Int = 0

    var hasSeenRequests: Bool { newest.values.contains { $0.state.executed > 0 } }

    func shards(of group: Int) -> Set<Int> { newest[group]?.state.serves ?? [] }

    /// Checks the report of a server that has just sent a message.
    /// - Parameter assigned: by group, the shards that a current or earlier configuration has given it.
    mutating func record(_ report: Report, of group: Int, assigned: [Int: Set<Int>]) throws(LabFailure) {
        let state: ShardGroupState = report.state
        if let earlier = reports[group]?[state.executed] {
            guard earlier.state == state else { throw contradiction(between: earlier, and: report) }
            return
        }
        reports[group, default: [:]][state.executed] = report
        guard state.executed > newest[group]?.state.executed ?? .min else { return }
        let former: Set<Int> = shards(of: group)
        newest[group] = report
        if group != ShardMap.firstGroup { initial[group] = state.serves.intersection(initial[group] ?? state.serves) }
        guard state.serves != former else { return }
        changes += 1
        func exposed(by group: Int) -> Set<Int> {
            shards(of: group).subtracting(initial[group, default: []].subtracting(assigned[group] ?? []))
        }
        for (other, rival) in newest.sorted(by: { $0.key < $1.key }) where other != group {
            guard let shard = exposed(by: group).intersection(exposed(by: other)).min() else { continue }
            throw LabFailure(
                .twoOwners, nodes: [report.machine, rival.machine],
                message: """
                    groups \(group) and \(other) both serve shard \(shard). \(report.name) reports it after \
                    \(counted(state.executed, "request")). So did \(rival.name) after \(rival.state.executed), and no \
                    server of group \(other) has sent a message from a later state.
                    """,
                question: """
                    Is a shard installed only after its owner has executed the freeze? Does a group ignore an \
                    installation that is late or repeated, also after it has deleted the shard? Can two controllers \
                    move shards for different configurations with the same number?
                    """
            ).concerning(shard: shard)
        }
    }

    private func contradiction(between first: Report, and second: Report) -> LabFailure {
        LabFailure(
            .misuse, nodes: [first.machine, second.machine].uniqued(),
            message: """
                after \(counted(first.state.executed, "request")), \(first.name) reported that it serves \
                \(shardList(first.state.serves)), but \(second.name) now reports \(shardList(second.state.serves)). \
                Either the group's state is not replicated correctly, or inspect() does not describe it.
                """,
            question: """
                Does the state change only when a request is executed? Does a snapshot hold the status of each shard, \
                and the number of executed requests?
                """
        ).citing(Rubric.honestReports).concerning(
            shard: first.state.serves.symmetricDifference(second.state.serves).min())
    }
}

/// For example `shards 0, 4` or `no shard`.
func shardList(_ shards: some Collection<Int>) -> String {
    let numbers: String = shards.sorted().map(String.init).joined(separator: ", ")
    return shards.isEmpty ? "no shard" : "shard\(shards.count == 1 ? "" : "s") \(numbers)"
}
