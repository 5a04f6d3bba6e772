import Harness

/// A get or a put of a transaction.
struct Access {
    let isPut: Bool
    let key: String
    let value: String
    /// When the put was called, or the get returned.
    let time: VirtualTime

    var words: String {
        isPut ? "put \(quoted(key: key)) = \(oneLine(value))" : "get \(quoted(key: key)) returns \(oneLine(value))"
    }
}

/// Quotes a key for a report, and escapes its control characters.
func quoted(key: String) -> String { "'\(key.debugDescription.dropFirst().dropLast())'" }
