/// A command, and the term in which a leader received it.
struct LogEntry: Codable, Sendable, Equatable {
    var term: Int
    var command: [UInt8]
}

/// The replicated log. Indexes start at 1 (Figure 2).
struct Log: Codable, Sendable, Equatable {
    // Step 7 (2B): the entries, the last index and term, and the term at an index.
    // Step 8 (2B): the entries after an index, and a way to replace conflicting entries (2B.9).
}
