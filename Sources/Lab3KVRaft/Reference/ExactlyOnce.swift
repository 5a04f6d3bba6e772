/// A client's command, as the clerk sends it and as the log stores it. The client ID and the sequence number let a
/// server recognise a duplicate.
public struct ClientRequest<Command: Codable & Sendable>: Codable, Sendable {
    /// The client's ID, which no other client has ever had.
    public var client: UInt64
    /// The command's sequence number. A client numbers its commands 1, 2, 3 and so on.
    public var sequence: Int
    /// The command to execute.
    public var command: Command

    /// - Parameters:
    ///   - client: the client's ID.
    ///   - sequence: the command's sequence number.
    ///   - command: the command to execute.
    public init(client: UInt64, sequence: Int, command: Command) {
        self.client = client
        self.sequence = sequence
        self.command = command
    }
}

/// A state machine that executes each client command once, even if the log contains it several times.
///
/// The duplicate table is part of the replicated state. It changes together with the service, and every snapshot
/// contains both. All servers therefore make the same decision about a duplicate (section 8 of the Raft paper).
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
        switch duplicates.status(client: request.client, sequence: request.sequence) {
        case .done(let earlier): return earlier
        case .outdated: return nil
        case .new: break
        }
        let response = machine.apply(request.command)
        if let response, !Machine.isReadOnly(request.command) {
            duplicates.remember(response, client: request.client, sequence: request.sequence)
        }
        return response
    }

    /// Returns the stored result of a command that has already been executed, or nil if there is none.
    public func earlierResponse(to request: ClientRequest<Machine.Command>) -> Machine.Response? {
        switch duplicates.status(client: request.client, sequence: request.sequence) {
        case .done(let earlier): earlier
        case .new, .outdated: nil
        }
    }
}
