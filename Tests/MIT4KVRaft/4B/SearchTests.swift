import MIT4KVRaftGrading
import MIT4KVRaftSolution

/// MIT4B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the servers and leads clients to deposed leaders. The history must be linearizable.
    func testSearchReplicatedStore() {
        let store = StoreCluster<KVServer, Clerk>.searchTarget(hasSnapshots: false)
        search([store], steps: 34_000, points: 4, file: #filePath, line: #line)
    }
}
