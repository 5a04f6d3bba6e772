import LabKit

/// The client library of the store. The value of a key is the value of its newest version.
///
/// See Sources/Lab5PaxosKV/HANDOUT.md#step-4-the-clerk.
public actor Clerk: PaxosClerk {
    /// The client's machine.
    public nonisolated let node: Node
    private let servers: [Peer]

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
    }

    /// Returns the value of a key, or the empty string if the key was never written.
    public func get(_ key: String) async throws -> String {
        // Find the newest version. Remember the newest version that you have seen of each key.
        try await notYetWritten()
    }

    /// Returns the value of one version of a key, or nil if that version has not been written.
    public func get(_ key: String, version: Int) async throws -> String? {
        try await notYetWritten()
    }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws {
        // Propose the write for one version after another, until the chosen value is this write (5A.9).
        try await notYetWritten()
    }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        try await notYetWritten()
    }

    private func notYetWritten() async throws -> Never {
        while true { try await node.clock.sleep(for: .seconds(1)) }
    }
}
