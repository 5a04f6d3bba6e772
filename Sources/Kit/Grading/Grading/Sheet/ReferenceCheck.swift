import GradePolicy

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

/// Tells the instructor that a hidden test may cost students points through no fault of theirs.
package struct HiddenTestWarning: Equatable {
    /// Nil if it concerns all hidden tests.
    package let test: Exam.Test?
    package let headline: String
    package let detail: String

    /// How to turn the test off. Backticks enclose what goes into the course file.
    package var remedy: String? {
        test.map { test in
            let line: String = "\(test.part)/\(TestName(test.name).method) = off"
            return "Correct the test, or add `\(line)` below `[hidden points]` in \(Course.fileName). Then grade again."
        }
    }

    /// The warnings about scored hidden tests, collected from one assignment's sheets.
    package static func all(in sheets: [ScoreSheet]) -> [HiddenTestWarning] {
        let checks: [ReferenceCheck] = sheets.compactMap(\.referenceCheck)
        let lines: [String: [ScoreSheet.Line]] = Dictionary(
            grouping: sheets.flatMap(\.lines).filter(\.test.isHidden), by: \.test.name)
        var warnings: [HiddenTestWarning] = lines.sorted { $0.key < $1.key }.compactMap { name, lines in
            let method: Substring = TestName(name).method
            let reference: TestResult? = checks.compactMap { $0.failures[name] }.first
            if let failure = reference?.failure {
                let seed: String = reference?.seed.map { " with seed 0x\(String($0, radix: 16))" } ?? ""
                let prefix: String = failure.isTestError ? "\(method) is broken, and" : "\(method)"
                return Self(
                    test: lines[0].test, headline: "\(prefix) fails the reference\(seed)", detail: failure.message)
            }
            let errors: [Ledger.Failure] = lines.compactMap { $0.verdict?.failure }.filter(\.isTestError)
            let headline: String = "\(method) is broken for \(counted(errors.count, "submission"))"
            return errors.first.map { Self(test: lines[0].test, headline: headline, detail: $0.message) }
        }
        if !lines.isEmpty, let obstacle = checks.compactMap(\.obstacle).first {
            warnings.append(
                Self(test: nil, headline: "No hidden test was checked against the reference", detail: obstacle))
        }
        return warnings
    }
}
