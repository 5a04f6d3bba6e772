import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary sends gets to deposed leaders and lagging followers right after writes. No get may be stale.
    func testSearchReads() {
        var modes: [ReadMode] = [.log, .readIndex, .followerReadIndex, .clientDriven]
        // Favour follower reads: they involve the most messages, and also exercise the leader's ReadIndex.
        if revision.searchesFollowerReads { modes += [.followerReadIndex, .followerReadIndex] }
        let steps: Int = revision.searchesFollowerReads ? 32_000 : 6_000
        searchReads(ReadServer.self, Clerk.self, modes: modes, transfers: false, steps: steps, points: 5)
    }
}
