/// What hidden tests tell whoever handed a submission in.
package enum HiddenTests: String, CaseIterable, Codable, Sendable {
    /// Their names, and of a failure which rule was broken.
    case rule
    /// Their names.
    case name
    /// Nothing but their points.
    case points
}

extension ScoreSheet {
    /// The sheet for whoever handed the submission in: of hidden tests it says no more than the instructor wants.
    package var forStudents: ScoreSheet {
        var (sheet, counts) = (self, [String: Int]())
        sheet.lines = lines.map { line in
            guard line.test.isHidden else { return line }
            counts[line.test.part, default: 0] += 1
            let name =
                hiddenTests == .points
                ? "\(line.test.part)Hidden/test\(counts[line.test.part, default: 0])" : line.test.name
            return Line(
                test: Exam.Test(name: name, points: line.test.points, isHidden: true),
                verdict: line.verdict?.told(hiddenTests), scoring: line.scoring)
        }
        let names = lines.filter(\.test.isHidden).map(\.test.name)
        sheet.notes = notes.filter { note in !names.contains(where: note.contains) }
        return sheet
    }
}

extension TestResult {
    /// The same, without what would tell how the test does it. The severity stays, because the cap depends on it.
    fileprivate func told(_ words: HiddenTests) -> TestResult {
        let told = failure.map { failure in
            words == .rule
                ? Ledger.Failure(
                    kind: failure.kind, message: "A hidden test found this failure.", question: nil,
                    section: failure.section,
                    severity: failure.severity, requirement: failure.requirement,
                    requirementText: failure.requirementText)
                : Ledger.Failure(
                    kind: "failed", message: "The details of this test are hidden.", question: nil, section: nil,
                    severity: failure.severity)
        }
        return TestResult(passes: passes, seeds: seeds, told)
    }
}
