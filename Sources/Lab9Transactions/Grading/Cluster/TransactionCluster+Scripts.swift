import Harness

/// One step of a scripted transaction, which begins just before its first step.
public enum TransactionStep: Sendable {
    /// Reads the list in a key.
    case read(String)
    /// Appends to the list in a key.
    case append(String)
    /// Replaces the value of a key that holds no list.
    case put(String, String)
    /// Commits. The script waits for the result.
    case commit
    /// Commits, while the script continues at once.
    case startCommit
    /// Aborts.
    case abort

    fileprivate var isLast: Bool {
        switch self {
        case .commit, .startCommit, .abort: true
        case .read, .append, .put: false
        }
    }
}

extension TransactionCluster {
    /// Runs the steps of several transactions in the given order, as far as the solution allows, and waits for their
    /// results. Each must end with a commit or an abort.
    ///
    /// If a step has not returned after 300 ms, the script continues with the other transactions, and that one catches
    /// up later. A transaction that aborts skips its remaining steps.
    /// - Parameter script: each step with the number of its transaction. Each must end with a commit or an abort.
    /// - Returns: the result of each transaction, by its number.
    @discardableResult
    public func interleave(_ script: [(Int, TransactionStep)]) async throws -> [Int: CommitResult] {
        for number in script.map(\.0).uniqued() {
            let steps: [TransactionStep] = script.filter { $0.0 == number }.map(\.1)
            guard steps.firstIndex(where: \.isLast) == steps.count - 1 else {
                throw LabFailure.mistake("transaction \(number) must end with one .commit, .startCommit or .abort.")
            }
        }
        var isInOrder: Bool = true
        let results = Shared<[Int: CommitResult]>([:])
        let unfinishedSteps = Shared<[Int: Int]>([:])
        var queues: [Int: AsyncStream<TransactionStep>.Continuation] = [:]
        defer { for number in queues.keys.sorted() { queues[number]?.finish() } }
        for (number, step) in script where results.value[number] == nil {
            if queues[number] == nil {
                let (steps, queue) = AsyncStream.makeStream(of: TransactionStep.self)
                queues[number] = queue
                spawn { client in
                    let result = try await client.follow(steps) { unfinishedSteps.value[number]? -= 1 }
                    results.value[number] = result
                }
            }
            unfinishedSteps.value[number, default: 0] += 1
            queues[number]?.yield(step)
            if step.isLast { queues[number]?.finish() }
            if case .startCommit = step { continue }
            let hasReturned = try await world.wait(within: .milliseconds(300), lookingEvery: .milliseconds(5)) {
                unfinishedSteps.value[number] == 0 || results.value[number] != nil
            }
            if !hasReturned { isInOrder = false }
        }
        world.mark("the steps of a script run in their given order").reach(if: isInOrder)
        try await finish()
        return results.value
    }
}

extension TransactionClient {
    fileprivate func follow(_ steps: AsyncStream<TransactionStep>, didStep: () -> Void) async throws -> CommitResult {
        try await attempt {
            for await step in steps {
                switch step {
                case .read(let key): try await read(key)
                case .append(let key): try await append(key)
                case .put(let key, let value): try await put(key, value)
                case .commit, .startCommit: return
                case .abort: try await giveUp()
                }
                didStep()
            }
            // The scenario has ended early.
            throw CancellationError()
        }
    }

    /// Aborts from within `attempt`.
    func giveUp() async throws -> Never {
        try await abort()
        throw TransactionAborted()
    }
}
