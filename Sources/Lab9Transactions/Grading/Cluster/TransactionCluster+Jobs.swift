import Harness

// Scenarios run clients in the background and poll them, because any call may wait for a lock or lose its machine.
extension TransactionCluster {
    /// The work of one client.
    final class Job: @unchecked Sendable {
        // @unchecked: used on the run's thread only.

        let client: TransactionClient
        fileprivate var hasReturned: Bool = false
        fileprivate var failure: (any Error)?

        var isOver: Bool { hasReturned || !client.isRunning }

        fileprivate init(of client: TransactionClient) { self.client = client }

        /// Runs the work in the caller's task.
        func run(_ work: (TransactionClient) async throws -> Void) async {
            do { try await work(client) } catch is CancellationError {} catch { failure = error }
            hasReturned = true
        }
    }

    /// The longest time without a commit while clients try.
    static let commitInterval: Duration = .seconds(20)

    /// Adds a job that `finish` waits for. The caller runs it.
    func addJob(of client: TransactionClient) -> Job {
        let job = Job(of: client)
        jobs.append(job)
        return job
    }

    /// Lets a new client work in the background. If it dies, its work simply ends.
    @discardableResult
    public func spawn(_ work: @escaping @Sendable (TransactionClient) async throws -> Void) -> TransactionClient {
        start(makeClient(), work).client
    }

    /// Lets a client work in the background.
    @discardableResult
    func start(_ client: TransactionClient, _ work: @escaping @Sendable (TransactionClient) async throws -> Void) -> Job
    {
        let job = addJob(of: client)
        world.spawn { await job.run(work) }
        return job
    }

    /// Waits for all work in the background.
    /// - Throws: what that work has thrown, or `noCommit`.
    public func finish() async throws {
        world.enforces(Self.commitInterval, .noCommit, citing: "9A.4")
        let start = world.now
        while try await !wait(within: .seconds(1), for: jobs) {
            let since = max(start, history.lastCommit)
            guard world.now - since >= Self.commitInterval else { continue }
            throw stall(.noCommit, "no transaction has committed for 20 s", since: since)
        }
        jobs.removeAll(where: \.isOver)
    }

    /// - Returns: whether the jobs ended in time.
    /// - Throws: what any job has thrown.
    @discardableResult
    func wait(within limit: Duration, lookingEvery pause: Duration = .milliseconds(20), for awaited: [Job]) async throws
        -> Bool
    {
        try await world.wait(within: limit, lookingEvery: pause) {
            if let failure = jobs.lazy.compactMap(\.failure).first { throw failure }
            return awaited.allSatisfy(\.isOver)
        }
    }

    /// Lets a new client append to some lists in one transaction, which it retries until it commits.
    public func append(to keys: [String]) async throws {
        spawn { client in try await client.retry { for key in keys { try await client.append(key) } } }
        try await finish()
    }

    /// Returns what some keys hold, as one committed transaction of a new client reads them.
    public func values(of keys: [String]) async throws -> [String] {
        let values = Shared<[String]>([])
        spawn { client in
            try await client.retry {
                values.value = []
                for key in keys { values.value.append(try await client.get(key)) }
            }
        }
        try await finish()
        return values.value
    }

    /// Lets a new client work while another one is dead or paused.
    /// - Throws: `keysBlocked` if that takes too long.
    public func expectUnblocked(_ work: @escaping @Sendable (TransactionClient) async throws -> Void) async throws {
        let limit = Duration.seconds(10)
        world.enforces(limit, .keysBlocked)
        let start = world.now
        let client = spawn(work)
        if try await wait(within: limit, for: jobs.filter { $0.client === client }) { return }
        throw stall(.keysBlocked, "\(client.name) could not use the keys of another client in 10 s", since: start)
    }

    /// The failure for stalled clients, unless the history already shows a more serious violation.
    func stall(_ kind: LabFailure.Kind, _ fact: String, since start: VirtualTime) -> LabFailure {
        if var unsafe = verdict, unsafe.severity == .safety {
            unsafe.isOfRule = true
            return unsafe
        }
        let active = clients.filter { client in
            client.isRunning && (client.pending != nil || jobs.contains { $0.client === client && !$0.isOver })
        }
        let states = active.prefix(4).map { client in
            client.pending.map { "\(client.name) has waited for its \($0.call) since \($0.since)." }
                ?? "\(client.name) is between two calls."
        }
        let counts = "\(counted(history.commits, "transaction")) committed so far, and \(history.aborts) aborted."
        let hasLostClient: Bool = kind == .keysBlocked || clients.contains { !$0.isRunning }
        let question =
            hasLostClient
            ? """
            Do both a read and a write that meet a lock ask its primary, and then finish that key? Does the primary's \
            lock expire, also after a restart, and although others keep asking about it?
            """
            : """
            Can a lock stay behind, because a transaction aborts, a message is lost, or a copy of a request arrives \
            after its transaction has ended? Can transactions wait for each other in a circle?
            """
        return LabFailure(
            kind, nodes: active.prefix(4).map(\.machineNumber), since: start,
            message: (["\(fact).", counts] + states).joined(separator: " "), question: question
        ).citing(hasLostClient ? "9B.2" : history.isolation == .snapshot ? "9A.4" : nil)
    }
}

/// A value that the tasks of a scenario share.
final class Shared<Value>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    var value: Value

    init(_ value: Value) { self.value = value }
}
