/// What a rule of the core leaves to do, besides the answer that it returns: etcd's Raft calls this `Ready`. It is done
/// from top to bottom, so that what must survive a crash is on disk before anybody hears of it.
struct Effects {
    /// To save `persistent`, which may have changed.
    var mustSave = false
    /// To save the snapshot along with it, since it has replaced a part of the log.
    var mustSaveSnapshot = false
    /// To wait for a whole election time-out from now on.
    var restartsElectionTimer = false
    /// To send heartbeats from now on, as long as this server leads: it has just won its election.
    var startsHeartbeats = false
    /// To hand the service what was committed.
    var startsApplying = false
    /// To send these requests, and to tell the core what comes back.
    private(set) var requests: [(request: Request, peer: Int)] = []

    mutating func send(_ request: Request, to peer: Int) {
        requests.append((request, peer))
    }

    /// Leaves out what is for others (Lab 7).
    mutating func send(onlyTo isMeant: (_ peer: Int) -> Bool) {
        requests.removeAll { !isMeant($0.peer) }
    }
}
