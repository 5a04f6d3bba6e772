import SimulatedWorld

/// Something that real file systems do. The simulated one does all of these, unless a test lists fewer.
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
    /// - Parameters:
    ///   - syncFailure: the probability that the sync of a file fails. If you omit it, one sync in a hundred fails, and
    ///     a server that stops itself for that reason is restarted in any scenario.
    ///   - faults: the other faults of the files. If you omit them, the files have all that can occur.
    public func allowFiles(syncFailure: Double? = nil, faults: [FileFault]? = nil) {
        let chance: Double = syncFailure ?? 0.01
        let faults: [FileFault] = faults ?? FileFault.allCases.filter { chance > 0 || $0 != .eviction }
        guard accepts((0...1).contains(chance), "\(chance) is not a probability from 0 to 1."),
            accepts(
                chance > 0 || !faults.contains(.eviction),
                ".eviction affects only failed syncs. Pass a syncFailure above 0."),
            accepts(files == nil, "call it only once.")
        else { return }
        files = ClusterFiles(in: self, syncFailure: chance, isSyncFailureChosen: syncFailure != nil, faults: faults)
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
