import Lab4ShardKVGrading

/// Lab 4B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the groups and the shard master while shards move. The history must be linearizable.
    func testSearchMigrations() {
        searchShardKV(Lab4.self, steps: 240_000, points: 5)
    }
}
