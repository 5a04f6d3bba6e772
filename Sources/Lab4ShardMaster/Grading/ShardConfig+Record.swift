import LabKit
import RunRecord

extension ShardConfig {
    /// The variables of a run record: the configuration's number, and the owner of each shard.
    package var variables: [(name: String, value: RecordValue)] {
        [("configuration", .number(number)), ("owners", .list(shards.map(RecordValue.number)))]
    }
}
