import LabKit
import SimulatedWorld

/// Reads the state of a running server.
///
/// The closures hide the solution's types. Generic code would look up type metadata after every step, which takes as
/// long as the inspection itself.
package final class RaftProbe {
    package let raft: AnyObject
    package let state: () -> RaftState
    /// The term of its entry at an index; nil if it has none there.
    let logTerm: (_ index: Int) -> Int?
    /// A leader's `nextIndex` for each server; nil if the server is not the leader, or does not report it.
    package let nextIndexes: () -> [Int]?
    /// The state that the service on top of Raft reports; empty for the harness's own service.
    let service: () -> any Equatable & Sendable

    package init<Raft: RaftPeer>(
        _ raft: Raft, on platform: SimulatedPlatform, in world: World,
        service: @escaping () -> any Equatable & Sendable = { "" }
    ) {
        self.raft = raft
        self.service = service
        let inspect = world.visitor(of: raft, on: platform) { (raft, _: Void) in raft.inspect() }
        state = { inspect(()) }
        nextIndexes = { world.visit(raft, on: platform) { $0.nextIndexes() } }
        logTerm = world.visitor(of: raft, on: platform) { $0.logTerm(at: $1) }
    }
}
