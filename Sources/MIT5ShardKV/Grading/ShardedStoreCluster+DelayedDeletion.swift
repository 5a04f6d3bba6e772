import Harness
import KitSupport
import MIT2KVServerGrading
import MITKit

extension ShardedStoreCluster {
    /// Moves a shard from group 2 to group 1 and back, so that a clerk that has missed both moves finds the new owner
    /// before the change is complete. The check of the clients' history decides.
    package func readWhileDeletionIsDelayed() async throws {
        let isDelayed: Mark = world.mark("the new owner serves a shard while the controller cannot reach the old one")
        let key: String = "k0"
        let shard: Int = ShardMap.shard(of: key)
        @Sendable func move(to group: Int) async throws {
            try await change(by: controller) { current in
                var next: ShardMap = current
                next.number += 1
                next.groups[group] = self[group].names
                next.shards[shard] = group
                return next
            }
        }
        func holdRequests(to group: Int) -> MessageRule {
            world.messages.hold(.requests(from: [controller.machineNumber], to: Set(self[group].numbers)))
        }
        try await setUp()
        start(makeGroup())
        try await move(to: 2)
        let writer: VersionedClient<Clerk> = makeClient()
        let version: Int = try await writer.putAtLeastOnce(key, "old")
        try await move(to: 1)
        let reader: VersionedClient<Clerk> = makeClient()
        try await reader.expect("old", version: version, at: key)

        // The messages are the solution's own. A controller that turns to the new owner has the frozen data.
        let installations: MessageRule = holdRequests(to: 2)
        let moveBack: Flag = inBackground { try await move(to: 2) }
        try await world.wait(within: .seconds(5)) { installations.count > 0 && !owners.shards(of: 1).contains(shard) }
        let deletions: MessageRule = holdRequests(to: 1)
        installations.end()
        // Seen from outside, the shard has arrived when the controller turns back to the old owner.
        func hasArrived() -> Bool {
            Limitation.servedShards.applies ? deletions.count > 0 : owners.shards(of: 2).contains(shard)
        }
        try await world.wait(within: .seconds(10), until: hasArrived)
        isDelayed.reach(if: hasArrived())

        // A correct service may make either client wait until the change is complete.
        let write: Flag = inBackground { try await writer.putAtLeastOnce(key, "new", version: version) }
        try await world.wait(within: .seconds(2)) { write.isSet }
        let read: Flag = inBackground { try await reader.get(key) }
        try await world.wait(within: .seconds(2)) { read.isSet }
        deletions.end()
        try await finish([moveBack, write, read])
    }
}
