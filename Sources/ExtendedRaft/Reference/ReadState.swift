import LabKit

/// What a server must know so that reads need no entry in the log (Lab 6).
struct ReadState {
    /// When each follower last followed this server.
    var confirmations = Confirmations()
    /// The reads that wait until a majority has.
    var waiting = WaitingReads()
    /// Who was heard to lead last, and which term.
    var leader: (place: Int, term: Int)?

    // Lab 6B

    /// By how much any clock may be wrong; nil as long as nobody relies on leases, and votes are given as in Lab 2.
    var clockError: Double?
    /// When a leader was last heard.
    var lastHeard: NodeClock.Instant?
    /// The last term whose leader has given up its lease, to hand over: in that term no promise binds anybody.
    var termWithoutLease: Int?
}
