import Lab5MultiMasterGrading
import Lab5MultiMasterSolution

/// Lab 5B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the replicas during writes, retries and reads. All must apply the same writes in one order.
    func testSearchOrders() {
        searchMasters(Master.self, steps: 22_000, points: 5)
    }
}
