import KeyValueClients
import RunRecord

/// The operations of a run's clients. When the scenario ends, they must be linearizable.
public final class History<Object: Model>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let model: Object
    private let world: World
    private var history: ClientHistory<Object>
    /// The calls that are in progress, by their indexes in the history.
    private var running: [(operation: Int, platform: SimulatedPlatform)] = []

    fileprivate init(of model: Object, in world: World) {
        self.model = model
        self.world = world
        history = ClientHistory(model)
    }

    /// Runs a client's operation, and records its call and its result.
    /// - Parameters:
    ///   - input: the request, in the model's terms.
    ///   - client: a client that `addClient` or `search` has created.
    ///   - operation: returns the response. If it returns nil or throws, or if the client crashes, the operation stays
    ///     open: it may take effect at any later time, or never.
    /// - Returns: the response.
    @discardableResult
    public func record(
        _ input: Object.Input, by client: some NodeActor, _ operation: () async throws -> Object.Output?
    ) async rethrows -> Object.Output? {
        guard let platform = client.node.platform as? SimulatedPlatform else { return try await operation() }
        let index: Int = begin(input, on: platform)
        defer { running.removeAll { $0.operation == index } }
        // What a crashed client returns says nothing about the servers.
        guard let output = try await client.hosted(operation), platform.machine.isRunning else { return nil }
        history.end(index, output, at: world.now)
        if let number = history.recordNumbers[index] {
            world.recorder?.operationDidEnd(
                number, on: platform.machine.number, output: .optional(words(input, output).result))
        }
        world.reduction?.didRead()
        return output
    }

    private func begin(_ input: Object.Input, on platform: SimulatedPlatform) -> Int {
        let machine: Int = platform.machine.number
        // The checker's clients have one operation at a time, so each operation counts as a client of its own.
        let client: Int = history.operations.count
        history.setMachine(of: client, to: machine, shownAs: machine)
        history.clientNames[machine] = platform.name
        let index: Int = history.begin(input, by: client, at: world.now)
        history.recordNumbers[index] = world.recorder?.operationDidBegin(
            on: machine, [("op", .text(words(input, nil).call)), ("isDescribed", .flag(true))])
        running.append((index, platform))
        return index
    }

    /// The call is what the model says of an open operation, and the result is what it adds for a finished one.
    private func words(_ input: Object.Input, _ output: Object.Output?) -> (call: String, result: String?) {
        let open: String = model.describe(input, nil)
        // A value can contain an arrow too, but then a quote or a bracket closes after it.
        let call: Substring =
            open.firstMatch(of: /\s→\s(?:[^→"()\[\]]*|\([^()"]*\))$/).map { open[..<$0.range.lowerBound] } ?? open[...]
        let whole: String = model.describe(input, output)
        let result: Substring = whole.trimmingPrefix(call).trimmingPrefix(" → ")
        return (String(call), result.isEmpty ? nil : String(result))
    }

    fileprivate var failure: LabFailure? {
        var failure: LabFailure? = history.failure(question: nil, section: nil)
        guard failure?.kind == .undecided else { return failure }
        failure?.question = """
            This does not indicate a bug: too many writes overlap for the checker. Can fewer of them overlap? Pass a \
            read: closure or a smaller clients: to search. Are the keys independent? Then implement \
            partition(of:) in the model. For strings that are replaced or appended to, use KeyValueModel and \
            unique values.
            """
        return failure
    }

    fileprivate var pending: [(machine: Int, words: String)] {
        running.filter(\.platform.machine.isRunning).map { index, platform in
            let operation: ClientHistory<Object>.Operation = history.operations[index]
            let since: VirtualTime = VirtualTime(nanoseconds: UInt64(operation.call))
            let call: String = words(operation.input, nil).call
            return (platform.machine.number, "\(platform.name) has waited for its \(call) since \(since).")
        }
    }
}

extension CustomCluster {
    /// Creates a history that is checked against a model. A violation is the safety failure `notLinearizable`.
    public func addHistory<Object: Model>(of model: Object) -> History<Object> {
        let history: History<Object> = History(of: model, in: world)
        verdicts.append { history.failure }
        pendingOperations.append { history.pending }
        return history
    }
}
