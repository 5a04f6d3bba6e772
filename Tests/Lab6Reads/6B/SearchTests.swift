import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary also transfers leadership and skews clocks up to `clockError`. No get by lease may be stale.
    func testSearchLeases() {
        let modes: [ReadMode] = [.lease, .followerLease]
        searchReads(ReadServer.self, Clerk.self, modes: modes, transfers: true, steps: 22_100, points: 5)
    }
}
