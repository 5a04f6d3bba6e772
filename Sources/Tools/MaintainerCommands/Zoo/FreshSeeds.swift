/// Schedules the runs of a timed search for false alarms. Most of the time goes to the search tests, because a fresh
/// seed changes little in a scripted test.
struct FreshSeeds {
    /// The tests and the seed for one process.
    struct Batch: Equatable {
        let tests: [String]
        let seed: UInt64
        let isSearch: Bool
    }

    /// Runs each test with one seed, then each with the next, and so on.
    private struct Rounds {
        let tests: [String]
        var seed: UInt64
        var seconds: Double = 0
        private var place: Int = 0

        /// Rotates the tests by the seed, so that searches too short to reach every test do not all run the same ones.
        init(of tests: [String], from seed: UInt64) {
            let first = tests.isEmpty ? 0 : Int(seed % UInt64(tests.count))
            self.tests = Array(tests[first...] + tests[..<first])
            self.seed = seed
        }

        mutating func take(_ count: Int, isSearch: Bool) -> Batch {
            let batch = Batch(tests: Array(tests[place...].prefix(count)), seed: seed, isSearch: isSearch)
            place = (place + batch.tests.count) % tests.count
            if place == 0 { seed &+= 1 }
            return batch
        }
    }

    private static let shareOfSearches: Double = 0.8
    /// Scripted tests are batched, because most take less time than starting a process.
    private static let scriptedTestsInBatch: Int = 8

    private var searches: Rounds
    private var scripted: Rounds

    init(for tests: [String], searches: [String], from seed: UInt64) {
        self.searches = Rounds(of: tests.filter(searches.contains), from: seed)
        scripted = Rounds(of: tests.filter { !searches.contains($0) }, from: seed)
    }

    mutating func next() -> Batch {
        let isBehind = searches.seconds <= Self.shareOfSearches * (searches.seconds + scripted.seconds)
        if scripted.tests.isEmpty || isBehind && !searches.tests.isEmpty { return searches.take(1, isSearch: true) }
        return scripted.take(Self.scriptedTestsInBatch, isSearch: false)
    }

    mutating func didSpend(_ seconds: Double, on batch: Batch) {
        if batch.isSearch { searches.seconds += seconds } else { scripted.seconds += seconds }
    }
}
