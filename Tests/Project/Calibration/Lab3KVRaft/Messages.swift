import LabKit

/// What a clerk asks for, and also what goes into the log.
struct Command: RPC {
    enum Kind: Int, Codable, Sendable {
        case get, put, append
    }

    let kind: Kind
    let key: String
    let value: String
    let clientID: UInt64
    let sequence: Int

    struct Reply: Codable, Sendable {
        /// If false, the clerk must ask another server.
        let isDone: Bool
        var value: String = ""
    }
}
