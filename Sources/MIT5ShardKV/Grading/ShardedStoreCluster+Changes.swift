import Harness
import MIT2KVServerGrading
import MITKit

// The steps with which MIT's tests change the configuration.
extension ShardedStoreCluster {
    /// The pause after a group has joined or left.
    static var pauseAfterChange: Duration { .milliseconds(200) }

    /// Starts group 1, and stores the configuration that gives it all shards.
    public func setUp() async throws {
        let group: Int = makeGroup()
        start(group)
        try await controller.initConfig(ShardMap().joining(group, servers: self[group].names))
        _ = try await controller.query()
    }

    /// Calls `setUp`, and lets a new client write five keys for each shard, on average.
    package func setUpWithKeys(valueSize: Int = 20) async throws -> StoredKeys<Clerk> {
        try await setUp()
        let client: VersionedClient<Clerk> = makeClient()
        return StoredKeys(client: client, pairs: try await client.spreadPuts(60, valueSize: valueSize))
    }

    /// Starts a group, and adds it to the configuration. No other controller may be at work.
    public func join(_ group: Int, by controller: ControllerClient<Controller>? = nil) async throws {
        guard has(group) else { return }
        start(group)
        try await change(by: controller ?? self.controller) { $0.joining(group, servers: self[group].names) }
        try await world.sleep(for: Self.pauseAfterChange)
    }

    /// Removes a group from the configuration, and shuts it down. No other controller may be at work.
    public func leave(_ group: Int, by controller: ControllerClient<Controller>? = nil) async throws {
        guard has(group) else { return }
        try await change(by: controller ?? self.controller) { $0.leaving(group) }
        shutDown(group)
        try await world.sleep(for: Self.pauseAfterChange)
    }

    /// Lets new groups join, one after another.
    /// - Returns: their numbers.
    @discardableResult
    package func joinGroups(_ count: Int) async throws -> [Int] {
        let groups: [Int] = (0..<count).map { _ in makeGroup() }
        for group in groups { try await join(group) }
        return groups
    }

    /// Crashes a group that has left. The recovery at the end does not restart it.
    func shutDown(_ group: Int) {
        activeGroups.remove(group)
        self[group].crashAll()
    }

    /// Proposes the successor of the current configuration.
    /// - Parameter hasRivals: whether another controller may claim the same configuration number. If not, the proposal
    ///   must become current.
    /// - Returns: the current configuration afterwards.
    @discardableResult
    func change(
        by controller: ControllerClient<Controller>, hasRivals: Bool = false, to successor: (ShardMap) -> ShardMap
    ) async throws -> ShardMap {
        let next: ShardMap = successor(try await controller.query())
        try await controller.changeConfig(to: next)
        let current: ShardMap = try await controller.query()
        guard hasRivals || current == next else {
            throw LabFailure(
                .changeIncomplete, nodes: [controller.machineNumber],
                message: """
                    \(controller.name)'s changeConfig(to: \(next)) returned, and no other controller was at work, but \
                    its next query returned \(current). \(situation)
                    """,
                question: """
                    Does the controller retry until every group has answered? Does it store the new configuration \
                    before it returns, with the key's current version?
                    """
            ).citing(Rubric.changesComplete)
        }
        return current
    }

    /// Lets eight groups join and leave while clients compete to write one key.
    package func joinAndLeave(withClients count: Int) async throws {
        try await setUp()
        try await withWriters(count) { for group in try await joinGroups(8) { try await leave(group) } }
    }

    /// Lets clients compete to write one key until `changes` returns. Their pauses keep the run short.
    package func withWriters(_ count: Int, during changes: () async throws -> Void) async throws {
        let isOver: Flag = Flag()
        let writers: [Flag] = (0..<count).map { _ in
            let client: VersionedClient<Clerk> = makeClient()
            return inBackground {
                _ = try await client.putRepeatedly(keys: ["k0"], pause: .milliseconds(100 * count)) { !isOver.isSet }
            }
        }
        try await changes()
        isOver.isSet = true
        try await finish(writers)
    }
}

/// The keys that a test has written once, with the client that reads them.
package struct StoredKeys<Clerk: VersionedOperations>: Sendable {
    package let client: VersionedClient<Clerk>
    package let pairs: [(key: String, value: String)]

    /// Checks the value and the version of each key.
    package func check() async throws { try await client.expect(pairs) }

    /// The keys of some shards.
    package func inShards(where isIncluded: (_ shard: Int) -> Bool) -> StoredKeys {
        StoredKeys(client: client, pairs: pairs.filter { isIncluded(ShardMap.shard(of: $0.key)) })
    }
}
