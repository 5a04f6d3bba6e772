import LabKit

/// Which servers can decide for all who leads and what is committed: more than half of them, as long as all take part.
///
/// Any two majorities have a server in common. So no term has two leaders (section 5.2), and whoever is elected has all
/// that was ever committed (section 5.4.3). Raft needs no more of a quorum than that.
struct Quorum {
    private let servers: Range<Int>
    /// What the members have agreed on instead (Lab 7).
    private var voters: Voters?

    /// A majority of these servers.
    init(majorityOf servers: Range<Int>) {
        self.servers = servers
    }

    /// Enough of these voters (Lab 7).
    init(of voters: Voters) {
        servers = 0..<0
        self.voters = voters
    }

    /// Whether the servers that a condition holds for are enough.
    func isReached(by condition: (_ server: Int) -> Bool) -> Bool {
        if let voters { return voters.isQuorum(condition) }
        var count = 0
        for server in servers where condition(server) { count += 1 }
        return count > servers.count / 2
    }
}
