import Harness
import KeyValueClients
import LabKit

/// A client of a Paxos store. It runs one operation at a time, and its requests and results are recorded.
public final class PaxosClient<Clerk: PaxosClerk>: StoreClient, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    fileprivate let client: KVClient<Clerk>
    private let clerk: Clerk
    /// Whether some version of a key has a value that satisfies the predicate.
    private let hasVersion: (_ key: String, _ passes: (String) -> Bool) -> Bool
    /// The number of the client's machine.
    public var machineNumber: Int { client.machineNumber }

    init(
        _ client: KVClient<Clerk>, _ clerk: Clerk,
        hasVersion: @escaping (_ key: String, _ passes: (String) -> Bool) -> Bool
    ) {
        self.client = client
        self.clerk = clerk
        self.hasVersion = hasVersion
    }

    /// Returns a key's value.
    @discardableResult
    public func get(_ key: String) async throws -> String { try await client.get(key) }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws {
        try await client.put(key, value)
        if !hasVersion(key, { $0 == value }) { throw withoutVersion(key, value, that: "equals") }
    }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        try await client.append(key, value)
        if !hasVersion(key, { $0.hasSuffix(value) }) { throw withoutVersion(key, value, that: "ends with") }
    }

    private func withoutVersion(_ key: String, _ value: String, that relation: String) -> LabFailure {
        LabFailure(
            .wrongDecision, nodes: [machineNumber],
            message: """
                a client's write of '\(value)' to '\(key)' returned, but no chosen version of the key \(relation) it.
                """,
            question: """
                When another write wins the version, does the clerk propose its own write again for the next version?
                """
        ).about([key])
    }

    /// Checks that a key has the expected value.
    /// - Throws: `wrongValue`.
    public func expect(_ expected: String, at key: String) async throws { try await client.expect(expected, at: key) }

    /// Checks that a version of a key has the expected value, or is unwritten if `expected` is nil.
    /// - Throws: `wrongValue`.
    public func expect(_ expected: String?, at key: String, version: Int) async throws {
        let value =
            try await clerk.hosted { try await clerk.get(key, version: version) }
        guard value != expected else { return }
        throw LabFailure(
            .wrongValue, nodes: [machineNumber],
            message: """
                get of version \(version) of '\(key)' returned \(value.map { "'\($0)'" } ?? "nil"), but \
                \(expected.map { "'\($0)' is chosen there" } ?? "nothing was written there").
                """,
            question: "Does the server read the instance that the clerk asked for? Does it return only a chosen value?"
        ).about([key])
    }
}

/// The most recently created clerk. `PaxosClient` needs methods that `KVClient` does not expose.
final class LatestClerk<Clerk: PaxosClerk> {
    var clerk: Clerk?
}

extension PaxosCluster {
    /// Creates a client on a new machine. Its clerk receives the servers in a random order.
    public func makeClient() -> PaxosClient<Clerk> { wrap(clients.make()) }

    /// Crashes a client's machine and restarts it with the same disk and a new clerk.
    public func restart(_ client: PaxosClient<Clerk>) -> PaxosClient<Clerk> { wrap(clients.restart(client.client)) }

    private func wrap(_ client: KVClient<Clerk>) -> PaxosClient<Clerk> {
        PaxosClient(client, latest.clerk!) { [unowned self] key, passes in
            rules.chosen.hasVersion(of: key, where: passes)
                || possiblyChosen(of: key).contains { passes($0.value.content) }
        }
    }
}
