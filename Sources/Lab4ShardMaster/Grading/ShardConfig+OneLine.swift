import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

extension ShardConfig: OneLineConvertible {
    /// The owner of each shard, and the groups: `number 7: 100 100 101 among 100, 101`.
    package var oneLine: String {
        guard !groups.isEmpty else { return "(number \(number): no groups)" }
        let groups = groups.keys.sorted().map(String.init)
        guard shards.count <= 20 else { return "(number \(number): \(shards.count) shards, \(groups.count) groups)" }
        return "(number \(number): \(shards.map(String.init).joined(separator: " ")) among "
            + "\(groups.joined(separator: ", ")))"
    }
}
