import SimulatedWorld

/// A cluster whose groups divide the keys among them. Its servers record the variable `serves`.
package protocol ShardedService {
    var numberOfShards: Int { get }
    func shard(holding key: String) -> Int
    /// Each shard's group, or 0, by the configuration's number. Empty unless the servers record their `configuration`.
    var ownersByConfiguration: [[Int]] { get }
}

extension LabFailure {
    /// The same failure, with what its report should follow.
    package func concerning(shard: Int? = nil, key: String? = nil) -> LabFailure {
        var failure: LabFailure = self
        failure.keyRange = shard
        failure.key = key
        return failure
    }
}
