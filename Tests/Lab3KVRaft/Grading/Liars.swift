import Lab2Raft
import Lab3KVRaft
import LabKit

// Wrappers around the reference that add one bug each, to test the checks of Lab 3.

/// Forwards to the reference clerk, except for the methods that a conforming type overrides.
protocol Liar: KeyValueClerk {
    var clerk: Clerk { get }
}

extension Liar {
    func get(_ key: String) async throws -> String { try await clerk.get(key) }
    func put(_ key: String, _ value: String) async throws { try await clerk.put(key, value) }
    func append(_ key: String, _ value: String) async throws { try await clerk.append(key, value) }
}

/// Appends "!" to every value that it reads.
actor Exaggerates: Liar {
    nonisolated let node: Node
    let clerk: Clerk
    init(node: Node, servers: [Peer]) {
        self.node = node
        clerk = Clerk(node: node, servers: servers)
    }
    func get(_ key: String) async throws -> String { try await clerk.get(key) + "!" }
}

/// Returns from a put without performing it.
actor PutsNothing: Liar {
    nonisolated let node: Node
    let clerk: Clerk
    init(node: Node, servers: [Peer]) {
        self.node = node
        clerk = Clerk(node: node, servers: servers)
    }
    func put(_ key: String, _ value: String) async throws {}
}

/// Hangs on a put of the key "k" or "recovered".
actor WaitsForEver: Liar {
    nonisolated let node: Node
    let clerk: Clerk
    init(node: Node, servers: [Peer]) {
        self.node = node
        clerk = Clerk(node: node, servers: servers)
    }
    func put(_ key: String, _ value: String) async throws {
        guard key == "k" || key == "recovered" else { return try await clerk.put(key, value) }
        try await node.clock.sleep(for: .seconds(1000))
    }
}

/// Wraps the reference server. A conforming type changes only `inspect()` or the initialiser.
protocol WrappedServer: KeyValueServer where Raft == Lab2Raft.Raft {
    nonisolated var server: KVServer { get }
}

extension WrappedServer {
    nonisolated var node: Node { server.node }
    nonisolated var raft: Lab2Raft.Raft { server.raft }
    func run() async throws { try await server.run() }
    func inspect() -> KeyValueServerState { server.assumeIsolated { $0.inspect() } }
}

/// Reports a hundred entries in its duplicate table.
actor RemembersTooMany: WrappedServer {
    nonisolated let server: KVServer
    init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        server = KVServer(node: node, peers: peers, me: me, maxRaftState: maxRaftState)
    }
    func inspect() -> KeyValueServerState { KeyValueServerState(duplicateTableEntries: 100, waitingRequests: 0) }
}

/// Always reports two waiting requests.
actor LetsRequestsWait: WrappedServer {
    nonisolated let server: KVServer
    init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        server = KVServer(node: node, peers: peers, me: me, maxRaftState: maxRaftState)
    }
    func inspect() -> KeyValueServerState { KeyValueServerState(duplicateTableEntries: 0, waitingRequests: 2) }
}

/// Saves a snapshot at startup, regardless of `maxRaftState`.
actor SavesASnapshot: WrappedServer {
    nonisolated let server: KVServer
    init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        node.disk.save(raftState: node.disk.raftState, snapshot: [1, 2, 3])
        server = KVServer(node: node, peers: peers, me: me, maxRaftState: maxRaftState)
    }
}
