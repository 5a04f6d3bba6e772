import Harness
import MIT2KVServerGrading
import MIT2KVServerSolution
import MITKit
import Play
import PlayProtocol

final class MIT2Play: PlayableLab {
    static let parts: [String] = ["MIT2A", "MIT2B"]

    static func newCluster(for part: String, servers: Int?) -> NewCluster {
        NewCluster(SingleServerCluster<SingleServer, SingleServerClerk>.self, ())
    }
}

extension SingleServerCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules {
        let clients = [makeClient(), makeClient()]
        var rules = PlayRules()
        rules.allowsCrashes = false
        rules.add(clients)
        guard part.description == "MIT2B" else { return rules }
        let locks = clients.map { CheckedLock(makeLock(ClerkLock.self, named: "played", for: $0)) }
        for (client, lock) in zip(clients, locks) {
            rules.operations += [
                PlayOperation("acquire", on: client.machineNumber) { _ in try await lock.acquire() },
                PlayOperation("release", on: client.machineNumber) { _ in try await lock.release() },
            ]
        }
        rules.endOperations = { for lock in locks { world.spawn { await lock.abandon() } } }
        return rules
    }
}

extension PlayRules {
    /// Adds the gets and puts of a versioned store's clients.
    mutating func add<Clerk>(_ clients: [VersionedClient<Clerk>]) {
        // A clerk cannot know that the network has copied its put, so it could not answer `maybe`.
        duplicatesClientRequests = false
        // The highest version seen of each key. Puts may not exceed it, or a late copy of a refused put could succeed.
        var versions: [String: Int] = [:]
        let key = PlayOperation.Parameter("key", "x", choices: ["x", "y", "z"])
        for client in clients {
            operations += [
                PlayOperation("get", on: client.machineNumber, key) { words in
                    guard let found = try await client.get(words[0]) else { return "no key" }
                    versions[words[0]] = max(versions[words[0], default: 0], found.version)
                    return "\(found.value.debugDescription), version \(found.version)"
                },
                PlayOperation("put", on: client.machineNumber, key, .init("value", "a"), .init("version", "0")) {
                    words in
                    let known = versions[words[0], default: 0]
                    guard let version = Int(words[2]), (0...known).contains(version) else {
                        throw Misfit("the version must be from 0 to \(known), the highest that a client has seen.")
                    }
                    let result = try await client.put(words[0], words[1], version: version)
                    if result == .ok { versions[words[0]] = max(versions[words[0], default: 0], version + 1) }
                    return "\(result)"
                },
            ]
        }
    }
}

/// Stops a player from acquiring a lock twice, or releasing one that the client does not hold.
private final class CheckedLock: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let handle: LockHandle
    private var isHeld: Bool = false
    private var isAbandoned: Bool = false

    init(_ handle: LockHandle) { self.handle = handle }

    func acquire() async throws -> String {
        guard !isHeld else { throw Misfit("this client holds the lock already.") }
        try await handle.acquire()
        isHeld = true
        return isAbandoned ? try await release() : "holds the lock"
    }

    func release() async throws -> String {
        guard isHeld else { throw Misfit("this client does not hold the lock.") }
        isHeld = false
        try await handle.release()
        return "released"
    }

    /// Releases the lock now, or as soon as it is acquired.
    func abandon() async {
        isAbandoned = true
        _ = try? await release()
    }
}
