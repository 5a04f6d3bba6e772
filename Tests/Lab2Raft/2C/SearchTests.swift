import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2C: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary also crashes servers between any two messages. Raft must stay safe, and recover.
    ///
    /// Invariants check what each server restores (`notDurable`), and Leader Completeness (`incompleteLeader`).
    func testSearchPersistence() {
        searchRaft(Raft.self, stage: .persistence, steps: 22_000, points: 5)
    }
}
