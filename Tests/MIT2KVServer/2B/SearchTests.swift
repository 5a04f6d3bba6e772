import MIT2KVServerGrading
import MIT2KVServerSolution

/// MIT2B: a search for unsafe schedules. `labs explore` runs the same adversary for longer.
final class SearchTests: LabTestCase {
    /// An adversary loses and delays messages, and pauses clients that compete for two locks.
    func testSearchLock() {
        searchSingleServer(SingleServer.self, SingleServerClerk.self, lock: ClerkLock.self, steps: 25_500, points: 10)
    }
}
