import LabKit

/// A clerk with a fixed read mode, which gives it the same interface as the clerks of other labs.
package actor ModalClerk<Clerk: ReadClerk>: KeyValueOperations {
    /// The client's machine.
    package nonisolated let node: Node
    private let clerk: Clerk
    private let mode: ReadMode

    package init(_ clerk: Clerk, mode: ReadMode) {
        node = clerk.node
        self.clerk = clerk
        self.mode = mode
    }

    /// Returns the value of a key, or the empty string if the key was never written.
    package func get(_ key: String) async throws -> String { try await clerk.get(key, by: mode) }

    /// Replaces a key's value.
    package func put(_ key: String, _ value: String) async throws { try await clerk.put(key, value) }

    /// Appends to a key's value.
    package func append(_ key: String, _ value: String) async throws { try await clerk.append(key, value) }
}
