import LabKit

/// The core and its disk. Every change of the core goes through `step`, so this is the one place that has to save.
/// See the diagram in Sources/Lab2Raft/HANDOUT.md#background.
struct DurableCore {
    private(set) var core: RaftCore

    /// Creates the state of a new server.
    init(me: Int, peerCount: Int, disk: Disk) {
        // Step 13 (2C): restore what the server saved before it crashed.
        core = RaftCore(me: me, peerCount: peerCount)
    }

    /// Calls a method of the core.
    /// - Returns: the method's result, and the effects that it recorded.
    mutating func step<Result>(_ rule: (inout RaftCore) -> Result) -> (result: Result, effects: Effects) {
        core.effects = Effects()
        let result = rule(&core)
        // Step 13 (2C): save the persistent state here, if it has changed (2C.1).
        return (result, core.effects)
    }
}
