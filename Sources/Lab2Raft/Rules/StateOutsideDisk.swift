import KitSupport
import LabKit
import SimulatedWorld

/// A server's initial state comes from its disk alone: no variable survives a crash (Figure 2, persistent state).
///
/// All machines share one process here, so a static variable could survive. Before a server restarts, a copy is
/// therefore started on an empty disk and on an older version of its disk, and must have the same state as before. In
/// raft.tla, the action `Restart` keeps only the three persistent variables.
struct StateOutsideDisk {
    static let sources = [Source(paper: "Figure 2", specification: "Restart", finds: .stateOutsideDisk)]

    /// A disk's contents, and the state that a server restored from them before receiving any message.
    struct InitialState {
        let storage: Storage
        let raft: RaftState
        /// The state of the service on top of Raft; nil if it was not inspected.
        let service: (any Equatable & Sendable)?

        let isEmpty: Bool
    }

    private let names: [String]
    private var onEmptyDisk: [Int: InitialState] = [:]
    private var onOlderDisk: [Int: InitialState] = [:]

    init(names: [String]) {
        self.names = names
    }

    /// Whether a server has been started before.
    func knows(_ server: Int) -> Bool { onEmptyDisk[server] != nil }

    /// A server was started for the first time, on an empty disk.
    @_optimize(none)
    mutating func serverDidFirstStart(_ server: Int, _ raft: RaftState, service: any Equatable & Sendable) {
        onEmptyDisk[server] = InitialState(storage: Storage(), raft: raft, service: service, isEmpty: true)
    }

    /// Records the state that a server restored from this disk, as the baseline for later checks.
    @_optimize(none)
    mutating func remember(_ server: Int, _ storage: Storage, _ raft: RaftState) {
        onOlderDisk[server] = InitialState(storage: storage, raft: raft, service: nil, isEmpty: false)
    }

    /// The disks on which to start a copy of a server, each with the state that the copy must have.
    @_optimize(none)
    func disks(of server: Int) -> [InitialState] { [onEmptyDisk[server], onOlderDisk[server]].compactMap(\.self) }

    /// Compares a copy's state with the state that the server had on the same disk.
    @_optimize(none)
    func check(
        _ server: Int, _ raft: RaftState, service: any Equatable & Sendable, against initial: InitialState
    ) throws(LabFailure) {
        let expected = initial.service ?? service
        let differs: Bool =
            raft != initial.raft && raft != initial.raft.afterTimeout(of: server)
            && raft.afterTimeout(of: server) != initial.raft
        guard differs || !service.isEqual(to: expected) else { return }
        let disk = initial.isEmpty ? "an empty disk" : "its disk as it was earlier"
        let words =
            differs
            ? "\(describe(raft, beside: initial.raft)), but with that disk it should start "
                + describe(initial.raft, beside: raft)
            : "with \(service), but with that disk it should start with \(expected)"
        throw LabFailure(
            .stateOutsideDisk, nodes: [server], term: raft.term, section: "Figure 2",
            message: """
                \(names[server]) crashed, and the test created a copy of it on \(disk). The copy starts \(words).
                """,
            question:
                "Does the server keep state in a \(word: .globalVariable)? Only \(word: .disk) may survive a crash.")
    }

    /// The role, the last term and the snapshot are mentioned only if they differ from those of `other`.
    @_optimize(none)
    private func describe(_ state: RaftState, beside other: RaftState) -> String {
        let role: String = state.role == other.role ? "" : "as a \(state.role.rawValue) "
        let lastTerm: String = state.lastTerm == other.lastTerm ? "" : " (term \(state.lastTerm))"
        let snapshot: String =
            state.snapshotIndex == other.snapshotIndex ? "" : ", a snapshot index of \(state.snapshotIndex)"
        let vote = state.votedFor.map { "a vote for \(names.indices.contains($0) ? names[$0] : "\($0)")" } ?? "no vote"
        return """
            \(role)in term \(state.term) with \(vote), a log up to \(state.lastIndex)\(lastTerm)\(snapshot) and a \
            commit index of \(state.commitIndex)
            """
    }
}

extension RaftState {
    /// The state of a server whose first election timeout is 0. Each copy draws its own, so only some may have it.
    fileprivate func afterTimeout(of server: Int) -> RaftState {
        RaftState(
            role: .candidate, term: term &+ 1, votedFor: server, lastIndex: lastIndex, lastTerm: lastTerm,
            commitIndex: commitIndex, snapshotIndex: snapshotIndex)
    }
}

extension Equatable {
    fileprivate func isEqual(to other: any Equatable) -> Bool { self == other as? Self }
}
