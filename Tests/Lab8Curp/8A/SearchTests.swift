import Lab8CurpGrading
import Lab8CurpSolution

/// Lab 8A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary loses, delays and repeats clients' messages under one leader. The history must be linearizable.
    func testSearchFastPath() {
        searchCurp(CurpServer.self, Clerk.self, hasRecovery: false, steps: 10_000, points: 5)
    }
}
