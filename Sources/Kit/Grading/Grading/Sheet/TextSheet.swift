import GradePolicy

/// The default, plain-text format.
package enum TextSheet {
    package static func render(_ sheet: ScoreSheet) -> String {
        var lines = ["\(sheet.name): \(sheet.headline)"]
        lines += (sheet.exclusionLines + sheet.adjustmentLines() + sheet.lateHoursLines).map { "  \(indented($0))" }
        switch sheet.obstacle {
        case .refused(let reasons): lines += ["  refused:"] + reasons.map { "    " + indented($0) }
        case .doesNotBuild(let sentence, let errors):
            lines += ["  \(indented(sentence))"] + errors.dropFirst().map { "    " + indented($0) }
        case nil: lines += results(of: sheet)
        }
        lines += ((sheet.intakeNotes ?? []) + sheet.notes).map { "  note: \(indented($0))" }
        if !sheet.isComplete {
            lines.append("  note: this sheet is incomplete: grading is still running, or was interrupted")
        }
        if let kit = sheet.kit { lines.append("  Graded with \(kit).") }
        return lines.joined(separator: "\n") + "\n"
    }

    private static func results(of sheet: ScoreSheet) -> [String] {
        let totals = sheet.totals
        let sums = totals.parts + [totals.mit].compactMap(\.self)
        let failures: [String] = failures(of: sheet)
        let score: [String] = totals.scalings + totals.caps + sums.map(\.line) + totals.consequences
        return score.map { "  \(indented($0))" }
            + (failures.isEmpty ? [] : ["  Failures, most serious first"]) + failures
            + (sheet.warningLines + sheet.seedAdvice + sheet.hiddenTestAdvice).map { "  \(indented($0))" }
    }

    /// Each failed test with its reason, without what an earlier test with the same failure has already said.
    private static func failures(of sheet: ScoreSheet) -> [String] {
        let explanations: [ScoreSheet.Label] = [.requirement, .paper, .see, .check, .afterwards]
        // For each failure, the test that first showed each statement.
        var stated: [Citation: [ScoreSheet.Statement: String]] = [:]
        return sheet.failedLines.map { line in
            let name: String = "\(line.test.part) \(TestName(line.test.name).method)"
            var reason: [ScoreSheet.Statement] = sheet.statements(about: line)
            if let citation = line.verdict?.failure?.citation, let message = reason.first {
                let earlier: [ScoreSheet.Statement: String] = stated[citation] ?? [:]
                stated[citation] = earlier.merging(reason.map { ($0, name) }) { first, _ in first }
                // Equal advice means an equal cause, even if the messages name other servers.
                let cause: ScoreSheet.Statement = reason.first { $0.label == .check } ?? message
                reason.removeAll { earlier[$0] != nil && explanations.contains($0.label) }
                // Hidden tests share one message, whatever their failures were.
                if let first = earlier[cause] ?? earlier[message], !line.test.isHidden {
                    reason[0] = .init(label: .plain, text: "fails like \(first).")
                }
            }
            return "    \(name) (\(line.test.points)): \(indented(reason.text))"
        }
    }

    private static func indented(_ text: String) -> String {
        text.capped.split(separator: "\n").joined(separator: "\n        ")
    }
}
