import LabKit

/// The core together with its disk: what a rule changes is saved before anybody sees the rule's result.
///
/// The core can be changed by `step` alone. So no message and no answer can leave this server that depends on a vote,
/// a term or an entry that a crash would make it forget (Figure 2, "Persistent state: updated on stable storage before
/// responding to RPCs").
struct DurableCore {
    private(set) var core: RaftCore
    private let disk: Disk

    /// Restores what was on the disk, or begins with a new server's state.
    init(me: Int, peerCount: Int, disk: Disk) {
        let restored = disk.load(RaftCore.PersistentState.self) ?? RaftCore.PersistentState()
        core = RaftCore(me: me, peerCount: peerCount, restored: restored, snapshot: disk.snapshot)
        self.disk = disk
    }

    /// Runs a rule, saves what it changed, and only then returns its result. What else it leaves to do is in
    /// `core.effects`, until the next step.
    mutating func step<Result>(_ rule: (inout RaftCore) -> Result) -> (result: Result, effects: Effects) {
        core.effects = Effects()
        let result = rule(&core)
        core.followMembership()
        if core.effects.mustSaveSnapshot {
            // Both at once: after a crash between two saves one would be missing what the other has replaced.
            disk.save(core.persistent, snapshot: core.snapshot)
        } else if core.effects.mustSave {
            disk.save(core.persistent)
        }
        return (result, core.effects)
    }
}
