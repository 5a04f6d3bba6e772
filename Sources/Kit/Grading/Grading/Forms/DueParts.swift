import CourseFile
import GradePolicy

/// What the parts that are graded need of a program.
package struct DueParts: Sendable {
    private static let partsWithSnapshots: Set<String> = ["Lab3B", "MIT3D"]

    /// An unfinished store must cost no points before Lab 3, and without one nothing can be earned in Lab 3.
    package private(set) var store: GoSolution.Store = .unused
    /// Whether some test tells Raft to take a snapshot.
    private(set) var hasSnapshots: Bool = false

    /// - Parameters:
    ///   - tests: the tests that run.
    ///   - catalogue: tells the tests of Raft from those of the store, which takes its snapshots as it likes.
    package init(tests: [(part: String, method: String)], in catalogue: TestCatalogue) {
        let labs: Set<String> = Set(tests.compactMap { LabName.lab(of: $0.part) })
        store = labs == ["Lab3"] ? .required : labs.contains("Lab3") ? .ifPossible : .unused
        let candidates: [String] = tests.filter { Self.partsWithSnapshots.contains($0.part) }.map(\.method)
        hasSnapshots = !candidates.isEmpty && !Set(catalogue.sharedScenarios.map(\.method)).isDisjoint(with: candidates)
    }

    init(store: GoSolution.Store = .unused, hasSnapshots: Bool = false) {
        self.store = store
        self.hasSnapshots = hasSnapshots
    }
}
