import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3D: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .mitRaft }

    /// An adversary attacks Raft while snapshots are frequent. Raft's invariants must hold.
    ///
    /// Invariants check each snapshot (`wrongSnapshot`) and the order of applying (`applyOrder`).
    func testSearchSnapshots() {
        searchMITRaft(Raft.self, steps: 100_000, points: 0)
    }
}
