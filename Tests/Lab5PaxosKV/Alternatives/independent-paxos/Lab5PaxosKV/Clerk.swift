import LabKit

/// The client library.
public actor Clerk: PaxosClerk {
    /// The machine that this runs on.
    public nonisolated let node: Node
    private let servers: [Peer]
    private let id: UInt64
    private var sequence = 0
    private var current = 0
    private var known: [String: (version: Int, text: String)] = [:]

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
        id = UInt64.random(in: 0 ... .max, using: &node.random)
    }

    private func ask(_ key: String, _ version: Int, _ value: PaxosValue?) async throws -> VersionRequest.Reply {
        let request = VersionRequest(instance: Instance(key: key, version: version), value: value)
        while true {
            if let reply = await servers[current].call(request, timeout: .seconds(1)) {
                if let chosen = reply.value, version > known[key]?.version ?? 0 {
                    known[key] = (version, chosen.content)
                }
                return reply
            }
            current = (current + 1) % servers.count
            try await node.clock.sleep(for: .milliseconds(20))
        }
    }

    private func skip(_ key: String, hint: Int) async throws {
        if hint - 1 > known[key]?.version ?? 0 { _ = try await ask(key, hint - 1, nil) }
    }

    /// Returns a key's value.
    public func get(_ key: String) async throws -> String {
        while true {
            let last = known[key] ?? (0, "")
            let reply = try await ask(key, last.version + 1, nil)
            if reply.value == nil { return last.text }
            try await skip(key, hint: reply.hint)
        }
    }

    /// Returns one version of a key.
    public func get(_ key: String, version: Int) async throws -> String? {
        try await ask(key, version, nil).value?.content
    }

    private func write(_ key: String, _ change: (String) -> String) async throws {
        sequence += 1
        let mine = RequestID(client: id, sequence: sequence)
        while true {
            let last = known[key] ?? (0, "")
            let reply = try await ask(key, last.version + 1, PaxosValue(id: mine, content: change(last.text)))
            if reply.value?.id == mine { return }
            try await skip(key, hint: reply.hint)
        }
    }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws { try await write(key) { _ in value } }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws { try await write(key) { $0 + value } }
}
