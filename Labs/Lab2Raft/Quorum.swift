/// Decides whether a set of servers is large enough to elect a leader or to commit an entry.
struct Quorum {
    private let servers: Range<Int>

    /// Creates the quorum that requires a majority of these servers.
    init(majorityOf servers: Range<Int>) {
        self.servers = servers
    }

    /// Whether the condition is true for enough servers. For example: `quorum.isReached { voters.contains($0) }`.
    func isReached(by condition: (_ server: Int) -> Bool) -> Bool {
        // Step 2 (2A): return true if the condition holds for more than half of all servers.
        false
    }
}
