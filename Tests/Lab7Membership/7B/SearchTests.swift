import Lab7MembershipGrading
import Lab7MembershipSolution

/// Lab 7B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the servers while it requests random hierarchies. All invariants must hold.
    func testSearchHierarchies() {
        searchMembers(MemberServer.self, hasHierarchies: true, steps: 4_000, points: 5)
    }
}
