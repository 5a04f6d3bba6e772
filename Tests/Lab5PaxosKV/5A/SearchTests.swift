import Lab5PaxosKVGrading
import Lab5PaxosKVSolution

/// Lab 5A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks competing proposers, readers and clients. At most one value may be chosen for each version.
    func testSearchPaxos() {
        searchPaxos(PaxosServer.self, Clerk.self, steps: 22_000, points: 5)
    }
}
