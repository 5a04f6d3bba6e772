import Lab4ShardMasterGrading
import Lab4ShardMasterSolution

/// Lab 4A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the shard master during random requests. Each must take effect exactly once.
    ///
    /// Invariants check that no request is lost (`lostCommand`) or executed twice (`unexpectedCommit`), and that all
    /// servers have the same configurations (`configurationsDiffer`).
    func testSearchConfigurations() {
        searchShardMaster(ShardMaster.self, Clerk.self, steps: 80_000, points: 5)
    }
}
