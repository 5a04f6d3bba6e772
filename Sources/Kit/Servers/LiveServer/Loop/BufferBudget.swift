/// Bounds the memory that the buffers of several connections take together, by closing the one that takes the most.
final class BufferBudget {
    private let limit: Int
    private var shares: [ObjectIdentifier: (connection: Connection, size: Int)] = [:]
    private(set) var total: Int = 0

    init(limit: Int) {
        self.limit = limit
    }

    /// Records the size of a connection's buffers. This may close any of the connections, including that one.
    func update(_ connection: Connection, size: Int) {
        let key = ObjectIdentifier(connection)
        total += size - (shares[key]?.size ?? 0)
        shares[key] = size == 0 ? nil : (connection, size)
        // Closing a connection calls this method again, so connections close until the total is within the limit.
        if total > limit { shares.values.max { $0.size < $1.size }?.connection.close() }
    }
}
