import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary changes leaders and delays messages across terms while it submits commands. Raft must stay safe.
    ///
    /// Invariants check each commit (`committedTooEarly`, `committedOldTerm`), Leader Completeness (`incompleteLeader`)
    /// and State Machine Safety (`applyMismatch`).
    func testSearchReplication() {
        searchRaft(Raft.self, stage: .replication, steps: 32_000, points: 5)
    }
}
