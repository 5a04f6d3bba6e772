import CourseFile
import GradePolicy

/// What the parts that are graded need of a program.
package struct DueParts: Sendable {
    private static let partsWithSnapshots: Set<String> = ["Lab3B", "MIT3D"]

    /// Such as `Lab3A`. The code of any other part must cost no points, however unfinished it is.
    private(set) var names: [String] = []
    package private(set) var hasStore: Bool = false
    /// Whether some test tells Raft to take a snapshot.
    private(set) var hasSnapshots: Bool = false

    /// - Parameters:
    ///   - tests: the tests that run.
    ///   - catalogue: tells the tests of Raft from those of the store, which takes its snapshots as it likes.
    package init(tests: [(part: String, method: String)], in catalogue: TestCatalogue) {
        names = Set(tests.map(\.part)).filter { LabName($0) != nil }.sorted()
        hasStore = names.contains { LabName.lab(of: $0) == "Lab3" }
        let candidates: [String] = tests.filter { Self.partsWithSnapshots.contains($0.part) }.map(\.method)
        hasSnapshots = !candidates.isEmpty && !Set(catalogue.sharedScenarios.map(\.method)).isDisjoint(with: candidates)
    }

    init(hasStore: Bool = false) { self.hasStore = hasStore }
}
