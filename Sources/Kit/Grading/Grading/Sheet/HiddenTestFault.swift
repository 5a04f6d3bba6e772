import CourseFile
import GradePolicy

/// A sign that a hidden test costs students points through no fault of theirs.
package struct HiddenTestFault: Equatable {
    package let test: Exam.Test
    package let headline: String
    package let detail: String
    /// The names of the submissions whose grades depend on it; nil for all.
    package var submissions: Set<String>?
    /// Identifies the fault that `--confirm` accepts, so that a different fault of the same test needs a new decision.
    package let key: String

    /// Such as `Lab2A/testName`.
    package var name: String { "\(test.part)/\(TestName(test.name).method)" }

    /// How to turn the test off. Backticks enclose what goes into the course file.
    package var remedy: String {
        "Correct the test and grade again, or add `\(name) = off` below `[hidden points]` in \(Course.fileName)."
    }

    /// The faults of the hidden tests that count, collected from one assignment's sheets.
    package static func all(in sheets: [ScoreSheet]) -> [HiddenTestFault] {
        let checks: [ReferenceCheck] = sheets.compactMap(\.referenceCheck)
        let results: [(owner: String, line: ScoreSheet.Line)] = sheets.flatMap { sheet in
            sheet.lines.filter(\.test.isHidden).map { (sheet.name, $0) }
        }
        return Dictionary(grouping: results, by: \.line.test.name).sorted { $0.key < $1.key }.compactMap { _, own in
            // A test of 0 points counts only through the safety cap.
            let counts: Bool = own.contains { $0.line.test.points > 0 || $0.line.verdict?.failure?.severity == .safety }
            return counts ? fault(in: own, checks: checks) : nil
        }
    }

    private static func fault(in results: [(owner: String, line: ScoreSheet.Line)], checks: [ReferenceCheck]) -> Self? {
        let test: Exam.Test = results[0].line.test
        let method: Substring = TestName(test.name).method
        if let reference = checks.compactMap({ $0.failures[test.name] }).first, let failure = reference.failure {
            let seed: String = reference.seed.map { " with seed 0x\(String($0, radix: 16))" } ?? ""
            return Self(
                test: test,
                headline: "\(method) \(failure.isTestError ? "is broken, and " : "")fails the reference\(seed)",
                detail: failure.message, key: "\(test.name) \(failure.kind)")
        }
        let broken = results.filter { $0.line.verdict?.failure?.isTestError == true }
        if let failure = broken.first?.line.verdict?.failure {
            return Self(
                test: test, headline: "\(method) is broken for \(counted(broken.count, "submission"))",
                detail: failure.message, submissions: Set(broken.map(\.owner)), key: "\(test.name) \(failure.kind)")
        }
        // Without the reference, only a submission can show that the test can be passed.
        guard let check = checks.first, !checks.contains(where: { $0.tests.contains(test.name) }),
            !results.contains(where: \.line.isPassed), results.contains(where: { $0.line.verdict != nil })
        else { return nil }
        return Self(
            test: test, headline: "\(method) fails every submission, and was not tried on the reference",
            detail: check.obstacle ?? "Its run was cut off.", key: "\(test.name) unchecked")
    }
}
