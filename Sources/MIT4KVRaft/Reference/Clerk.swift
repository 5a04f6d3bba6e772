import MITKit

/// The client side of the store. It sends each request to one server after another, until one has executed it.
public actor Clerk: ReplicatedStoreClerk {
    /// The timeout for one server. Without it, a leader that is cut off from its followers would block the clerk.
    private static let timeout: Duration = .milliseconds(400)
    /// The pause after a round that found no leader. An election takes longer than another round would.
    private static let pause: Duration = .milliseconds(50)

    /// The client's machine.
    public nonisolated let node: Node
    private let servers: [Peer]
    /// The server that answered last, which is probably still the leader.
    private var leader: Int = 0

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
    }

    /// Returns a key's value and version, or nil if the key does not exist.
    public func get(_ key: String) async throws -> VersionedValue? {
        try await send(.get(key: key)).response.value
    }

    /// Replaces a key's value, if `version` is the key's current one.
    public func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        let (response, wasResent) = try await send(.put(key: key, value: value, version: version))
        // An earlier attempt may have succeeded and changed the version, even if its reply was `wrongLeader`.
        return wasResent && response.outcome == .wrongVersion ? .maybe : response.outcome
    }

    private func send(_ request: StoreRequest) async throws -> (response: StoreResponse, wasResent: Bool) {
        var wasResent = false
        while true {
            for _ in servers {
                let reply = await servers[leader].call(request, timeout: Self.timeout)
                if case .done(let response) = reply { return (response, wasResent) }
                wasResent = true
                leader = (leader + 1) % servers.count
            }
            try await node.clock.sleep(for: Self.pause)
        }
    }
}
