/// A command that can be recognised when it is retried.
public struct ClientRequest<Command: Codable & Sendable>: Codable, Sendable {
    /// What to execute.
    public var command: Command
    /// The client's ID.
    public var client: UInt64
    /// Counts this client's requests.
    public var sequence: Int

    /// Creates a request.
    public init(command: Command, client: UInt64, sequence: Int) {
        (self.command, self.client, self.sequence) = (command, client, sequence)
    }
}

/// Adds duplicate detection to a state machine.
public struct ExactlyOnce<Machine: StateMachine>: StateMachine {
    /// The replicated state.
    public private(set) var machine: Machine
    private var duplicates = DuplicateTable<Machine.Response>()

    /// Starts with an empty table.
    public init(_ machine: Machine) { self.machine = machine }

    /// The size of the duplicate table.
    public var duplicateTableEntries: Int { duplicates.count }

    /// Executes a command.
    public mutating func apply(_ request: ClientRequest<Machine.Command>) -> Machine.Response? {
        if Machine.isReadOnly(request.command) { return machine.apply(request.command) }
        if let last = duplicates.last[request.client], request.sequence <= last.sequence {
            return request.sequence == last.sequence ? last.response : nil
        }
        let response = machine.apply(request.command)
        duplicates.last[request.client] = .init(sequence: request.sequence, response: response)
        return response
    }
}
