import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

/// An administrator's request, kept so that every new configuration can be matched with its cause.
enum ShardRequest: Sendable, Equatable, CustomStringConvertible {
    case join([Int: [String]])
    case leave([Int])
    case move(shard: Int, group: Int)

    /// Whether this request can produce a configuration's groups. A group that joins while it is present may keep its
    /// servers.
    private func explainsGroups(of config: ShardConfig, after former: ShardConfig) -> Bool {
        switch self {
        case .join(let groups):
            config.groups == former.groups.merging(groups) { $1 }
                || config.groups == former.groups.merging(groups) { old, _ in old }
        case .leave(let groups): config.groups == former.groups.filter { !groups.contains($0.key) }
        case .move: config.groups == former.groups
        }
    }

    /// Whether this request changes one configuration into the other.
    func leads(to config: ShardConfig, from former: ShardConfig) -> Bool {
        guard explainsGroups(of: config, after: former) else { return false }
        guard case .move(let shard, let group) = self else { return config.groups != former.groups }
        // A shard that doesn't exist can't be moved.
        guard former.shards.indices.contains(shard) else { return false }
        var shards = former.shards
        shards[shard] = group
        return shards == config.shards && config.shards != former.shards
    }

    /// Like `leads`, for a redundant request: a join of present groups, a leave of absent groups, or a move of a shard
    /// to its owner. The first two may still rebalance the shards.
    func mayLead(to config: ShardConfig, from former: ShardConfig) -> Bool {
        guard explainsGroups(of: config, after: former) else { return false }
        return if case .move = self { isVisible(in: config) && config.shards == former.shards } else { true }
    }

    /// Whether a configuration shows this request's effect.
    func isVisible(in config: ShardConfig) -> Bool {
        switch self {
        case .join(let groups): groups.allSatisfy { config.groups[$0.key] == $0.value }
        case .leave(let groups): groups.allSatisfy { config.groups[$0] == nil }
        // A move to a group that isn't there, or of a shard that doesn't exist, changes nothing.
        case .move(let shard, let group):
            config.groups[group] == nil || !config.shards.indices.contains(shard) || config.shards[shard] == group
        }
    }

    /// Whether a configuration has all the groups that a join names, with whatever servers.
    func hasAllJoinedGroups(in config: ShardConfig) -> Bool {
        if case .join(let groups) = self { groups.keys.allSatisfy { config.groups[$0] != nil } } else { false }
    }

    /// The request's description, with the servers that a join names.
    var descriptionWithServers: String {
        guard case .join(let groups) = self, !groups.isEmpty else { return description }
        let servers = groups.sorted { $0.key < $1.key }.map { "\($0.value)" }
        return "\(self) with the servers \(servers.joined(separator: ", "))"
    }

    var description: String {
        switch self {
        case .join(let groups): "join of \(names(groups.keys.sorted()))"
        case .leave(let groups): "leave of \(names(groups.sorted()))"
        case .move(let shard, let group): "move of shard \(shard) to group \(group)"
        }
    }

    private func names(_ groups: [Int]) -> String {
        (groups.count == 1 ? "group " : "groups ") + groups.map(String.init).joined(separator: ", ")
    }
}
