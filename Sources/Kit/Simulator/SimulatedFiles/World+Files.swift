import SimulatedWorld

extension World {
    /// Lets the nodes use `node.files`. Call it before any server starts.
    /// - Parameter syncFailure: the probability that the sync of a file fails.
    public func allowFiles(syncFailure: Double = 0) {
        guard accepts((0...1).contains(syncFailure), "\(syncFailure) is not a probability from 0 to 1."),
            accepts(files == nil, "call it only once.")
        else { return }
        files = ClusterFiles(in: self, syncFailure: syncFailure)
    }
}

extension ReplicaGroup {
    /// Crashes a server, if it is running, and lets its files lose what was not synced.
    public func cutPower(_ server: Int) {
        guard has(server) else { return }
        crash(server)
        // Shrinking can leave the crash out.
        if !isRunning(server) { world.files?.cutPower(of: numbers[server]) }
    }

    /// Cuts the power of every server at the same instant.
    public func cutPowerToAll() {
        for server in 0..<size { cutPower(server) }
    }
}
