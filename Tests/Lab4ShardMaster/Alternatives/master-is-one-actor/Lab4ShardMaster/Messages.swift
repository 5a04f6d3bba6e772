import LabKit

/// What a clerk sends, and what stands in the log: of whatever kind, with the fields of all kinds.
struct Op: RPC {
    enum Kind: Int, Codable { case join, leave, move, query }

    var kind: Kind
    var groups: [Int: [String]] = [:]
    var groupNumbers: [Int] = []
    var shard = 0
    var number = 0
    var clerk: UInt64 = 0
    var sequence = 0

    struct Reply: Codable, Sendable {
        var isWrongLeader = true
        var config: ShardConfig?
    }
}

/// "Have you got this configuration?": what a group asks any server of the shard master.
struct ConfigurationRequest: RPC {
    var number: Int

    struct Reply: Codable, Sendable {
        var config: ShardConfig?
    }
}
