import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary partitions the servers and loses, delays and repeats their messages. No election may be unsafe.
    ///
    /// Invariants check the votes (`votedTwice`, `unelectedLeader`) and Election Safety (`twoLeaders`).
    func testSearchElections() {
        searchRaft(Raft.self, stage: .election, steps: 4_000, points: 5)
    }
}
