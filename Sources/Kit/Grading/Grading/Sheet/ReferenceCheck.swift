/// The reference solution's results on the hidden tests. Every record stores a copy, so it survives a merge of shards.
package struct ReferenceCheck: Codable, Equatable, Sendable {
    /// A digest of the tests, the seeds, the reference and all else that the result depends on.
    package var basis: String = ""
    /// The tests that ran.
    package var tests: [String] = []
    /// The results of the tests that failed.
    package var failures: [String: TestResult] = [:]
    /// Why nothing was checked; nil if the tests ran.
    package var obstacle: String?

    package init(obstacle: String? = nil) { self.obstacle = obstacle }
}
