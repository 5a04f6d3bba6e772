import Serializability

/// Checks an isolation level by trying every execution. It knows nothing of dependencies or cycles.
struct BruteForce {
    private typealias Store = [String: [String]]

    let history: [RecordedTransaction]
    let level: IsolationLevel

    var isSatisfied: Bool { canFinish(history.indices.filter { history[$0].outcome != .aborted }, after: [[:]]) }

    /// - Parameters:
    ///   - waiting: the transactions that have not committed yet. Those of unknown outcome never need to.
    ///   - stores: the store at first, and after each commit so far.
    private func canFinish(_ waiting: [Int], after stores: [Store]) -> Bool {
        let required = waiting.map { history[$0] }.filter { $0.outcome == .committed }
        return required.isEmpty
            || waiting.contains { next in
                let transaction = history[next]
                if level == .strictSerializable, required.contains(where: { $0.end ?? .max < transaction.start }) {
                    return false
                }
                var store = stores.last!
                for case .append(let key, let value) in transaction.operations { store[key, default: []].append(value) }
                return (transaction.outcome == .unknown || explains(transaction, stores))
                    && canFinish(waiting.filter { $0 != next }, after: stores + [store])
            }
    }

    private func explains(_ transaction: RecordedTransaction, _ stores: [Store]) -> Bool {
        let latest = stores.last!
        func canRun(readingFrom sources: [Store]) -> Bool {
            var own: Store = [:]
            return transaction.operations.allSatisfy { operation in
                switch operation {
                case .append(let key, let value):
                    own[key, default: []].append(value)
                    return sources.contains { $0[key] == latest[key] }
                case .read(let key, let list):
                    if let appended = own[key] { return list == latest[key, default: []] + appended }
                    return sources.contains { $0[key, default: []] == list }
                }
            }
        }
        return switch level {
        case .readCommitted: canRun(readingFrom: stores)
        case .snapshotIsolation: stores.contains { canRun(readingFrom: [$0]) }
        case .serializable, .strictSerializable: canRun(readingFrom: [latest])
        }
    }
}
