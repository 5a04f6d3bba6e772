import LabKit
import ProgramHost

/// The solution that the graders test if `LAB_PROGRAM` is set: a proxy for a server in that program.
public actor Raft: RaftPeer {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    private let adapter: Adapter

    /// Starts the server in the program.
    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        self.node = node
        adapter = Adapter(on: node, peers: peers, me: me, service: nil, apply: apply)
    }

    /// Starts a server that applies its entries to a service of its own.
    package init(node: Node, peers: [Peer], me: Int, service: any HostedService) {
        self.node = node
        adapter = Adapter(on: node, peers: peers, me: me, service: service) { _ in }
    }

    /// That of the server's latest step.
    package nonisolated var commitIndex: Int { adapter.state.commitIndex }

    /// Does nothing, because the server's timers and messages drive it.
    public func run() {}

    /// Sends the event `command`.
    public func start(_ command: [UInt8]) -> Submission { adapter.submit(command) }

    /// The term and the role of the latest `done`.
    public func status() -> (term: Int, isLeader: Bool) { (adapter.state.term, adapter.state.role == .leader) }

    /// The state after the server's latest step.
    public func inspect() -> RaftState { adapter.state }

    /// The term of an entry, according to the program's effects.
    public func logTerm(at index: Int) -> Int? { adapter.log.term(at: index) }

    /// Sends the event `snapshot`.
    public func snapshot(upTo index: Int, state: [UInt8]) {
        adapter.server.step("snapshot", [("index", .integer(index)), ("data", .bytes(state))])
    }

    /// The program's variable of that name, if it reports one.
    public func nextIndexes() -> [Int]? { adapter.server.integers(named: "nextIndex") }
}
