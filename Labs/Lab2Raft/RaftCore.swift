import LabKit

/// The state and the rules of Figure 2, without clocks, RPC calls or tasks.
///
/// A method changes the state, records in `effects` what else must happen, and returns the reply. No method awaits,
/// so each one finds and leaves a consistent state.
struct RaftCore {
    let me: Int
    let peerCount: Int
    let quorum: Quorum

    // Step 1 (2A): add votedFor and the role, and compute isLeader from the role.
    // Step 7 (2B): add the log, commitIndex and lastApplied.
    private(set) var term = 0
    private(set) var isLeader = false
    /// The work that the current step leaves for the actor. `DurableCore.step` clears it before each step.
    var effects = Effects()

    /// - Parameters:
    ///   - me: this server's ID, which is its index in `peers`.
    ///   - peerCount: the number of servers, including this one.
    init(me: Int, peerCount: Int) {
        self.me = me
        self.peerCount = peerCount
        quorum = Quorum(majorityOf: 0..<peerCount)
    }
}
