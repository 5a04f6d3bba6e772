import Harness
import KeyValueClients
import MITKit

// The client loops that MIT's tests of its Labs 2, 4 and 5 share.

/// How many puts succeeded, and how many may have.
package struct PutCounts: Sendable {
    package var ok: Int = 0
    package var maybe: Int = 0

    package init() {}

    package static func += (left: inout PutCounts, right: PutCounts) {
        left.ok += right.ok
        left.maybe += right.maybe
    }

    package static func + (left: PutCounts, right: PutCounts) -> PutCounts {
        var sum = left
        sum += right
        return sum
    }
}

/// The keys `k0`, `k1` and so on.
package func numberedKeys(_ count: Int) -> [String] { (0..<count).map { "k\($0)" } }

extension VersionedClient {
    /// Puts a value until the result is `ok`, on a key that no other client is writing (MIT's `PutAtLeastOnce`).
    /// - Returns: the key's new version.
    @discardableResult
    package func putAtLeastOnce(_ key: String, _ value: String, version: Int = 0) async throws -> Int {
        var version = version
        while try await putKnownVersion(key, value, version: version) != .ok {
            // Read the version instead of incrementing it. MIT's loop increments, and never ends if a `maybe` put had
            // no effect.
            version = try await get(key)?.version ?? 0
            try clients.expectNoAbandonedPut()
        }
        return try ReportedNumber(version, as: "a version", from: "C\(number)'s get").adding(1)
    }

    /// Puts and reads keys until a time (MIT's `OneClientPut`).
    package func putRepeatedly(keys: [String], until end: VirtualTime, pause: Duration = .zero) async throws
        -> PutCounts
    {
        try await putRepeatedly(keys: keys, pause: pause) { world.now < end }
    }

    /// Puts a random key with the version that this client read last, and reads the key again. After `wrongVersion`,
    /// it tries the same key again, even if `goesOn` has become false.
    /// - Parameter pause: the longest pause before the next key.
    package func putRepeatedly(keys: [String], pause: Duration = .zero, while goesOn: () -> Bool) async throws
        -> PutCounts
    {
        var counts = PutCounts()
        var versions: [String: Int] = [:]
        while goesOn() {
            let key = keys[keys.count > 1 ? world.random(below: keys.count) : 0]
            var result = PutResult.wrongVersion
            while result == .wrongVersion {
                let version = versions[key, default: 0]
                result = try await putKnownVersion(key, "C\(number) at \(version)", version: version)
                versions[key] = try await get(key)?.version ?? 0
                if result == .wrongVersion, versions[key, default: 0] <= version, world.reduction == nil {
                    // A correct store rejects a put only if the version has advanced. Check the history now, or this
                    // loop might never end.
                    if let failure = clients.failure { throw failure }
                }
            }
            if result == .ok { counts.ok += 1 } else { counts.maybe += 1 }
            if pause > .zero { try await world.sleep(for: world.random.duration(in: .zero...pause)) }
        }
        return counts
    }

    /// Checks a key's version against the results of all puts on it (MIT's `CheckPutConcurrent`).
    /// - Throws: `wrongValue`.
    package func expectVersion(of key: String, after counts: PutCounts) async throws {
        let found = try await get(key)
        guard !(counts.ok...counts.ok + counts.maybe).contains(found?.version ?? 0) else { return }
        // Prefer the linearizability checker's failure, because it identifies the offending operations.
        if let failure = clients.failure { throw failure }
        try wrongValue(
            "get of '\(key)' returned \(words(found)), but \(counts.ok) puts returned ok and \(counts.maybe) maybe.")
    }

    /// Creates `numberedKeys` with random values, and reads them (MIT's `SpreadPuts`).
    package func spreadPuts(_ count: Int, valueSize: Int = 20) async throws -> [(key: String, value: String)] {
        let pairs = numberedKeys(count).map { (key: $0, value: world.randomWord(length: valueSize)) }
        for (key, value) in pairs {
            while try await putKnownVersion(key, value, version: 0) == .maybe, try await get(key) == nil {
                try clients.expectNoAbandonedPut()
            }
        }
        try await expect(pairs)
        return pairs
    }

    /// Checks that the keys of `spreadPuts` are unchanged.
    package func expect(_ pairs: [(key: String, value: String)]) async throws {
        for (key, value) in pairs { try await expect(value, version: 1, at: key) }
    }

    /// A put whose version is 0 or one that the key has had, so that its result cannot be `noKey`.
    private func putKnownVersion(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        let start = world.now
        let result = try await put(key, value, version: version)
        if result == .noKey {
            let reason = version == 0 ? "version 0 creates a key" : "the key has had that version"
            try wrongValue("put of '\(key)' with version \(version) returned noKey, but \(reason).")
        }
        // An unfinished clerk may answer without a call, and the loops end only if time passes.
        if world.now == start { try await world.sleep(for: .milliseconds(100)) }
        return result
    }
}

// `expectRecovery` needs this conformance.
extension VersionedClient: StoreClient {
    package func put(_ key: String, _ value: String) async throws { try await putAtLeastOnce(key, value) }

    package func expect(_ expected: String, at key: String) async throws {
        let found = try await get(key)
        guard found?.value != expected else { return }
        try wrongValue("get of '\(key)' returned \(words(found)), but its put of '\(expected)' had returned ok.")
    }
}
