import LabKit

/// Reads from a snapshot, and leaves the commit to the server of its first key.
public actor Clerk: TransactionClerk {
    /// The client's machine.
    public nonisolated let node: Node
    private let servers: [Peer]
    private let timestamps: TimestampService
    private var isolation: TransactionIsolation = .snapshot
    private var start: Int = 0
    private var reads: Set<String> = []
    private var writes: [String: String] = [:]

    /// Creates a clerk.
    public init(node: Node, servers: [Peer], timestamps: TimestampService) {
        self.node = node
        self.servers = servers
        self.timestamps = timestamps
    }

    /// Starts a transaction.
    public func begin(_ isolation: TransactionIsolation) async throws {
        self.isolation = isolation
        reads = []
        writes = [:]
        start = try await timestamps.next()
    }

    /// Reads from the snapshot, and waits while an older transaction holds the key.
    public func get(_ key: String) async throws -> String {
        if let own = writes[key] { return own }
        reads.insert(key)
        while true {
            let reply: ReadKey.Reply = try await server(of: key).insist(ReadKey(key: key, start: start), from: node)
            if case .value(let value) = reply { return value }
            try await node.clock.sleep(for: .milliseconds(30))
        }
    }

    /// Buffers a write.
    public func put(_ key: String, _ value: String) async throws { writes[key] = value }

    /// No server knows of the transaction yet, so there is nothing to undo.
    public func abort() async throws {}

    /// Waits for the coordinator's decision.
    public func commit() async throws -> CommitResult {
        guard let first = writes.keys.min() else { return .committed }
        let keys: Set<String> = Set(writes.keys).union(isolation == .strictSerializable ? reads : [])
        let request: Commit = Commit(transaction: Transaction(start: start, writes: writes, keys: keys.sorted()))
        return try await server(of: first).insist(request, from: node) == .aborted ? .aborted : .committed
    }

    private func server(of key: String) -> Peer { servers[KeyPlacement.server(of: key, among: servers.count)] }
}
