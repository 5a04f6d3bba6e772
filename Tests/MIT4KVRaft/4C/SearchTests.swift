import MIT4KVRaftGrading
import MIT4KVRaftSolution

/// MIT4C: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the counter or the store while the servers take frequent snapshots.
    func testSearchCompaction() {
        let counter = RSMCluster<RSM<ReplicatedCounter>>.searchTarget(hasSnapshots: true)
        let store = StoreCluster<KVServer, Clerk>.searchTarget(hasSnapshots: true)
        search([counter, store], steps: 34_000, points: 4, file: #filePath, line: #line)
    }
}
