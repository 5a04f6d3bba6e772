import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary sends gets to deposed leaders and lagging followers right after writes. No get may be stale.
    func testSearchReads() {
        // Favour follower reads: they involve the most messages, and also exercise the leader's ReadIndex.
        let modes: [ReadMode] = [
            .log, .readIndex, .followerReadIndex, .clientDriven, .followerReadIndex, .followerReadIndex,
        ]
        searchReads(ReadServer.self, Clerk.self, modes: modes, transfers: false, steps: 27_200, points: 5)
    }
}
