import Lab8CurpGrading
import Lab8CurpSolution

/// Lab 8B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary changes leaders and members and crashes servers. No completed command may be lost or repeated.
    func testSearchRecovery() {
        searchCurp(CurpServer.self, Clerk.self, hasRecovery: true, steps: 60_000, points: 5)
    }
}
