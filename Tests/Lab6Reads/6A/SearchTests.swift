import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary sends gets to deposed leaders and lagging followers right after writes. No get may be stale.
    func testSearchReads() {
        let modes: [ReadMode] = [.log, .readIndex, .followerReadIndex, .clientDriven]
        searchReads(ReadServer.self, Clerk.self, modes: modes, transfers: false, steps: 6_000, points: 5)
    }
}
