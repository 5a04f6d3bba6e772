import Harness
import KitSupport

extension Configurations {
    /// The part of a request that the solution's own lab defines, or nil if there is none. That is the whole request,
    /// unless the solution was written for MIT's lab and the test is about something else.
    func definedPart(of request: ShardRequest) -> ShardRequest? {
        guard Limitation.extrasOfLab4.applies, areChecked, !isAboutUndefinedRequests else { return request }
        // A pending request may be executed before this one or after it.
        var (changing, targets): (Set<Int>, Set<Int>) = ([], [])
        for other in log.pending {
            switch other {
            case .join(let groups): changing.formUnion(groups.keys)
            case .leave(let groups): changing.formUnion(groups)
            case .move(_, let group): targets.insert(group)
            }
        }
        let present: Set<Int> = Set(log.latest.groups.keys).subtracting(changing)
        switch request {
        case .join(let groups):
            let absent: [Int: [String]] = groups.filter { !present.contains($0.key) && !changing.contains($0.key) }
            return absent.isEmpty ? nil : .join(absent)
        case .leave(let groups):
            var leaving: [Int] = groups.uniqued().filter { present.contains($0) && !targets.contains($0) }
            if groupsHaveData, leaving.count == present.count { leaving = leaving.dropLast() }
            return leaving.isEmpty ? nil : .leave(leaving)
        case .move(let shard, let group):
            return present.contains(group) && log.latest.shards.indices.contains(shard) ? request : nil
        }
    }
}
