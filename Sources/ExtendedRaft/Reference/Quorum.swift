import LabKit

/// Decides whether a set of servers is enough to elect a leader or to commit an entry.
///
/// Any two majorities share a server. That is why a term has at most one leader (section 5.2), and why every leader has
/// all committed entries (section 5.4.3).
struct Quorum {
    private let servers: Range<Int>
    /// The voters of the current membership, which replace `servers` if they are set (Lab 7).
    private var voters: Voters?

    /// A majority of these servers.
    init(majorityOf servers: Range<Int>) {
        self.servers = servers
    }

    /// A quorum of these voters (Lab 7).
    init(of voters: Voters) {
        servers = 0..<0
        self.voters = voters
    }

    /// Whether the servers that satisfy the condition form a quorum.
    func isReached(by condition: (_ server: Int) -> Bool) -> Bool {
        if let voters { return voters.isQuorum(condition) }
        var count = 0
        for server in servers where condition(server) { count += 1 }
        return count > servers.count / 2
    }
}
