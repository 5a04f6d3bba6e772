import LabKit

/// What a clerk sends a server of the group that has the key's shard.
struct ClientOp: RPC {
    enum Kind: String, Codable { case get, put, append }

    var kind: Kind
    var key: String
    var value = ""
    var client: UInt64 = 0
    var sequence = 0

    typealias Reply = OpReply
}

/// Whether something was done, and what a get found.
struct OpReply: Codable, Sendable {
    enum Status: String, Codable { case ok, wrongGroup, wrongLeader, notReady }

    var status: Status
    var value = ""
}

/// "Give us these shards, which are ours by this configuration."
struct PullShards: RPC {
    var shards: [Int]
    var configuration: Int

    struct Reply: Codable, Sendable {
        var status: OpReply.Status
        var contents: [Int: ShardContents] = [:]
    }
}

/// "We have them: delete them."
struct DeleteShards: RPC {
    var shards: [Int]
    var configuration: Int

    typealias Reply = OpReply
}

/// What stands in a group's log: of whatever kind.
struct Op: Codable, Sendable {
    enum Kind: String, Codable { case client, configuration, insert, delete, confirm, empty }

    var kind: Kind
    var client: ClientOp?
    var config: ShardConfig?
    var number = 0
    var shards: [Int] = []
    var contents: [Int: ShardContents] = [:]
}
