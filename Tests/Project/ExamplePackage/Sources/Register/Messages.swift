import LabKit

/// Stores a value. The sequence number lets the primary recognise a write that arrives again.
struct Write: RPC {
    struct Reply: Codable {}
    let client: String
    let sequence: Int
    let value: Int
}

/// Copies the primary's value to the backup.
struct Replicate: RPC {
    struct Reply: Codable {}
    let version: Int
    let value: Int?
}

/// Returns the backup's value.
struct Read: RPC {
    struct Reply: Codable { let value: Int? }
}
