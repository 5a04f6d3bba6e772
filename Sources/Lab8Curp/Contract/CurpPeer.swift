/// The server interface of Lab 8: a key/value server that contains a Raft instance and a witness. The tests create and
/// crash these servers, and clerks send requests to them.
///
/// ```swift
/// public actor CurpServer: CurpPeer {
///     public nonisolated let node: Node
///     public nonisolated let raft: Raft
///     public init(node: Node, peers: [Peer], me: Int, members: [Int], maxRaftState: Int?) { … }
///     public func run() async throws { … }
///     public func inspect() -> CurpState { … }
///     public func outcome(of id: CommandID) -> CommandOutcome { … }
///     public func values() -> [String: String] { … }
/// }
/// ```
public protocol CurpPeer: RaftService {
    /// Creates a new server, or restarts one from the state on `node.disk`.
    /// - Parameters:
    ///   - node: the machine that the server runs on.
    ///   - peers: all servers, in the same order on every server.
    ///   - me: this server's ID, which is its index in `peers`.
    ///   - members: the initial members. They are all of the peers, except in tests that change the membership.
    ///   - maxRaftState: the size in bytes of Raft's saved state at which to take a snapshot, or nil for no snapshots.
    init(node: Node, peers: [Peer], me: Int, members: [Int], maxRaftState: Int?)

    /// The server's current state. The graders call this method after every step, so it must be fast and accurate.
    func inspect() -> CurpState

    /// Whether this server has executed a command, and with which result. The graders call this method too.
    func outcome(of id: CommandID) -> CommandOutcome

    /// The keys and values after executing the log up to `inspect().lastApplied`. They must not include the effects of
    /// uncommitted commands.
    func values() -> [String: String]

    /// The membership that this server currently uses, as in Lab 7. Only the 8B tests that change the membership need
    /// it.
    func membership() -> MembershipEntry?

    /// Asks the leader to change the membership, as in Lab 7, and returns immediately. Only the 8B tests that change
    /// the membership need it.
    /// - Parameter members: the new voters. Any majority of them is a quorum.
    func change(to members: [Int])
}

extension CurpPeer {
    /// Returns nil, which means that all servers are always members.
    public func membership() -> MembershipEntry? { nil }

    /// Does nothing. A failure report says that this default ran.
    public func change(to members: [Int]) {
        node.reportMissingMethod("func change(to members: [Int])")
    }
}

/// The status of a command on one server.
public enum CommandOutcome: Sendable, Hashable {
    /// The server has not executed the command.
    case unknown
    /// The server has executed the command. The result is nil if the client has acknowledged it.
    case executed(result: String?)
}

/// The state of a server that the graders check.
public struct CurpState: Sendable, Equatable {
    /// The view of the last executed marker, ignoring markers that arrived while the witness was frozen for a newer
    /// leader.
    public var view: View
    /// The term of the newest leader that froze the witness, or 0 if none has. The witness records nothing until the
    /// server has executed a marker of this term or a later one.
    public var frozenFor: Int
    /// The commands on the witness's record.
    public var commands: [CurpCommand]
    /// The index of the last executed entry, or 0 if there is none.
    public var lastApplied: Int
    /// The number of results stored for duplicate detection, plus the number of commands waiting to be executed.
    public var remembered: Int

    /// - Parameters:
    ///   - view: the view of the last executed marker.
    ///   - frozenFor: the term of the newest leader that froze the witness, or 0 if none has.
    ///   - commands: the commands on the witness's record.
    ///   - lastApplied: the index of the last executed entry, or 0 if there is none.
    ///   - remembered: the number of stored results plus the number of waiting commands.
    public init(view: View, frozenFor: Int, commands: [CurpCommand], lastApplied: Int, remembered: Int) {
        self.view = view
        self.frozenFor = frozenFor
        self.commands = commands
        self.lastApplied = lastApplied
        self.remembered = remembered
    }
}
