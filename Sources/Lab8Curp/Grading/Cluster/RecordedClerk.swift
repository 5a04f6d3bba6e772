import LabKit

/// Adapts a clerk to a history of gets, puts and appends. A missing key reads as the empty string, so a put of the
/// empty string becomes a delete.
package actor RecordedClerk<Clerk: CurpClerk>: KeyValueOperations {
    /// The client's machine.
    package nonisolated let node: Node
    package let clerk: Clerk

    package init(_ clerk: Clerk) {
        node = clerk.node
        self.clerk = clerk
    }

    /// Returns the value of a key, or the empty string if it has none.
    package func get(_ key: String) async throws -> String { try await clerk.get(key) }

    /// Replaces a key's value, or deletes the key if the value is empty.
    package func put(_ key: String, _ value: String) async throws {
        if value.isEmpty { try await clerk.delete(key) } else { try await clerk.put(key, value) }
    }

    /// Appends to a key's value.
    package func append(_ key: String, _ value: String) async throws { try await clerk.append(key, value) }
}
