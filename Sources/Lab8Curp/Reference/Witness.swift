import LabKit

/// A server's record of commands that may be complete although they are not yet in a majority of the logs.
///
/// All of this state must survive a crash. Otherwise a restart would shrink a superquorum that a client has relied on.
struct Witness: Codable, Sendable {
    /// The outcome of an attempt to record a command.
    enum Verdict {
        case accepted, conflict, closed
    }

    /// The view of the recorded commands, set by the last executed marker. It is not Raft's term, which a server may
    /// learn long before it has executed the commands of earlier views.
    private(set) var view = View.none
    /// The members of that view.
    private(set) var members: [Int]
    /// The term of the newest leader that froze this witness.
    private(set) var frozenFor = 0
    /// The recorded commands. No two of them conflict.
    private(set) var commands: [CurpCommand] = []

    /// - Parameter members: the initial members.
    init(members: [Int]) {
        self.members = members
    }

    /// The reply to a new leader's `Collect`.
    var report: Collect.Reply { Collect.Reply(view: view, members: members, commands: commands) }

    /// Records a command unless it conflicts with a recorded one.
    mutating func record(_ command: CurpCommand, in view: View) -> Verdict {
        // No command can complete before the first view.
        guard view == self.view, view != .none, frozenFor <= view.term else { return .closed }
        if commands.contains(where: { $0.id == command.id }) { return .accepted }
        if commands.contains(where: command.conflicts) { return .conflict }
        commands.append(command)
        return .accepted
    }

    /// Removes a command that this server has executed. From now on, the store detects its duplicates.
    mutating func forget(_ id: CommandID) {
        commands.removeAll { $0.id == id }
    }

    /// Stops accepting commands, because the leader of `term` is collecting the records.
    mutating func freeze(for term: Int) {
        frozenFor = max(frozenFor, term)
    }

    /// Enters the view of an executed marker. All commands that were completed in earlier views precede it in the log.
    mutating func open(_ view: View, members: [Int]) {
        // Ignore markers that are replayed after a restart, and late markers of deposed leaders.
        guard view > self.view, view.term >= frozenFor else { return }
        self.view = view
        self.members = members
        commands = []
    }
}
