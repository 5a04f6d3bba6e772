/// How much a student's sheet reveals about hidden tests.
package enum HiddenTests: String, CaseIterable, Codable, Sendable {
    /// Their names, and the requirement that each failure broke.
    case rule
    /// Their names.
    case name
    /// Nothing but their points.
    case points
}

extension ScoreSheet {
    /// The sheet without the details of hidden tests that `hiddenTests` withholds.
    package var forStudents: ScoreSheet {
        var sheet = self
        var counts = [String: Int]()
        sheet.lines = lines.map { line in
            guard line.test.isHidden else { return line }
            counts[line.test.part, default: 0] += 1
            let name =
                hiddenTests == .points
                ? "\(line.test.part)Hidden/test\(counts[line.test.part, default: 0])" : line.test.name
            return Line(
                test: Exam.Test(name: name, points: line.test.points, isHidden: true),
                verdict: line.verdict?.redacted(hiddenTests), scoring: line.scoring)
        }
        let names = lines.filter(\.test.isHidden).map(\.test.name)
        sheet.notes = notes.filter { note in !names.contains(where: note.contains) }
        sheet.referenceCheck = nil
        return sheet
    }
}

extension TestResult {
    /// Removes the message, seeds and warnings, which could reveal the scenario. The severity stays, because the cap
    /// depends on it.
    fileprivate func redacted(_ level: HiddenTests) -> TestResult {
        let shown = failure.map { failure in
            level == .rule
                ? Ledger.Failure(
                    kind: failure.kind,
                    message: failure.isTestError
                        ? "This hidden test has a mistake. Tell your instructor." : "A hidden test found this failure.",
                    question: nil,
                    section: failure.section,
                    severity: failure.severity, requirement: failure.requirement,
                    requirementText: failure.requirementText)
                : Ledger.Failure(
                    kind: "failed", message: "The details of this test are hidden.", question: nil, section: nil,
                    severity: failure.severity)
        }
        return TestResult(passes: passes, seeds: seeds, shown, harmless: harmless ?? 0)
    }
}
