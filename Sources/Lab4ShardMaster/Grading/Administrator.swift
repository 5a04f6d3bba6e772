import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

/// An administrator of the shard master. It performs one request at a time, and the grader checks every result.
public final class Administrator<Clerk: ShardMasterClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The number of the administrator's machine.
    public let machineNumber: Int
    private let makeClerk: () -> Clerk
    private lazy var clerk: Clerk = makeClerk()
    let platform: SimulatedPlatform
    let disk: SimulatedDisk
    private let configurations: Configurations

    private let recorder: Recorder?

    init(
        machineNumber: Int, makeClerk: @escaping () -> Clerk, platform: SimulatedPlatform, disk: SimulatedDisk,
        configurations: Configurations, recorder: Recorder?
    ) {
        self.recorder = recorder
        self.machineNumber = machineNumber
        self.makeClerk = makeClerk
        self.platform = platform
        self.disk = disk
        self.configurations = configurations
    }

    /// Creates the clerk, unless it exists.
    package func start() { _ = clerk }

    /// Adds groups.
    /// - Parameter groups: the groups, with the names of their servers.
    public func join(_ groups: [Int: [String]]) async throws {
        try await send(.join(groups))
    }

    /// Removes groups.
    public func leave(_ groups: [Int]) async throws {
        try await send(.leave(groups))
    }

    /// Assigns a shard to a group.
    public func move(shard: Int, to group: Int) async throws {
        configurations.willMove?(group)
        try await send(.move(shard: shard, group: group))
    }

    private func send(_ wanted: ShardRequest) async throws {
        // The query takes the time of the request.
        guard let request = configurations.definedPart(of: wanted) else { return _ = try await query() }
        func ask(_ clerk: Clerk) async throws {
            switch request {
            case .join(let groups): try await clerk.join(groups)
            case .leave(let groups): try await clerk.leave(groups)
            case .move(let shard, let group): try await clerk.move(shard: shard, to: group)
            }
        }
        configurations.administrator(machineNumber, didSend: "the \(request.descriptionWithServers)")
        defer { configurations.administratorDidStopWaiting(machineNumber) }
        guard configurations.areChecked else {
            return try await clerk.hosted { try await ask(clerk) }
        }
        let since = configurations.log.floor
        let number = configurations.log.begin(request)
        let operation = recorder?.operationDidBegin(on: machineNumber, [("op", .text("\(request)"))])
        try await clerk.hosted { try await ask(clerk) }
        if let operation { recorder?.operationDidEnd(operation, on: machineNumber, output: .none) }
        try configurations.checkReturn(of: operation, to: machineNumber) { (log) throws(LabFailure) in
            try log.end(number, request, since: since)
        }
    }

    /// Returns the latest configuration.
    @discardableResult
    public func query() async throws -> ShardConfig {
        try await answer(to: nil)
    }

    /// Returns the configuration with this number.
    @discardableResult
    public func query(_ number: Int) async throws -> ShardConfig {
        try await answer(to: number)
    }

    private func answer(to number: Int?) async throws -> ShardConfig {
        let floor = configurations.log.floor
        configurations.administrator(machineNumber, didSend: "query(\(number ?? -1))")
        defer { configurations.administratorDidStopWaiting(machineNumber) }
        let operation = recorder?.operationDidBegin(on: machineNumber, [("op", .text("query(\(number ?? -1))"))])
        let config =
            try await clerk.hosted { try await clerk.query(number ?? -1) }
        if let operation { recorder?.operationDidEnd(operation, on: machineNumber, output: .text(config.oneLine)) }
        guard configurations.areChecked else { return config }
        try configurations.checkReturn(of: operation, to: machineNumber) { (log) throws(LabFailure) in
            try log.answer(
                config, to: number, since: floor, nodes: [machineNumber],
                by: "the answer to \(configurations.name(of: machineNumber))'s query")
        }
        return config
    }
}
