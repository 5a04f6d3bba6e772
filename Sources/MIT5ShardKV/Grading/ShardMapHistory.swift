import Harness
import MITKit

/// The configurations that the test has proposed and that queries have returned.
final class ShardMapHistory {
    private var proposed: Set<ShardMap> = []
    private var returned: [Int: ShardMap] = [:]
    /// The controller whose query first returned each configuration, by its number.
    private var firstCallers: [Int: String] = [:]
    /// The newest configuration that a query has returned.
    private(set) var latest: ShardMap = ShardMap()
    /// For each group, the shards assigned to it by any configuration that a query has returned.
    private(set) var assigned: [Int: Set<Int>] = [:]

    /// The proposals for the successor of `latest`. One of them may have become current since the last query.
    var successors: [ShardMap] {
        proposed.filter { $0.number == latest.number + 1 }.sorted { $0.description < $1.description }
    }

    func propose(_ config: ShardMap) { proposed.insert(config) }

    /// Checks the result of a query.
    /// - Parameter floor: the number of `latest` when the query began.
    func record(_ config: ShardMap, floor: Int, machines: [Int], name: String) throws(LabFailure) {
        func failure(_ reason: String, _ question: String) -> LabFailure {
            LabFailure(
                .impossibleConfiguration, nodes: machines, message: "\(name)'s query returned \(config), \(reason).",
                question: question)
        }
        func query(of number: Int) -> String {
            "an earlier query" + (firstCallers[number].map { " by \($0)" } ?? "")
        }
        guard proposed.contains(config) else {
            throw failure(
                "which was passed to neither initConfig nor changeConfig",
                "Does the controller store each configuration unchanged, and does query() read it from the store?")
        }
        if let other = returned[config.number], other != config {
            throw failure(
                "but \(query(of: config.number)) returned \(other), which has the same number",
                "Can only one controller take a number? Does a controller find out what a put's `maybe` meant?")
        }
        guard config.number >= floor else {
            throw failure(
                "but \(query(of: floor)) had returned configuration \(floor) before this one began",
                "Can a controller that is late overwrite a newer configuration? Does query() always read the store?")
        }
        guard returned.updateValue(config, forKey: config.number) == nil else { return }
        firstCallers[config.number] = name
        for (shard, group) in config.shards.enumerated() { assigned[group, default: []].insert(shard) }
        if config.number > latest.number { latest = config }
    }
}
