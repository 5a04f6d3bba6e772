import KitSupport
import LabKit
import ProgramHost
import SimulatedWorld
import Simulation

/// A clerk's part of the protocol in Sources/Docs/protocol-stores.md.
final class ClerkAdapter: EffectHandler, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private final class Operation: @unchecked Sendable {
        // @unchecked: used on the run's thread only.

        let fields: [JSON.Field]
        /// Nil once the caller has stopped waiting.
        var caller: UnsafeContinuation<String, any Error>?
        var hasBegun: Bool = false
        var isRead: Bool { !fields.contains { $0.name == "value" } }

        init(_ fields: [JSON.Field]) { self.fields = fields }
    }

    private struct Started {
        weak var world: World?
        var count: Int = 0
    }

    /// The clerks of the current run. Only the run's thread uses this.
    nonisolated(unsafe) private static var started = Started()

    private let clerk: ProgramServer
    /// The first is under way. A program cannot be told that its caller has given up, so a later one must wait.
    private var operations: [Operation] = []

    private var machine: Machine { clerk.platform.machine }

    init(on node: Node, servers: [Peer]) {
        let saved: JSON = node.disk.raftState.isEmpty ? .null : JSON(wire: node.disk.raftState)
        clerk = ProgramServer(on: node, peers: [], others: servers)
        clerk.handler = self
        clerk.startIncarnation()
        clerk.step(
            "start",
            [
                ("version", .integer(1)), ("kind", .text("clerk")),
                ("addresses", .list(servers.map { .text($0.name) })), ("state", saved),
                ("wantsVariables", .flag(clerk.wantsVariables)),
            ] + (ProgramTraits.current.countsClerks ? [("ordinal", .integer(nextOrdinal()))] : []))
    }

    private func nextOrdinal() -> Int {
        let world: World = clerk.platform.world
        Self.started.count = Self.started.world === world ? Self.started.count + 1 : 1
        Self.started.world = world
        return Self.started.count - 1
    }

    var commonFields: [JSON.Field] { [] }

    /// - Parameter value: nil for a get.
    /// - Throws: `CancellationError` if the machine crashes or the caller is cancelled.
    func perform(_ name: String, _ key: String, _ value: String?) async throws -> String {
        guard machine.isRunning, !Task.isCancelled else { throw CancellationError() }
        let operation: Operation = Operation(
            [("operation", .text(name)), ("key", .text(key))] + (value.map { [("value", .text($0))] } ?? []))
        return try await withTaskCancellationHandler {
            try await withUnsafeThrowingContinuation { continuation in
                operation.caller = continuation
                operations.append(operation)
                if operations.count == 1 { beginNext() }
            }
        } onCancel: {
            end(operation, with: .failure(CancellationError()))
        }
    }

    private func beginNext() {
        guard let operation = operations.first else { return }
        clerk.enqueue { [clerk] in
            operation.hasBegun = true
            clerk.step("operation", operation.fields)
        }
    }

    private func end(_ operation: Operation, with result: Result<String, any Error>) {
        guard let caller = operation.caller.take() else { return }
        machine.perform { caller.resume(with: result) }
    }

    func perform(_ effect: Effect) throws(ProgramFault) {
        switch effect.name {
        case "done": break
        case "save":
            guard !effect.has("id") else { throw effect.fault("saves in the background, which a clerk cannot do") }
            let state: JSON = try effect.value(of: "state")
            clerk.platform.store(Storage(raftState: Block { state.wire }, snapshot: Block(bytes: [])))
        case "return":
            guard let operation = operations.first, operation.hasBegun else {
                throw effect.fault(
                    "returns although no operation is under way",
                    remedy: "A reply can come twice or late, so ignore one that is not for the current operation.")
            }
            let value: String = operation.isRead ? try effect.text("value") : ""
            end(operations.removeFirst(), with: .success(value))
            beginNext()
        default: throw effect.fault("has an effect of a server, although this handle is a clerk's")
        }
    }

    func machineDidCrash() {
        for operation in operations { end(operation, with: .failure(CancellationError())) }
        operations = []
    }
}
