import MIT5ShardKVGrading

/// MIT5A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary attacks the groups while shards move, delays the controller's requests, and drops its replies.
    func testSearchMoves() {
        searchShardedStore(Sharded.self, with: .messages, steps: 85_000, points: 6)
    }
}
