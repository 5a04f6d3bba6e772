/// Support for a service whose followers must learn about commits quickly (Lab 8).
extension Raft {
    /// Sends the leader's commit index to the followers now, without waiting for the next heartbeat.
    public func announceCommits() { step { $0.sendHeartbeats() } }
}
