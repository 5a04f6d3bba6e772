import SimulatedWorld

/// What the adversary may do to a lab's servers, beyond losing, delaying and repeating their clients' messages.
package struct FaultModel {
    package enum Clocks {
        /// The clocks of non-leaders may nearly stop. This is safe for leases, because no timeout expires early.
        case slowFollowers
        /// Every clock is fast or slow by at most this fraction.
        case bounded(Double)
    }

    /// What the lab is about, which decides the moves that the adversary favours.
    package enum Subject { case log, service, reads }

    let subject: Subject
    let crashes: Bool
    /// Whether servers may be partitioned. Otherwise their messages are held only briefly, so the first leader stays.
    let separatesServers: Bool
    let clocks: Clocks
    /// Whether a client needs replies from several servers. If so, the adversary seldom restricts it to one.
    package var clientsBroadcast: Bool = false
    /// Whether client requests may be duplicated. False if clerks may assume that only their retries cause duplicates.
    package var repeatsClientRequests: Bool = true
    /// Whether each new candidate gets a client request. Use it in labs whose clients call servers directly.
    package var asksCandidates: Bool = false
    /// Whether a run may end with two rivals that compete for the same voters. The members must be fixed.
    package var hasRivals: Bool = false
    /// Whether the test decides when the servers take snapshots. See `Target.takeSnapshot`.
    package var hasSnapshots: Bool = false
    /// Whether the check of a bare quorum may cut a leader off from its group alone, within its clients' reach.
    package var strandsLeaders: Bool = false
    /// Whether a run may have a `RareFault`.
    package var hasRareFaults: Bool = true
    /// Whether the servers report only whether they lead. See `ObservedLeaders`.
    package var knowsOnlyLeaders: Bool = false
    /// No move starts after this many steps, which leaves enough for recovery.
    package var stepLimit: Int = 100_000

    package init(
        _ subject: Subject, crashes: Bool = true, separatesServers: Bool = true, clocks: Clocks = .slowFollowers
    ) {
        self.subject = subject
        self.crashes = crashes
        self.separatesServers = separatesServers
        self.clocks = clocks
    }
}

/// What a server of a protocol with leaders reports of itself.
package struct ServerView {
    package enum Role: Int { case follower, candidate, leader }

    let role: Role
    let term: Int
    let logEnd: (term: Int, index: Int)
    let commitIndex: Int

    package init(role: Role, term: Int, logEnd: (term: Int, index: Int), commitIndex: Int) {
        self.role = role
        self.term = term
        self.logEnd = logEnd
        self.commitIndex = commitIndex
    }
}

/// A group of servers as the adversary sees it. The adversary knows servers by their machine numbers, and the closures
/// know them by their index in the group.
package final class Target {
    let servers: [Int]
    private let view: ((_ index: Int) -> ServerView)?
    private let crash: (_ index: Int) -> Void
    private let start: (_ index: Int) -> Void
    private let isRunning: (_ index: Int) -> Bool
    /// The voters in a server's own configuration, if they can change.
    package var voters: ((_ index: Int) -> [Int])?
    /// Whether a set of running servers must make progress without the others. Nil if every majority must.
    package var mustProgress: ((_ indexes: [Int]) -> Bool)?
    /// Whether it tells the other groups what to do, as a shard master does.
    package var isConfigurationService: Bool = false
    /// Makes a server take a snapshot. Nil unless the test provides the service on top of the log.
    package var takeSnapshot: ((_ index: Int) -> Void)?
    /// Stops or resumes the regular snapshots of that service.
    package var holdSnapshots: ((_ areHeld: Bool) -> Void)?

    /// - Parameter view: nil if the protocol has no leaders.
    package init(_ group: some AnyReplicaGroup, view: ((_ index: Int) -> ServerView)? = nil) {
        servers = group.numbers
        self.view = view
        crash = group.crash(_:)
        start = group.start
        isRunning = group.isRunning
    }

    var hasLeaders: Bool { view != nil }

    /// The running servers that believe they lead, from the newest term to the oldest.
    var leaders: [Int] { servers.filter(leads).sorted { (term(of: $1), $0) < (term(of: $0), $1) } }

    func index(of server: Int) -> Int { server - servers[0] }
    func contains(_ machine: Int) -> Bool { machine >= servers[0] && index(of: machine) < servers.count }
    func others(than server: Int) -> [Int] { servers.filter { $0 != server } }

    func view(of server: Int) -> ServerView? { view?(index(of: server)) }
    func term(of server: Int) -> Int { view(of: server)?.term ?? 0 }
    func leads(_ server: Int) -> Bool { contains(server) && view(of: server)?.role == .leader && runs(server) }
    func voters(for server: Int) -> [Int] { voters?(index(of: server)).map { $0 + servers[0] } ?? servers }

    func isQuorum(_ some: [Int]) -> Bool { mustProgress?(some.map(index)) ?? (some.count > servers.count / 2) }

    func runs(_ server: Int) -> Bool { isRunning(index(of: server)) }
    func stop(_ server: Int) { crash(index(of: server)) }
    func boot(_ server: Int) { start(index(of: server)) }

    func restart(_ server: Int) {
        stop(server)
        boot(server)
    }
}
