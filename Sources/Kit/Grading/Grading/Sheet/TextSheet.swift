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
        let explanations: [String] = ScoreSheet.Label.allCases.map(\.rawValue)
        // For each failure, the test that first showed each line of text.
        var stated: [Citation: [Substring: String]] = [:]
        return sheet.failedLines.map { line in
            let name: String = "\(line.test.part) \(TestName(line.test.name).method)"
            var reason: [Substring] = (sheet.reason(for: line) ?? "").split(separator: "\n")
            if let citation = line.verdict?.failure?.citation, let message = reason.first {
                let earlier: [Substring: String] = stated[citation] ?? [:]
                stated[citation] = earlier.merging(reason.map { ($0, name) }) { first, _ in first }
                // Equal advice means an equal cause, even if the messages name other servers.
                let cause: Substring = reason.first { $0.hasPrefix(ScoreSheet.Label.check.rawValue) } ?? message
                reason.removeAll { earlier[$0] != nil && explanations.contains(where: $0.hasPrefix) }
                // Hidden tests share one message, whatever their failures were.
                if let first = earlier[cause] ?? earlier[message], !line.test.isHidden {
                    reason[0] = "fails like \(first)."
                }
            }
            return "    \(name) (\(line.test.points)): \(indented(reason.joined(separator: "\n")))"
        }
    }

    private static func indented(_ text: String) -> String {
        text.capped.split(separator: "\n").joined(separator: "\n        ")
    }
}
