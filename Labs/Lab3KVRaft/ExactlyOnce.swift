/// A client's command, as the clerk sends it and as the log stores it.
public struct ClientRequest<Command: Codable & Sendable>: Codable, Sendable {
    /// The command to execute.
    public var command: Command

    // 3A: Add the fields that let a server recognise a duplicate of this request (3A.8).

    /// - Parameter command: the command to execute.
    public init(command: Command) {
        self.command = command
    }
}

/// A state machine that executes each client command once, even if the log contains it several times.
///
/// 3B: A snapshot must include all stored properties of this type (3B.15).
public struct ExactlyOnce<Machine: StateMachine>: StateMachine {
    /// The wrapped service.
    public private(set) var machine: Machine
    private var duplicates = DuplicateTable<Machine.Response>()

    /// - Parameter machine: the service in its initial state.
    public init(_ machine: Machine) {
        self.machine = machine
    }

    /// The number of clients that have written.
    public var duplicateTableEntries: Int { duplicates.count }

    /// Executes a command unless it is a duplicate.
    /// - Returns: the result of the command's first execution, or nil if the client has since sent a later command.
    public mutating func apply(_ request: ClientRequest<Machine.Command>) -> Machine.Response? {
        // 3A: At first, pass every command to the service. Then filter out duplicates with the table.
        // Sources/Lab3KVRaft/HANDOUT.md#step-3-execute-each-write-once
        nil
    }

    /// Returns the stored result of a command that has already been executed, or nil if there is none.
    public func earlierResponse(to request: ClientRequest<Machine.Command>) -> Machine.Response? {
        // 3A, optional: Return the stored result, which keeps a duplicate out of the log.
        nil
    }
}
