import LabKit

extension [Int] {
    /// Divides the shards among the groups as evenly as possible, and moves as few shards as possible.
    /// - Parameter groups: the groups in ascending order, so that every replica visits them in the same order.
    /// - Returns: the new owner of each shard.
    func rebalanced(among groups: [Int]) -> [Int] {
        // 4A: Compute each group's share, and reassign only the shards that must move (4A.7, 4A.8).
        // Sources/Lab4ShardMaster/HANDOUT.md#step-1-rebalance-the-shards
        self
    }
}
