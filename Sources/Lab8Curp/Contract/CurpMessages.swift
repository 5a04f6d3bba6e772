// Use only these messages for commands, because the tests delay, drop, duplicate and send them. You may choose your own
// messages for Raft and for gets that bypass the log.

/// Asks the leader to append a command and return its result.
public struct Propose: RPC {
    /// The command.
    public var command: CurpCommand
    /// The view that the client knows.
    public var view: View

    /// - Parameters:
    ///   - command: the command.
    ///   - view: the view that the client knows.
    public init(command: CurpCommand, view: View) {
        self.command = command
        self.view = view
    }

    /// The leader's reply.
    public enum Reply: Codable, Hashable, Sendable {
        /// The leader has appended and recorded the command, and it conflicts with no unexecuted command. The result is
        /// valid if a superquorum records the command in this view.
        case accepted(result: String)
        /// The leader has appended the command after a conflicting one, so the clerk must get the result with `Sync`.
        /// Instead of this reply, a leader may wait and reply `executed`.
        case conflict
        /// The command has been executed.
        case executed(result: String)
        /// This server is not the leader, or is in a different view.
        case refused(Standing)
    }
}

/// Asks a witness to keep a command on record until it is executed. The clerk sends it to all other members together
/// with `Propose`.
public struct Record: RPC {
    /// The command.
    public var command: CurpCommand
    /// The view that the client knows.
    public var view: View

    /// - Parameters:
    ///   - command: the command.
    ///   - view: the view that the client knows.
    public init(command: CurpCommand, view: View) {
        self.command = command
        self.view = view
    }

    /// The witness's reply.
    public enum Reply: Codable, Hashable, Sendable {
        /// The command is recorded on disk, or has already been executed.
        case accepted
        /// The command conflicts with a recorded one.
        case conflict
        /// The witness is in a different view, or is frozen.
        case refused(Standing)
    }
}

/// Asks the leader for a command's result once it is executed. The clerk uses it when the fast path fails.
public struct Sync: RPC {
    /// The command.
    public var id: CommandID

    /// - Parameter id: the command.
    public init(id: CommandID) {
        self.id = id
    }

    /// The leader's reply.
    public enum Reply: Codable, Hashable, Sendable {
        /// The command has been executed.
        case executed(result: String)
        /// This server is not the leader, or the command is not in its log.
        case refused(Standing)
    }
}

/// Freezes a witness and asks for its record. A new leader sends it to all members before it appends any command.
public struct Collect: RPC {
    /// The new leader's term.
    public var leadership: Int

    /// - Parameter leadership: the new leader's term.
    public init(leadership: Int) {
        self.leadership = leadership
    }

    /// A witness's record.
    public struct Reply: Codable, Hashable, Sendable {
        /// The view in which the commands were recorded.
        public var view: View
        /// The members of that view.
        public var members: [Int]
        /// The commands.
        public var commands: [CurpCommand]

        /// - Parameters:
        ///   - view: the view in which the commands were recorded.
        ///   - members: the members of that view.
        ///   - commands: the commands.
        public init(view: View, members: [Int], commands: [CurpCommand]) {
            self.view = view
            self.members = members
            self.commands = commands
        }
    }
}

/// Reports to the leader a command that has been on record for a long time and may be in no log. Its client may have
/// crashed. While it stays on record, the witness refuses every command that conflicts with it.
public struct ReportOrphan: RPC {
    /// The command.
    public var command: CurpCommand

    /// - Parameter command: the command.
    public init(command: CurpCommand) {
        self.command = command
    }

    /// Confirms that the report arrived.
    public struct Reply: Codable, Hashable, Sendable {
        /// Creates the reply, which has no contents.
        public init() {}
    }
}
