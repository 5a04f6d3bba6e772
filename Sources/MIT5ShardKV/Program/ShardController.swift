import MITKit
import ProgramHost

/// The controller that the graders test for a program: a proxy for a controller in that program.
public actor ShardController: ShardMapController {
    /// The controller's node in the simulator.
    public nonisolated let node: Node
    private let client: ProgramClient

    /// Starts the controller in the program.
    public init(node: Node, store: Peer, connect: @escaping ServerLookup) {
        self.node = node
        client = ProgramClient("shardController", on: node, servers: [store])
    }

    /// Sends the event `operation`, and waits for the effect `return`.
    public func initConfig(_ config: ShardMap) async throws { try await client.perform("initConfig", config.fields) }

    /// Like `initConfig`.
    public func initController() async throws { try await client.perform("initController") }

    /// Like `initConfig`.
    public func changeConfig(to next: ShardMap) async throws { try await client.perform("changeConfig", next.fields) }

    /// Like `initConfig`.
    public func query() async throws -> ShardMap {
        try await client.perform("query") { effect throws(ProgramFault) in
            let reported: ReportedConfiguration = try effect.configuration()
            var config = ShardMap()
            (config.number, config.groups) = (reported.number, reported.groups)
            if reported.shards.count == ShardMap.shardCount { config.shards = reported.shards }
            return config
        }
    }
}

extension ShardMap {
    fileprivate var fields: [JSON.Field] {
        [("config", ReportedConfiguration(number: number, shards: shards, groups: groups).json)]
    }
}
