/// A cluster whose groups divide the keys among them. Its servers record the variable `serves`.
package protocol ShardedService {
    func shard(holding key: String) -> Int
    /// Each shard's group, or 0, by the configuration's number. Empty unless the servers record their `configuration`.
    var ownersByConfiguration: [[Int]] { get }
}
