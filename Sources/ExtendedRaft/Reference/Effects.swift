/// The work that a step of `RaftCore` leaves to its caller. etcd's Raft calls this `Ready`.
///
/// The work is done in the order of the properties, so the state is on disk before any message that depends on it is
/// sent.
struct Effects {
    /// Save the persistent state, which may have changed.
    var mustSave = false
    /// Save the snapshot together with the persistent state, because it has replaced a prefix of the log.
    var mustSaveSnapshot = false
    /// Reset the election timer.
    var restartsElectionTimer = false
    /// Start sending heartbeats, because this server has just won an election.
    var startsHeartbeats = false
    /// Deliver newly committed entries to the service.
    var startsApplying = false
    /// Send these requests, and pass their replies to the core.
    private(set) var requests: [(request: Request, peer: Int)] = []

    mutating func send(_ request: Request, to peer: Int) {
        requests.append((request, peer))
    }

    /// Drops the requests to servers that do not satisfy the condition (Lab 7).
    mutating func send(onlyTo isMeant: (_ peer: Int) -> Bool) {
        requests.removeAll { !isMeant($0.peer) }
    }
}
