import LabKit

/// The state that only a leader has. It is discarded when the leader steps down.
struct Leadership {
    /// A command that is in the log but not yet executed.
    private struct Pending {
        let command: CurpCommand
        /// The early result, or nil if the command must wait for the log.
        let result: String?
        /// The requests that are waiting for its execution.
        var waiting: [AsyncStream<String>.Continuation] = []
    }

    /// The leader's term.
    let term: Int
    /// The view of the last marker that this leader appended, or nil while it is still recovering commands.
    var view: View?
    /// The pending commands, in log order.
    private var pending: [Pending] = []

    /// - Parameter term: the leader's term.
    init(term: Int) {
        self.term = term
    }

    /// The number of pending commands.
    var pendingCount: Int { pending.count }

    /// Whether a command conflicts with a pending command. Checking the leader's witness is not enough, because a
    /// pending command that had a conflict itself is not on record.
    func hasConflict(with command: CurpCommand) -> Bool { pending.contains { $0.command.conflicts(with: command) } }

    /// Whether a command is pending.
    func contains(_ id: CommandID) -> Bool { pending.contains { $0.command.id == id } }

    /// The early result of a pending command, or nil if it has none or is not pending.
    func result(of id: CommandID) -> String? { pending.first { $0.command.id == id }?.result }

    /// The last pending write to a key, if there is one.
    func lastWrite(to key: String) -> CommandID? {
        pending.last { $0.command.key == key && $0.command.isWrite }?.command.id
    }

    /// Notes that a command was appended to the log.
    /// - Parameter result: its early result, or nil if it must wait for the log.
    mutating func add(_ command: CurpCommand, result: String?) {
        pending.append(Pending(command: command, result: result))
    }

    /// Waits until a command is executed.
    /// - Returns: a stream with the result as its only element. The stream is empty if the command is not pending, or
    ///   if the leader steps down first.
    mutating func whenExecuted(_ id: CommandID) -> AsyncStream<String> {
        let (results, continuation) = AsyncStream.makeStream(of: String.self)
        if let place = pending.firstIndex(where: { $0.command.id == id }) {
            pending[place].waiting.append(continuation)
        } else {
            continuation.finish()
        }
        return results
    }

    /// Removes an executed command and passes its result to the waiting requests.
    mutating func didExecute(_ id: CommandID, result: String) {
        guard let place = pending.firstIndex(where: { $0.command.id == id }) else { return }
        for continuation in pending.remove(at: place).waiting {
            continuation.yield(result)
            continuation.finish()
        }
    }

    /// Ends all waiting requests without a result, so that their clerks try another server.
    func end() {
        for continuation in pending.flatMap(\.waiting) { continuation.finish() }
    }
}
