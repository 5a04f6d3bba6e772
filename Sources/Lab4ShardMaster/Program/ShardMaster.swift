import Lab2Raft
import LabKit
import ProgramHost

/// The shard master that the graders test for a program: a proxy for a server in that program.
public actor ShardMaster: ShardMasterServer {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    /// The proxy for its Raft.
    public nonisolated let raft: Raft
    private let adapter = MasterAdapter()

    /// Starts the server in the program, which has the usual number of shards.
    public init(node: Node, peers: [Peer], me: Int, shards: Int) {
        self.node = node
        raft = Raft(node: node, peers: peers, me: me, service: adapter)
    }

    /// Does nothing, because the server's timers and messages drive it.
    public func run() {}

    /// The configurations that the program has reported.
    public func inspect() -> ShardMasterState {
        ShardMasterState(configurations: adapter.configurations, duplicateTableEntries: 0, waitingRequests: 0)
    }

    /// The graders do not call this for a program. They let groups join and leave instead.
    public static func rebalanced(_ shards: [Int], among groups: [Int: [String]]) -> [Int] { shards }
}

private final class MasterAdapter: HostedService, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private(set) var configurations: [ShardConfig] = [ShardConfig()]

    var fieldsOfStart: [JSON.Field] { [("kind", .text("master"))] }

    func finishStep(_ done: Effect) throws(ProgramFault) {
        guard done.has("configs") else { return }
        let kept: Int = try done.integer("keptConfigs", in: 0..<configurations.count + 1)
        let added: [ShardConfig] = try done.get("configs", as: "a list of configurations") { value in
            let all: [ReportedConfiguration?]? = value.list?.map(ReportedConfiguration.init)
            return all?.contains { $0 == nil } == false ? all?.compactMap { $0.map(ShardConfig.init) } : nil
        }
        configurations.replaceSubrange(kept..., with: added)
    }
}

extension ShardConfig {
    package init(_ reported: ReportedConfiguration) {
        self.init(number: reported.number, shards: reported.shards, groups: reported.groups)
    }
}
