import Harness
import LabKit

/// A client of Lab 1. It calls its clerk, and every call is checked against the requirements.
public struct WarmupClient: Sendable {
    let name: String
    let machine: Int
    let clerk: any WarmupClerk
    let monitor: WarmupMonitor

    /// Appends the letters to a key, one call for each. A test must use each letter only once for a key.
    public func append(eachOf letters: String, to key: String) async throws {
        for letter in letters {
            _ = try await monitor.perform(by: (name, machine), key: key, letter: letter) {
                try await clerk.append(key, String(letter))
                return ""
            }
        }
    }

    /// Reads a key, and checks the result against the appends so far.
    @discardableResult
    public func get(_ key: String) async throws -> String {
        try await monitor.perform(by: (name, machine), key: key, letter: nil) { try await clerk.get(key) }
    }
}
