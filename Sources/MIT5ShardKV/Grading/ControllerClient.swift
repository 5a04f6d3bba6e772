import Harness
import MITKit
import RunRecord
import Simulation

/// A controller on its own machine. It performs one call at a time, and the results of its queries are checked.
public final class ControllerClient<Controller: ShardMapController>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// A call that has not returned.
    struct Call {
        let description: String
        /// The argument, if it is a call of `changeConfig`.
        let next: ShardMap?
        let since: VirtualTime
    }

    /// The number of the controller's machine.
    public let machineNumber: Int
    let name: String
    private(set) var call: Call?
    /// Whether another controller has taken over. This one may then finish its current call, but begins no new one.
    var isReplaced: Bool = false
    private let controller: Controller
    private let platform: SimulatedPlatform
    private let store: Int
    private let history: ShardMapHistory
    private unowned let world: World

    init(name: String, store: Int, history: ShardMapHistory, world: World, connect: (Node) -> ServerLookup) {
        self.name = name
        self.store = store
        self.history = history
        self.world = world
        machineNumber = world.addMachine(name, isServer: false)
        let platform: SimulatedPlatform = world.boot(machineNumber, disk: SimulatedDisk())
        self.platform = platform
        let node: Node = Node(platform: platform)
        let peer: Peer = Peer(from: node, to: store, name: world.names[store])
        controller = platform.machine.perform { Controller(node: node, store: peer, connect: connect(node)) }
    }

    /// Stores the first configuration.
    public func initConfig(_ config: ShardMap) async throws {
        history.propose(config)
        _ = try await perform("initConfig(\(config))") {
            try await controller.initConfig(config)
            return nil
        }
    }

    /// Lets the controller complete a configuration change that an earlier controller left unfinished.
    public func initController() async throws {
        _ = try await perform("initController()") {
            try await controller.initController()
            return nil
        }
    }

    /// Asks the controller to change the configuration.
    public func changeConfig(to next: ShardMap) async throws {
        history.propose(next)
        _ = try await perform("changeConfig(to: \(next))", next: next) {
            try await controller.changeConfig(to: next)
            return nil
        }
    }

    /// Asks the controller for the current configuration.
    public func query() async throws -> ShardMap {
        let floor: Int = history.latest.number
        let config: ShardMap = try await perform("query()") { try await controller.query() } ?? ShardMap()
        do {
            try history.record(config, floor: floor, machines: [machineNumber, store], name: name)
        } catch {
            world.fail(error)
            throw error
        }
        return config
    }

    /// Crashes the controller's machine for good. Its pending call throws `CancellationError`.
    public func crash() {
        if platform.machine.isRunning { world.crash(platform) }
        call = nil
        isReplaced = true
    }

    private func perform(
        _ description: String, next: ShardMap? = nil, _ body: () async throws -> ShardMap?
    ) async throws -> ShardMap? {
        guard !isReplaced else { throw CancellationError() }
        call = Call(description: description, next: next, since: world.now)
        let operation: Int? = world.recorder?.operationDidBegin(on: machineNumber, [("op", .text(description))])
        let result: ShardMap?
        do {
            result = try await controller.hosted(body)
        } catch  where platform.machine.isRunning && world.simulator.ending == nil && !Task.isCancelled {
            throw LabFailure(
                .misuse, nodes: [machineNumber], message: "\(name)'s \(description) threw an error: \(error).",
                question: "Does the controller catch every error but the CancellationError that a crash causes?")
        }
        guard platform.machine.isRunning else { throw CancellationError() }
        call = nil
        if let operation {
            world.recorder?.operationDidEnd(
                operation, on: machineNumber, output: result.map { .text("\($0)") } ?? .none)
        }
        return result
    }
}
