import Lab3KVRaft
import LabKit

/// The RPC that a clerk sends to a server of the group that owns the key's shard.
struct ShardKVRequest: RPC {
    var request: ClientRequest<KeyValueStore.Command>

    typealias Reply = ServerReply<ShardStore.Response>
}

/// The RPC with which a shard's previous owner sends the shard to the group that owns it from `configuration` on.
struct HandOver: RPC {
    var shard: Int
    var configuration: Int
    var contents: Shard

    typealias Reply = ServerReply<ShardStore.Response>
}
