import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the servers and leads clients to deposed leaders. The history must be linearizable.
    func testSearchStore() {
        searchKeyValue(KVServer.self, Clerk.self, hasSnapshots: false, steps: 100_000, points: 5)
    }
}
