import Harness
import LabRPC
import RunRecord

/// Checks the server's values after each of its steps, and logs the events of each operation for reports.
final class WarmupMonitor: StepObserver, LifecycleObserver, MessageWatcher, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The time within which an operation must return.
    private static let limit: Duration = .seconds(2)

    private let world: World
    /// Reads the server's value of a key; nil while the server is down.
    private let storedValue: (_ key: String) -> String?
    private(set) var history: WarmupHistory
    /// Called once, after the next step in which an append takes effect.
    var afterNextAppend: (() -> Void)?
    /// Called before the network decides what happens to a message.
    var beforeMessage: (() -> Void)?

    init(in world: World, server: Int, storedValue: @escaping (_ key: String) -> String?) {
        self.world = world
        self.storedValue = storedValue
        history = WarmupHistory(server: server)
    }

    // MARK: - Operations

    /// Runs a get, or an append if there is a letter, and checks its outcome.
    func perform(
        by client: (name: String, machine: Int), key: String, letter: Character?, _ body: () async throws -> String
    ) async throws -> String {
        if let letter, history.appends(to: key).contains(where: { $0.letter == letter }) {
            throw LabFailure(.testError, message: "The test appends \"\(letter)\" twice. Use each letter once per key.")
        }
        let operation = WarmupOperation(
            client: client, key: key, letter: letter, predecessors: history.returned(at: key))
        begin(operation)
        let input: [(name: StaticString, value: RecordValue)] =
            letter.map { [("op", .text("append")), ("key", .text(key)), ("value", .text(String($0)))] }
            ?? [("op", .text("get")), ("key", .text(key))]
        operation.recordNumber = world.recorder?.operationDidBegin(on: client.machine, input)
        let result = try await body()
        if let number = operation.recordNumber {
            world.recorder?.operationDidEnd(number, on: client.machine, output: letter == nil ? .text(result) : .none)
        }
        operation.hasReturned = true
        operation.record("The call returns.", at: world.now)
        let failure = letter == nil ? history.failure(ofResult: result, of: operation) : inspect(key)
        if let failure { world.fail(failure) }
        return result
    }

    private func begin(_ operation: WarmupOperation) {
        operation.record("\(operation.client.name) calls \(operation.call).", at: world.now)
        for other in history.pending where other.client == operation.client {
            other.sharedItsClerk = true
            operation.sharedItsClerk = true
            other.record("Another task calls \(operation.call) on the same clerk.", at: world.now)
            operation.record("The same clerk is still running \(other.call).", at: world.now)
        }
        history.operations.append(operation)
        world.enforces(Self.limit, .clerkStuck)
        world.after(Self.limit) { [self] in
            guard !operation.hasReturned else { return }
            operation.record("The call has still not returned.", at: world.now)
            world.fail(history.failure(ofStuck: operation, after: Self.limit))
        }
    }

    // MARK: - The server

    func serverDidStep(_ server: Int) {
        for key in history.keys {
            if let failure = inspect(key) { return world.fail(failure) }
        }
    }

    private func inspect(_ key: String) -> LabFailure? {
        guard let value = storedValue(key) else { return nil }
        world.recorder?.look(at: history.server, [(key, .text(value))])
        for append in history.appends(to: key) {
            let executions = value.count { $0 == append.letter }
            guard executions != append.executions else { continue }
            let event = executions == 0 ? "no longer has it" : executions == 1 ? "executes it" : "executes it again"
            append.recordChange("S0 \(event): \(oneLine(key)) is \(oneLine(value)).", at: world.now)
            append.executions = executions
            append.wasExecuted = true
            afterNextAppend?()
            afterNextAppend = nil
        }
        return history.failure(ofStored: value, at: key)
    }

    func serverDidCrash(_ server: Int) {
        for operation in history.operations {
            operation.sawCrash = true
            operation.sawCrashAfterExecution = operation.wasExecuted
            operation.record("S0 crashes.", at: world.now)
        }
    }

    func serverDidStart(_ server: Int, isRestart: Bool) {
        for operation in history.operations { operation.record("S0 restarts.", at: world.now) }
    }

    // MARK: - Messages

    func messageDidLeave(_ message: Message) {
        beforeMessage?()
        guard let operation = soleOperation(of: message) else { return }
        if message.isReply {
            operation.stage = .replySent
            return operation.record("S0 sends a reply.", at: world.now)
        }
        let name = operation.client.name
        let event =
            switch operation.stage {
            case .unsent: "\(name) sends the request."
            case .requestSent: "The request has not reached S0. \(name) sends it again."
            case .requestArrived: "S0 has not replied. \(name) sends the request again."
            case .replySent: "The reply has not reached \(name). \(name) sends the request again."
            case .replyArrived: "\(name) sends another request."
            }
        operation.record(event, at: world.now)
        operation.stage = .requestSent
        operation.requests += 1
    }

    func messageDidArrive(_ message: Message) {
        guard let operation = soleOperation(of: message) else { return }
        operation.stage = message.isReply ? .replyArrived : .requestArrived
        if message.isReply { operation.record("\(operation.client.name) receives the reply.", at: world.now) }
    }

    /// The operation that the message's clerk is running, unless it has run several at once.
    private func soleOperation(of message: Message) -> WarmupOperation? {
        let machine = message.isReply ? message.receiver : message.sender
        return history.pending.first { $0.client.machine == machine && !$0.sharedItsClerk }
    }
}
