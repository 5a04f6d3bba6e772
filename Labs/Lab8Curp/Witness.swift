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
        // 8A: Refuse a command that conflicts with a recorded one (requirement 8A.6).
        //
        // 8B: Accept commands only in the current view, and not while frozen (requirements 8B.3 and 8B.5).
        .closed
    }

    /// Removes a command that this server has executed. From now on, the store detects its duplicates.
    mutating func forget(_ id: CommandID) {
        // 8A: See Sources/Lab8Curp/HANDOUT.md#step-2-witnesses-and-conflicts.
    }

    /// Stops accepting commands, because the leader of `term` is collecting the records.
    mutating func freeze(for term: Int) {
        // 8B: See requirements 8B.3 and 8B.4.
    }

    /// Enters the view of an executed marker. All commands that were completed in earlier views precede it in the log.
    mutating func open(_ view: View, members: [Int]) {
        // 8B: Clear the record. Ignore markers that are replayed after a restart, and late markers of deposed leaders
        // (requirements 8B.3 and 8B.4).
        self.view = view
        self.members = members
    }
}
