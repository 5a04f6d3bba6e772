/// What a service asks of Raft that must be quick everywhere, and not only where it leads (Lab 8).
extension Raft {
    /// Tells the followers what is committed, if this server leads. They would learn it with the next heartbeat.
    public func announceCommits() { step { $0.sendHeartbeats() } }
}
