import Harness
import LabKit

extension Work {
    static let balancing: Work = Work(absence: "no join gave the new group a shard of another")
}

extension MasterCluster {
    package func hasShown(_ work: Work) -> Bool {
        configurations.log.hasChange { before, after in
            zip(before.shards, after.shards).contains { old, new in
                old != ShardConfig.nobody && new != ShardConfig.nobody && before.groups[new] == nil
            }
        }
    }
}

extension ConfigurationLog {
    /// Whether two consecutive configurations that were observed satisfy a condition.
    package func hasChange(where condition: (_ before: ShardConfig, _ after: ShardConfig) -> Bool) -> Bool {
        known.keys.contains { number in
            guard number >= 0, let before = self[number], let after = self[number + 1] else { return false }
            return condition(before, after)
        }
    }
}
