import SimulatedWorld

/// Something that real file systems do, and that the simulated one does only if a test asks for it.
public enum FileFault: Sendable, CaseIterable {
    /// The bytes of a failed sync can vanish at any time, without a power loss.
    case eviction
    /// The bytes that a file has lost can read as garbage, instead of as zeros.
    case garbage
    /// Some syncs take up to a second.
    case slowSync
}

extension World {
    /// Lets the nodes use `node.files`. Call it before any server starts.
    /// - Parameter syncFailure: the probability that the sync of a file fails.
    public func allowFiles(syncFailure: Double = 0) { allowFiles(syncFailure: syncFailure, faults: []) }

    /// The same, with faults that the files otherwise do not have.
    public func allowFiles(syncFailure: Double = 0, faults: [FileFault]) {
        guard accepts((0...1).contains(syncFailure), "\(syncFailure) is not a probability from 0 to 1."),
            accepts(
                syncFailure > 0 || !faults.contains(.eviction),
                ".eviction affects only failed syncs. Pass a syncFailure above 0."),
            accepts(files == nil, "call it only once.")
        else { return }
        files = ClusterFiles(in: self, syncFailure: syncFailure, faults: faults)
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
