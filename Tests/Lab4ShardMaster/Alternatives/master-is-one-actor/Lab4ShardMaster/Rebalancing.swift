import LabKit

extension [Int] {
    /// Divides shards among groups: who has more than the larger share gives up the rest, and if there are too many
    /// larger shares, one more; then who has too few takes.
    /// - Parameter groups: the groups, in ascending order.
    /// - Returns: for each shard the group that shall have it.
    func rebalanced(among groups: [Int]) -> [Int] {
        guard !groups.isEmpty else { return map { _ in ShardConfig.nobody } }
        var owned = groups.map { group in indices.filter { self[$0] == group } }
        var free = indices.filter { !groups.contains(self[$0]) }
        let (share, rest) = count.quotientAndRemainder(dividingBy: groups.count)
        var larger = 0
        for place in owned.indices {
            let mayKeep = larger < rest && owned[place].count > share ? share + 1 : share
            if mayKeep > share { larger += 1 }
            while owned[place].count > mayKeep { free.append(owned[place].removeLast()) }
        }
        for place in owned.indices {
            while owned[place].count < share, let shard = free.popLast() { owned[place].append(shard) }
        }
        for place in owned.indices where owned[place].count == share {
            if let shard = free.popLast() { owned[place].append(shard) }
        }
        var result = self
        for (place, group) in groups.enumerated() {
            for shard in owned[place] { result[shard] = group }
        }
        return result
    }
}
