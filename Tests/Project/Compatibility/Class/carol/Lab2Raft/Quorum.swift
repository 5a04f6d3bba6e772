/// Which servers can decide for all who leads and what is committed.
struct Quorum {
    private let servers: Range<Int>

    /// A majority of these servers.
    init(majorityOf servers: Range<Int>) {
        self.servers = servers
    }

    /// Whether the servers that a condition holds for are enough.
    func isReached(by condition: (_ server: Int) -> Bool) -> Bool {
        // 2A: more than half of them.
        false
    }
}
