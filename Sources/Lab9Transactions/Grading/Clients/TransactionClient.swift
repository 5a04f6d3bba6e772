import Harness
import RunRecord

/// A client on a machine of its own, which runs one transaction at a time.
///
/// `read` and `append` treat a key as a list, and the checker judges them after the run. `get` and `put` are for values
/// that the scenario checks itself. Use only one of the two pairs on a key.
public final class TransactionClient: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The number of the client's machine.
    public let machineNumber: Int
    /// The call that has not returned, if any.
    private(set) var pending: (call: String, since: VirtualTime)?
    private let clerk: any TransactionClerk
    private let platform: SimulatedPlatform
    private let history: TransactionHistory
    /// The number of its latest transaction.
    private(set) var transaction: Int = 0
    /// The IDs of that transaction's operations, if the run is recorded.
    private(set) var recordedOperations: [Int] = []
    /// Whether `leave` has crashed it.
    private(set) var hasLeft: Bool = false
    /// Whether it has called `commit` and has no result. This stays true if it dies meanwhile.
    private(set) var isCommitting: Bool = false
    private var isInTransaction: Bool = false
    private var ownPuts: [String: String] = [:]
    /// Describes a get that missed the transaction's own put. That is a violation only if the transaction commits.
    private var missedPut: String?

    var name: String { platform.name }
    var isRunning: Bool { platform.machine.isRunning }
    private var world: World { platform.world }

    init(_ clerk: any TransactionClerk, on platform: SimulatedPlatform, history: TransactionHistory) {
        machineNumber = platform.machine.number
        self.clerk = clerk
        self.platform = platform
        self.history = history
    }

    // MARK: - One call

    private func requireTransaction(in call: StaticString = #function) throws {
        guard !isInTransaction, world.checksArguments else { return }
        throw LabFailure.mistake("\(name) is in no transaction. Call begin() first, or use attempt or retry.", in: call)
    }

    /// Starts a transaction with the test's isolation.
    public func begin() async throws {
        transaction = history.begin(by: name, on: machineNumber, at: world.now)
        isInTransaction = true
        ownPuts = [:]
        missedPut = nil
        recordedOperations = []
        try await call("begin T\(transaction)") { try await clerk.begin(history.isolation) }
    }

    /// Returns a key's value.
    /// - Throws: `TransactionAborted`.
    @discardableResult
    public func get(_ key: String) async throws -> String {
        try requireTransaction()
        let value = try await call("get", key: key, output: { $0 }, { try await clerk.get(key) })
        guard value.isEmpty || history.wasPut(value, at: key) else {
            throw impossibleValue("get of \(quoted(key: key)) returned \(oneLine(value)), which nobody has put there.")
                .about([key])
        }
        history.add(Access(isPut: false, key: key, value: value, time: world.now), to: transaction)
        history.didGet(key, in: transaction, as: recordedOperations.last)
        if let own = ownPuts[key], !own.utf8.elementsEqual(value.utf8) {
            missedPut = """
                T\(transaction) put \(oneLine(own)) at \(quoted(key: key)), then got \(oneLine(value)), and committed.
                """
        }
        return value
    }

    /// Replaces a key's value.
    /// - Throws: `TransactionAborted`.
    public func put(_ key: String, _ value: String) async throws {
        try requireTransaction()
        history.willPut(value, at: key)
        history.add(Access(isPut: true, key: key, value: value, time: world.now), to: transaction)
        ownPuts[key] = value
        try await call("put", key: key, value: value) { try await clerk.put(key, value) }
    }

    /// Returns the list in a key.
    /// - Throws: `TransactionAborted`.
    @discardableResult
    public func read(_ key: String) async throws -> [String] {
        try requireTransaction()
        let list = try await get(key).split(separator: " ").map(String.init)
        history.add(.read(key: key, list: list), to: transaction)
        return list
    }

    /// Reads the list in a key, and puts it back with a new element.
    /// - Throws: `TransactionAborted`.
    public func append(_ key: String) async throws {
        try requireTransaction()
        let list = try await read(key)
        let element = history.newElement()
        history.add(.append(key: key, value: element), to: transaction)
        try await put(key, (list + [element]).joined(separator: " "))
    }

    /// Tries to commit the transaction.
    @discardableResult
    public func commit() async throws -> CommitResult {
        try requireTransaction()
        isInTransaction = false
        history.willCommit(transaction, as: world.recorder?.nextOperation)
        isCommitting = true
        let result: CommitResult
        do {
            result = try await call("commit T\(transaction)", output: { "\($0)" }, { try await clerk.commit() })
        } catch is TransactionAborted {
            result = .aborted
        }
        isCommitting = false
        history.end(transaction, result, at: world.now)
        guard result == .committed else { return result }
        if let missedPut { throw impossibleValue(missedPut) }
        world.reduction?.didRead()
        return result
    }

    /// Ends the transaction without any effect.
    public func abort() async throws {
        try requireTransaction()
        isInTransaction = false
        try await call("abort T\(transaction)") { try await clerk.abort() }
    }

    // MARK: - A whole transaction

    /// Runs `body` between `begin` and `commit`, once.
    @discardableResult
    public func attempt(_ body: () async throws -> Void) async throws -> CommitResult {
        do {
            try await begin()
            try await body()
        } catch is TransactionAborted {
            history.end(transaction, .aborted, at: world.now)
            return .aborted
        }
        return try await commit()
    }

    /// Runs `body` in new transactions until one commits.
    public func retry(_ body: () async throws -> Void) async throws {
        var failures = 0
        while try await attempt(body) != .committed {
            failures += 1
            try await backOff(after: failures)
        }
    }

    /// Backs off after a conflict, so that a solution needs no backoff of its own.
    func backOff(after failures: Int) async throws {
        try await world.sleep(for: .milliseconds(1 + world.random(below: min(500, 20 << min(failures, 5)))))
    }

    // MARK: - Faults

    /// Crashes the client for good. Its pending call throws `CancellationError`.
    public func leave() {
        guard isRunning else { return }
        hasLeft = true
        world.crash(platform)
    }

    /// Pauses the client's machine, including the tasks that its clerk has started.
    public func pause(for duration: Duration) { world.pause(machineNumber, for: duration) }

    // MARK: - Recording

    private func call<Result>(
        _ operation: String, key: String? = nil, value: String? = nil, output: (Result) -> String? = { _ in nil },
        _ perform: () async throws -> Result
    ) async throws -> Result {
        guard isRunning else { throw CancellationError() }
        let number = world.recorder?.operationDidBegin(
            on: machineNumber, [("op", .text(operation)), ("key", .optional(key)), ("value", .optional(value))])
        if let number { recordedOperations.append(number) }
        func record(_ output: @autoclosure () -> String?) {
            if let number { world.recorder?.operationDidEnd(number, on: machineNumber, output: .optional(output())) }
        }
        pending = (key.map { "\(operation) of \(quoted(key: $0)) in T\(transaction)" } ?? operation, world.now)
        defer { pending = nil }
        do {
            let result = try await platform.machine.host(perform)
            // Code that still runs on a crashed machine gets no replies, so its result says nothing about the store.
            guard isRunning else { throw CancellationError() }
            record(output(result))
            return result
        } catch {
            guard isRunning, !Task.isCancelled else { throw CancellationError() }
            guard error is TransactionAborted else {
                throw LabFailure(
                    .misuse, nodes: [machineNumber],
                    message: "\(name)'s \(operation) threw \(error), although its machine is running.",
                    question: "A clerk may throw only TransactionAborted, or the CancellationError of a crash.")
            }
            record("aborted")
            throw error
        }
    }

    private func impossibleValue(_ message: String) -> LabFailure {
        var failure = LabFailure(
            .impossibleValue, nodes: [machineNumber], message: "\(name)'s \(message)",
            question: "Does a get look at the transaction's own puts first, and does begin forget the earlier ones?")
        // This invariant holds in every scenario, so a shrunk run must not ignore it.
        failure.isOfRule = true
        return failure.observed(at: world.now)
    }
}
