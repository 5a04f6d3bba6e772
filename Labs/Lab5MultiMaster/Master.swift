import LabKit

/// One of three replicas. Each replica puts the writes that it receives into its own column.
public actor Master: MasterPeer {
    /// The machine that this replica runs on.
    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private let apply: ApplySlot
    private var voting: Voting

    /// Creates a new or restarted replica. Load the saved state from the node's disk here (5B.13).
    public init(node: Node, peers: [Peer], me: Int, apply: @escaping ApplySlot) {
        self.node = node
        self.peers = peers
        self.me = me
        self.apply = apply
        voting = Voting(me: me)
        node.log("begin here (Lab 5B): answer AcceptSlot")
    }

    /// Serves the other replicas, and finishes abandoned slots until the machine crashes.
    public func run() async throws {
        node.serve(AcceptSlot.self) { await self.accept($0) }
        // Also serve `CommitSlot` and `AskView`. Then check regularly for abandoned slots: see
        // Sources/Lab5MultiMaster/HANDOUT.md#step-4-finish-abandoned-slots.
    }

    /// Returns this replica's state for a slot.
    public func inspect(_ slot: Slot) -> SlotState { voting.columns[slot] }

    // MARK: - Clients

    /// Performs a write. Returns when its slot and all earlier slots of that column are decided (5B.8).
    public func write(_ write: Write) async throws {
        while true { try await node.clock.sleep(for: .seconds(1)) }
    }

    /// Returns when this replica has applied every write that returned, at any replica, before the call (5B.11).
    public func synchronize() async throws {
        while true { try await node.clock.sleep(for: .seconds(1)) }
    }

    // MARK: - Slots

    private func accept(_ request: AcceptSlot) -> AcceptSlot.Reply? {
        // Save the promise and the vote before the reply leaves (5B.13).
        voting.accept(request)
    }
}
