import LabKit

/// A server's state for reads without log entries (Lab 6).
struct ReadState {
    /// When each follower last confirmed that this server is the leader.
    var confirmations = Confirmations()
    /// The reads that wait for a quorum's confirmation.
    var waiting = WaitingReads()
    /// The server ID and term of the leader that last sent this server a request.
    var leader: (place: Int, term: Int)?

    // MARK: - Leases (Lab 6B)

    /// The largest fraction by which any clock may run fast or slow. It is nil while leases are off.
    var clockError: Double?
    /// When this server last received a request from a leader.
    var lastHeard: NodeClock.Instant?
    /// The last term whose leader gave up its lease for a transfer. In that term, servers may vote at any time.
    var termWithoutLease: Int?
}
