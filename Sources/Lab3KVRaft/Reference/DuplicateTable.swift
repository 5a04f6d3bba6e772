/// Records the last write of each client, and its result.
///
/// One entry for each client is enough, because a client sends a new command only after the previous one has returned.
struct DuplicateTable<Response: Codable & Sendable>: Codable, Sendable {
    private struct Entry: Codable {
        var sequence: Int
        var response: Response
    }

    private var entries: [UInt64: Entry] = [:]

    /// The number of clients in the table.
    var count: Int { entries.count }

    /// The status of a client's command.
    enum Status {
        /// The command has not been executed yet.
        case new
        /// The command has been executed, with this result.
        case done(Response)
        /// A later command of the same client has been executed, so the client is no longer waiting for this one.
        case outdated
    }

    func status(client: UInt64, sequence: Int) -> Status {
        guard let last = entries[client], sequence <= last.sequence else { return .new }
        return sequence == last.sequence ? .done(last.response) : .outdated
    }

    mutating func remember(_ response: Response, client: UInt64, sequence: Int) {
        entries[client] = Entry(sequence: sequence, response: response)
    }
}
