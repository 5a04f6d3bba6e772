import Harness
import KitSupport
import LabKit
import Simulation

/// A clerk or a controller that a program hosts. See Sources/Docs/protocol-stores.md.
package final class ProgramClient: EffectHandler, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private final class Operation: @unchecked Sendable {
        // @unchecked: used on the run's thread only.

        let fields: [JSON.Field]
        /// Gives the caller the result in an effect `return`, or cancels it. Nil once the caller has stopped waiting.
        var finish: ((Effect?) throws(ProgramFault) -> Void)?
        var hasBegun: Bool = false

        init(_ fields: [JSON.Field]) { self.fields = fields }

        func cancel() { try? finish.take()?(nil) }
    }

    private let client: ProgramServer
    /// The first is under way. A program cannot be told that its caller has given up, so a later one must wait.
    private var operations: [Operation] = []

    private var machine: Machine { client.platform.machine }

    package init(_ kind: String, on node: Node, servers: [Peer]) {
        let saved: JSON = node.disk.raftState.isEmpty ? .null : JSON(wire: node.disk.raftState)
        client = ProgramServer(on: node, peers: [], others: servers, role: .client)
        client.handler = self
        client.startIncarnation()
        client.step(
            "start",
            [
                ("version", .integer(1)), ("kind", .text(kind)), ("state", saved),
                ("wantsVariables", .flag(client.wantsVariables)),
            ] + client.platform.fields(forCalling: servers))
    }

    /// The client that runs on a node, if any.
    package static func running(on node: Node) -> ProgramClient? {
        ((node.platform as? SimulatedPlatform)?.process as? ProgramServer)?.handler as? ProgramClient
    }

    package var commonFields: [JSON.Field] { [] }

    /// Sends the event `operation`, and reads the effect `return`.
    /// - Throws: `CancellationError` if the machine crashes or the caller is cancelled.
    package func perform<Value: Sendable>(
        _ name: String, _ fields: [JSON.Field] = [], reading read: @escaping (Effect) throws(ProgramFault) -> Value
    ) async throws -> Value {
        guard machine.isRunning, !Task.isCancelled else { throw CancellationError() }
        let operation = Operation([("operation", .text(name))] + fields)
        return try await withTaskCancellationHandler {
            try await withUnsafeThrowingContinuation { (caller: UnsafeContinuation<Value, any Error>) in
                operation.finish = { [machine] effect throws(ProgramFault) in
                    let result: Result<Value, any Error> =
                        if let effect { .success(try read(effect)) } else { .failure(CancellationError()) }
                    machine.perform { caller.resume(with: result) }
                }
                operations.append(operation)
                if operations.count == 1 { beginNext() }
            }
        } onCancel: {
            operation.cancel()
        }
    }

    /// Performs an operation that has no result.
    package func perform(_ name: String, _ fields: [JSON.Field] = []) async throws {
        try await perform(name, fields) { _ in }
    }

    private func beginNext() {
        guard let operation = operations.first else { return }
        client.enqueue { [client] in
            operation.hasBegun = true
            client.step("operation", operation.fields)
        }
    }

    package func perform(_ effect: Effect) throws(ProgramFault) {
        switch effect.name {
        case "done": break
        case "save":
            guard !effect.has("id") else { throw effect.fault("saves in the background, which a clerk cannot do") }
            let state: JSON = try effect.value(of: "state")
            client.platform.store(Storage(raftState: Block { state.wire }, snapshot: Block(bytes: [])))
        case "return":
            guard let operation = operations.first, operation.hasBegun else {
                throw effect.fault(
                    "returns although no operation is under way",
                    remedy: "A reply can come twice or late, so ignore one that is not for the current operation.")
            }
            try operation.finish?(effect)
            operations.removeFirst().finish = nil
            beginNext()
        default: throw effect.fault("has an effect of a server, although this handle is a clerk's")
        }
    }

    package func machineDidCrash() {
        for operation in operations { operation.cancel() }
        operations = []
    }
}

extension SimulatedPlatform {
    private static let callers = PerRun<Int>(0)

    /// The fields of `start` for a node that calls these servers, and so has a clerk.
    package func fields(forCalling servers: [Peer]) -> [JSON.Field] {
        let addresses: JSON.Field = ("addresses", .list(servers.map { .text($0.name) }))
        guard ProgramTraits.current.countsClerks, !isTrial else { return [addresses] }
        let ordinal: Int = Self.callers.use(in: world) { count in
            count += 1
            return count - 1
        }
        return [addresses, ("ordinal", .integer(ordinal))]
    }
}
