import LabKit

/// The RPC that a clerk sends to a server of the shard master.
struct ShardMasterRequest: RPC {
    // 4A: Add the fields that let a server recognise a duplicate of this request (4A.2).
    var command: ConfigurationHistory.Command

    struct Reply: Codable, Sendable {
        /// The result, or nil if the clerk should try another server.
        var config: ShardConfig?
    }
}
