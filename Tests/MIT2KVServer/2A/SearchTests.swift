import MIT2KVServerGrading
import MIT2KVServerSolution

/// MIT2A: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary loses and delays messages, and pauses and restarts clients. The history must be linearizable.
    func testSearchServer() {
        searchSingleServer(SingleServer.self, SingleServerClerk.self, steps: 25_500, points: 10)
    }
}
