import Harness

/// A get or a put of a transaction.
struct Access {
    let isPut: Bool
    let key: String
    let value: String
    /// When the put was called, or the get returned.
    let time: VirtualTime

    var words: String { isPut ? "put '\(key)' = \(oneLine(value))" : "get '\(key)' returns \(oneLine(value))" }
}
