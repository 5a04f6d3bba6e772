import LabKit

/// An administrator's request.
enum Operation: Codable, Sendable {
    case join(groups: [Int: [String]])
    case leave(groups: [Int])
    case move(shard: Int, group: Int)
    case query(number: Int)
}

/// A command in the log. It holds the result of a request, not the request itself.
enum Transaction: Codable, Sendable {
    /// An administrator's change, with the resulting configuration if there is one.
    case change(client: UInt64, sequence: Int, result: ShardConfig?)
    /// A no-op, which orders a query or begins a leader's term.
    case mark
}

/// All configurations, and the number of each administrator's last change.
struct Ledger {
    private(set) var configurations: [ShardConfig]
    private(set) var last: [UInt64: Int] = [:]

    init(shards: Int) {
        configurations = [ShardConfig(shards: shards)]
    }

    var latest: ShardConfig { configurations[configurations.count - 1] }

    func hasExecuted(_ request: ShardMasterRequest) -> Bool { request.sequence <= last[request.client] ?? 0 }

    /// Computes the transaction for a request, assuming that it is executed next.
    func transaction(for request: ShardMasterRequest) -> Transaction {
        let result = hasExecuted(request) ? nil : successor(by: request.operation)
        return .change(client: request.client, sequence: request.sequence, result: result)
    }

    mutating func apply(_ transaction: Transaction) {
        guard case .change(let client, let sequence, let result) = transaction else { return }
        last[client] = max(sequence, last[client] ?? 0)
        if let result { configurations.append(result) }
    }

    private func successor(by operation: Operation) -> ShardConfig? {
        var next = latest
        next.number += 1
        switch operation {
        case .join(let groups):
            next.groups.merge(groups) { $1 }
        case .leave(let groups):
            for group in groups { next.groups[group] = nil }
        case .move(let shard, let group):
            guard next.shards.indices.contains(shard), next.groups[group] != nil else { return nil }
            next.shards[shard] = group
            return next
        case .query:
            return nil
        }
        next.shards = next.shards.rebalanced(among: next.groups.keys.sorted())
        return next
    }
}
