/// Records which commands have already been executed.
///
/// 3A: Decide what the table must store for each client (3A.10, 3A.18).
/// Sources/Lab3KVRaft/HANDOUT.md#step-3-execute-each-write-once
struct DuplicateTable<Response: Codable & Sendable>: Codable, Sendable {
    /// The number of clients in the table.
    var count: Int { 0 }
}
