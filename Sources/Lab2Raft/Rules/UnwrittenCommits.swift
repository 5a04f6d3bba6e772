import LabKit

/// Recognises a commit that relies on the leader's own copy, which it is still writing to its disk.
///
/// etcd 3.4 counts that copy early, but applies nothing and sends no request until the write has ended. Nothing depends
/// on the commit before then, so it is hidden from the invariants.
struct UnwrittenCommits {
    private struct Server {
        /// The disk's number of saves at the last inspection.
        var saves: Int = 0
        /// Whether the server has ever appended an entry as the leader without saving in that step.
        var savesLate: Bool = false
        var isHidden: Bool = false
        var hasActed: Bool = false
    }

    private var servers: [Server]

    init(size: Int) { servers = Array(repeating: Server(), count: size) }

    /// A server has sent a request, applied an entry or answered a client.
    mutating func didAct(_ server: Int) { servers[server].hasActed = true }

    /// - Parameters:
    ///   - before: the server's previous state, as the invariants saw it.
    ///   - saves: its disk's number of saves.
    /// - Returns: whether its commit index must be compared with its disk.
    mutating func isSuspect(_ state: RaftState, of server: Int, after before: RaftState, saves: Int) -> Bool {
        let last: Server = servers[server]
        let appendsUnsaved: Bool = state.role == .leader && state.lastIndex > before.lastIndex && saves == last.saves
        servers[server] = Server(saves: saves, savesLate: last.savesLate || appendsUnsaved)
        return last.savesLate && !last.hasActed && state.commitIndex > before.commitIndex
            && (before.role == .leader || last.isHidden)
    }

    /// Hides the commit if the log on the disk is too short for it.
    mutating func correct(_ state: inout RaftState, of server: Int, after before: RaftState, saved: RaftState) {
        guard saved.lastIndex < state.commitIndex else { return }
        state.commitIndex = before.commitIndex
        servers[server].isHidden = true
    }
}
