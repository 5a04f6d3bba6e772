import Harness
import KeyValueClients
import LabKit
import Simulation

/// A client that runs one operation at a time. Its requests and results go into the history, and the invariants are
/// checked whenever an operation returns.
public final class CurpClient<Clerk: CurpClerk>: StoreClient, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let client: KVClient<RecordedClerk<Clerk>>
    private let rules: CurpRules
    private let world: World

    init(_ client: KVClient<RecordedClerk<Clerk>>, _ rules: CurpRules, in world: World) {
        self.client = client
        self.rules = rules
        self.world = world
    }

    /// The ID of the client's machine.
    public var machine: Int { client.machineNumber }

    /// Returns a key's value.
    @discardableResult
    public func get(_ key: String) async throws -> String {
        let value = try await client.get(key)
        rules.client(machine, didComplete: value)
        return value
    }

    /// Replaces a key's value. An empty value deletes the key.
    public func put(_ key: String, _ value: String) async throws {
        try await client.put(key, value)
        rules.client(machine, didComplete: nil)
    }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        try await client.append(key, value)
        rules.client(machine, didComplete: nil)
    }

    /// Reads a key and checks its value.
    /// - Throws: `wrongValue`.
    public func expect(_ expected: String, at key: String) async throws {
        do {
            try await client.expect(expected, at: key)
        } catch let failure as LabFailure {
            throw rules.explain(failure)
        }
        rules.client(machine, didComplete: client.lastChecked)
    }

    /// Starts `body` in the background. Do not use the client for anything else until it finishes.
    public func begin(_ body: @escaping @Sendable (CurpClient) async throws -> Void) -> Attempt {
        let attempt = Attempt(by: machine, start: world.now)
        Task {
            do {
                try await body(self)
                attempt.end = world.now
            } catch {
                attempt.failure = error as? LabFailure
            }
        }
        return attempt
    }
}

/// An operation that a client runs in the background.
public final class Attempt: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    let client: Int
    /// The start time.
    public let start: VirtualTime
    /// The finish time, or nil if it has not finished.
    public fileprivate(set) var end: VirtualTime?
    /// The failure that it threw, if any.
    fileprivate(set) var failure: LabFailure?

    init(by client: Int, start: VirtualTime) {
        self.client = client
        self.start = start
    }

    /// Whether it has finished.
    package var isOver: Bool { end != nil }
}
