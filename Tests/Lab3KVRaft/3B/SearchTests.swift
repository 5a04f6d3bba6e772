import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks Raft alone and the whole store while snapshots are frequent. Both must stay safe.
    ///
    /// Invariants check each snapshot (`wrongSnapshot`) and the order of applying (`applyOrder`). The clients' history
    /// must be linearizable.
    func testSearchSnapshots() {
        searchKeyValue(KVServer.self, Clerk.self, hasSnapshots: true, steps: 100_000, points: 5)
    }
}
