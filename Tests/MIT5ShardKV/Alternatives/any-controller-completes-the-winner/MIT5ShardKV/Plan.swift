import MITKit

/// The current configuration, and the one that is replacing it. Both share one key, so they change together.
struct Plan {
    /// The key in the store.
    static let key: String = "plan"

    var current: ShardMap
    /// The accepted proposal for the next configuration. It stays here until all its shards have moved.
    var next: ShardMap?

    /// The value in the store: one line for each configuration.
    var text: String { [current, next].compactMap { $0?.description }.joined(separator: "\n") }

    /// The shards that must move. Those with the same old owner and the same new owner form one batch.
    var batches: [[Int]] {
        guard let next else { return [] }
        let moving = current.shards.indices.filter { current.shards[$0] != next.shards[$0] }
        let byRoute = Dictionary(grouping: moving) { [current.shards[$0], next.shards[$0]] }
        return byRoute.values.sorted { $0.lexicographicallyPrecedes($1) }
    }
}

extension Plan {
    /// Reads a `text`. The empty text stands for configuration 0.
    init(text: String) {
        let configs = text.split(separator: "\n").compactMap { ShardMap(String($0)) }
        self.init(current: configs.first ?? ShardMap(), next: configs.dropFirst().first)
    }
}
