import Lab2Raft
import Lab4ShardMaster
import LabKit
import ProgramHost
import SimulatedWorld
import Simulation

/// Estimates the state of a group's server. A program shows at most its newest configuration, so a new shard is taken
/// to arrive with the next commit, or else after a second. No finding may rest on that.
final class GroupAdapter: HostedService, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    let fieldsOfStart: [JSON.Field]
    let others: [Peer]
    private let platform: SimulatedPlatform
    private let group: Int
    private var configuration = ShardConfig()
    /// The shards that the group has gained with that configuration, until the next commit.
    private var awaited: (shards: [Int], since: VirtualTime, commitIndex: Int)?

    init(on node: Node, maxRaftState: Int?, group: Int, masters: [Peer]) {
        platform = node.platform as! SimulatedPlatform
        self.group = group
        others = masters
        fieldsOfStart =
            PlainService.fields("groupStore", maxRaftState: maxRaftState, group: group)
            + platform.fields(forCalling: masters)
    }

    private var owned: [Int] { configuration.shards.indices.filter { configuration.shards[$0] == group } }

    var estimate: ShardKVState {
        let missing: [Int] = awaited.flatMap { platform.world.now - $0.since < .seconds(1) ? $0.shards : nil } ?? []
        return ShardKVState(
            configuration: configuration, serves: owned.filter { !missing.contains($0) }, duplicateTableEntries: 0,
            waitingRequests: 0)
    }

    func finishStep(_ done: Effect) throws(ProgramFault) {
        let commitIndex: Int = try done.integer("commitIndex")
        if commitIndex > awaited?.commitIndex ?? .max { awaited = nil }
        guard done.has("config") else { return }
        let reported = ShardConfig(try done.configuration())
        let before: [Int] = configuration.shards
        configuration = reported.shards.count == before.count && reported.number > 0 ? reported : ShardConfig()
        awaited = (owned.filter { ![group, ShardConfig.nobody].contains(before[$0]) }, platform.world.now, commitIndex)
    }
}
