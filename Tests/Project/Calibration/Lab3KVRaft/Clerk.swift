import Lab2Raft
import LabKit

/// A plain clerk: it numbers its commands, and asks one server after another until one has an answer.
public actor Clerk: KeyValueClerk {
    /// The client's machine.
    public nonisolated let node: Node
    private let servers: [Peer]
    private let clientID: UInt64
    private var sequence: Int = 0
    private var leader: Int = 0

    /// Creates a clerk with a name of its own.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
        clientID = node.random.next()
    }

    /// The value of a key; empty if it was never written.
    public func get(_ key: String) async throws -> String { try await send(.get, key, "") }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws { _ = try await send(.put, key, value) }

    /// Adds to the end of a key's value.
    public func append(_ key: String, _ value: String) async throws { _ = try await send(.append, key, value) }

    private func send(_ kind: Command.Kind, _ key: String, _ value: String) async throws -> String {
        sequence += 1
        let command = Command(kind: kind, key: key, value: value, clientID: clientID, sequence: sequence)
        if Habit.clerkForgetsLeader.isOn { leader = 0 }
        while true {
            for _ in servers.indices {
                if let reply = await servers[leader].call(command, timeout: .seconds(1)), reply.isDone {
                    return reply.value
                }
                leader = (leader + 1) % servers.count
            }
            // Nobody leads, so give the election some time.
            try await node.clock.sleep(for: .milliseconds(100))
        }
    }
}
