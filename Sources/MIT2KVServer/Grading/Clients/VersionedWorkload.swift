import Adversary
import KeyValueClients
import KitSupport
import MITKit

/// Adapts a versioned store to the adversary's workload, which does not use versions.
package struct VersionedSearchClient<Clerk: VersionedOperations>: SearchClient {
    /// The highest version of each key that any client has seen.
    fileprivate final class Versions: @unchecked Sendable {
        // @unchecked: used on the run's thread only.
        private var highest: [String: Int] = [:]

        subscript(key: String) -> Int { highest[key, default: 0] }
        func note(_ version: Int, of key: String) { highest[key] = max(self[key], version) }
    }

    fileprivate let client: VersionedClient<Clerk>
    fileprivate let versions: Versions

    package var machineNumber: Int { client.machineNumber }

    @discardableResult
    package func get(_ key: String) async throws -> String {
        let found = try await client.get(key)
        versions.note(found?.version ?? 0, of: key)
        return found?.value ?? ""
    }

    /// Reads the version, and then puts.
    package func put(_ key: String, _ value: String) async throws {
        try await get(key)
        try await append(key, value)
    }

    /// Puts without reading first, so that the faults aimed at a client's first request hit a put.
    package func append(_ key: String, _ value: String) async throws {
        let version = versions[key]
        if try await client.put(key, value, version: version) == .ok {
            versions.note(version &+ 1, of: key)
        } else {
            try await get(key)
        }
    }
}

extension VersionedClient {
    /// This client, adapted for `ProgressRequirement.newClient`.
    package var forSearch: VersionedSearchClient<Clerk> { VersionedSearchClient(client: self, versions: .init()) }
}

extension StoreWorkload {
    /// Random gets and puts on a store with versions. The adversary's `FaultModel` must not repeat clients' requests.
    /// - Parameter restart: crashes a client and returns its successor; nil if clients do not crash.
    package static func versioned<Clerk>(
        for adversary: Adversary, keys: [String] = ["x", "x1", "y"], isReplicated: Bool = true,
        make: @escaping () -> VersionedClient<Clerk>,
        restart: ((VersionedClient<Clerk>) -> VersionedClient<Clerk>)? = nil
    ) -> StoreWorkload where Client == VersionedSearchClient<Clerk> {
        let versions = VersionedSearchClient<Clerk>.Versions()
        let dice = adversary.dice
        let workload = StoreWorkload(
            for: adversary, keys: keys, make: { Client(client: make(), versions: versions) },
            restart: restart.map { restart in { Client(client: restart($0.client), versions: versions) } })
        // In MIT's Go, only Lab 2 says whether a put of a missing key returns noKey or wrongVersion.
        let avoidsMissingKeys: Bool = isReplicated && Limitation.ofMITsGo.allSatisfy(\.applies)
        workload.other = { client, key in
            // Avoid future versions of the key, because a delayed copy of a rejected put could then succeed.
            var version = dice.pick(0, max(0, versions[key] &- 1), 1_000_000)
            if avoidsMissingKeys, versions[key] == 0 { version = 0 }
            try await client.client.put(key, "C\(client.client.number) at \(version)", version: version)
        }
        return workload
    }
}
