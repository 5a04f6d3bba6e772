import LabKit

/// A server of the store. Every server is both an acceptor and a proposer, and there is no leader.
public actor PaxosServer: PaxosPeer {
    /// The machine that this server runs on.
    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private var durable: DurableState

    /// Creates a new or restarted server. Load the saved state from the node's disk here (5A.3).
    public init(node: Node, peers: [Peer], me: Int) {
        self.node = node
        self.peers = peers
        self.me = me
        durable = DurableState()
        node.log("begin here (Lab 5A): answer Prepare and Accept")
    }

    /// Registers the handlers for requests from proposers and clerks.
    public func run() async throws {
        node.serve(Prepare.self) { await self.prepare($0) }
        node.serve(Accept.self) { await self.accept($0) }
        // Also serve `VersionRequest`, which clerks send.
    }

    /// Returns the state of this server's acceptor for an instance.
    public func inspect(_ instance: Instance) -> AcceptorState { durable.acceptor[instance] }

    // MARK: - Acceptor

    private func prepare(_ request: Prepare) -> Promise? {
        // Save the acceptor's state before the reply leaves, here and in `accept` (5A.3).
        durable.acceptor.prepare(request, me: me)
    }

    private func accept(_ request: Accept) -> Accepted? {
        durable.acceptor.accept(request, me: me)
    }

    // MARK: - Proposer

    /// Proposes a value until some value is chosen, and returns the chosen value.
    public func propose(_ value: PaxosValue, at instance: Instance) async throws -> PaxosValue {
        // Run rounds until one succeeds, each in a new ballot. See Sources/Lab5PaxosKV/HANDOUT.md#step-2-the-proposer.
        while true { try await node.clock.sleep(for: .seconds(1)) }
    }

    /// Returns the chosen value, or nil if there is none. See Sources/Lab5PaxosKV/HANDOUT.md#step-3-reads.
    public func read(_ instance: Instance) async throws -> PaxosValue? {
        while true { try await node.clock.sleep(for: .seconds(1)) }
    }
}
