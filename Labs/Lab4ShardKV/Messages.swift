import LabKit

/// The RPC that a clerk sends to a server of the group that owns the key's shard.
struct ShardKVRequest: RPC {
    // 4B: Add the fields that let any group recognise a duplicate of this request (4B.5).
    var command: ShardStore.Command

    enum Reply: Codable, Sendable {
        case done(String)
        /// The group does not serve the key's shard, or does not serve it yet.
        case wrongGroup
        /// The clerk should try another server of the group.
        case notLeader
    }
}

// 4B: Define the RPCs that move a shard from one group to another.
// Sources/Lab4ShardKV/HANDOUT.md#step-2-move-shards
