import Lab7MembershipGrading
import Lab7MembershipSolution

/// Lab 7A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the servers while it requests safe and unsafe memberships. All invariants must hold.
    func testSearchChanges() {
        searchMembers(MemberServer.self, hasHierarchies: false, steps: 12_000, points: 5)
    }
}
