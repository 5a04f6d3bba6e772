import MIT5ShardKVGrading

/// MIT5C: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary also runs up to four controllers at once, among them ones that were paused or cut off.
    func testSearchRivalControllers() {
        searchShardedStore(Sharded.self, with: .rivals, steps: 85_000, points: 6)
    }
}
