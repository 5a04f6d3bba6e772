import MIT5ShardKVGrading

/// MIT5B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary also pauses controllers, cuts them off, and crashes and replaces them between any two messages.
    func testSearchFailedControllers() {
        searchShardedStore(Sharded.self, with: .failures, steps: 85_000, points: 6)
    }
}
