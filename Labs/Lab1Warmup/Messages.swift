import LabKit

/// Asks the server for the value of a key.
struct Get: RPC {
    var key: String

    struct Reply: Codable, Sendable {
        var value: String
    }
}

/// Asks the server to add text to the end of a key's value.
struct Append: RPC {
    var key: String
    var text: String

    struct Reply: Codable, Sendable {}
}
