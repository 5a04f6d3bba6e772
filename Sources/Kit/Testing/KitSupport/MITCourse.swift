/// One edition of MIT's labs, as far as a repository in Go has begun it.
package struct MITCourse: Sendable {
    package struct Lab: Sendable {
        /// Has MIT's own number, as in `Lab 4, kvraft`.
        package let title: String
        /// Its name in Quorum; empty if it stays with MIT's tester.
        package let name: String
        /// The parts that test what has been begun.
        package let parts: [String]
    }

    /// Holds `text` while `labs test` tests a whole repository.
    package static let variable: String = "QUORUM_MIT_COURSE"

    /// Such as `2021 to 2023`.
    package let years: String
    /// A sentence that tells a user what to call each lab.
    package let names: String
    package let labs: [Lab]
    package let text: String

    /// Reads what Sources/GoBridge/builder/survey.go prints.
    package init?(_ text: String) {
        let rows: [[String]] = text.split(separator: "\n").map {
            $0.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
        }
        guard rows.count > 1, rows[0].count == 2, rows.dropFirst().allSatisfy({ $0.count == 3 }) else { return nil }
        self.text = text
        (years, names) = (rows[0][0], rows[0][1])
        labs = rows.dropFirst().map {
            Lab(title: $0[0], name: $0[1], parts: $0[2].split(separator: ",").map(String.init))
        }
    }

    /// Whether a test, as `Target.Class/method`, is for a part that has been begun.
    package func includes(test: String) -> Bool { labs.flatMap(\.parts).contains(where: test.hasPrefix) }

    /// Drops the tests of other editions' services, unless no test would be left.
    /// - Parameter all: every test. One of Lab3B that MIT3D has too needs only a Raft.
    package func narrowing(_ tests: [String], among all: [String]) -> [String] {
        let names: [String] = ["Lab2", "MIT3"] + labs.map(\.name).filter { !$0.isEmpty }
        let kept: [String] = tests.filter { test in
            names.contains(where: test.hasPrefix)
                || test.hasPrefix("Lab3B") && all.contains("MIT3D" + test.dropFirst("Lab3B".count))
        }
        return kept.isEmpty ? tests : kept
    }
}
