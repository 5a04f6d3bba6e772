import GradePolicy

/// The default, plain-text format.
package enum TextSheet {
    /// A failed test, or several that fail alike and lose no points.
    private struct Entry {
        var lines: [ScoreSheet.Line]
        let reason: [ScoreSheet.Statement]

        func isShared(with line: ScoreSheet.Line, saying message: ScoreSheet.Statement?) -> Bool {
            if line.outcome == .notJudged {
                return lines[0].outcome == .notJudged && line.test.part == lines[0].test.part
                    && line.verdict?.failure?.question == lines[0].verdict?.failure?.question
            }
            return line.outcome == .kept && lines[0].outcome == .kept && line.test.part == lines[0].test.part
                && line.verdict?.failure?.citation == lines[0].verdict?.failure?.citation && message == reason.first
        }
    }

    package static func render(_ sheet: ScoreSheet) -> String {
        var lines = ["\(sheet.name): \(sheet.headline)"] + sheet.noScoreLines.map { "  \($0)" }
        lines += (sheet.exclusionLines + sheet.adjustmentLines() + sheet.lateHoursLines).map { "  \(indented($0))" }
        switch sheet.obstacle {
        case .refused(let reasons): lines += ["  refused:"] + reasons.map { "    " + indented($0) }
        case .doesNotBuild(let sentence, let errors):
            lines += ["  \(indented(sentence))"] + errors.dropFirst().map { "    " + indented($0) }
        case .notJudged(let reason): lines += reason.map { "    " + indented($0) }
        case nil: lines += results(of: sheet)
        }
        lines += ((sheet.intakeNotes ?? []) + sheet.notes).map { "  note: \(indented($0))" }
        if let kit = sheet.kit { lines.append("  Graded with \(kit).") }
        return lines.joined(separator: "\n") + "\n"
    }

    private static func results(of sheet: ScoreSheet) -> [String] {
        let totals = sheet.judgedTotals
        let sums = totals.parts + [totals.mit].compactMap(\.self)
        let entries: [Entry] = failures(of: sheet)
        func section(_ heading: String, of belongs: (ScoreSheet.Line) -> Bool) -> [String] {
            let own: [Entry] = entries.filter { belongs($0.lines[0]) }
            return own.isEmpty ? [] : ["  \(heading)"] + own.map { text(of: $0, in: sheet) }
        }
        guard sheet.isComplete else { return section("Tests that had failed by then") { $0.verdict != nil } }
        let score: [String] =
            [totals.omission].compactMap(\.self) + totals.scalings + totals.caps + sums.map(\.sheetLine) + totals.harm
            + totals.losses
        return score.map { "  \(indented($0))" }
            + section("Tests that were not judged") { $0.outcome == .notJudged }
            + section("Tests that lost points, most serious first", of: \.losesPoints)
            + section("Failed tests that lost no points") { !$0.losesPoints && $0.outcome != .notJudged }
            + (sheet.warningLines + sheet.seedAdvice + sheet.hiddenTestAdvice).map { "  \(indented($0))" }
    }

    /// Each failed test with its reason, without what an earlier test with the same failure has already said.
    private static func failures(of sheet: ScoreSheet) -> [Entry] {
        let explanations: [ScoreSheet.Label] = [.requirement, .paper, .see, .check, .afterwards]
        // For each failure, the test that first showed each statement.
        var stated: [Citation: [ScoreSheet.Statement: String]] = [:]
        var entries: [Entry] = []
        for line in sheet.failedLines {
            let name: String = "\(line.test.part) \(TestName(line.test.name).method)"
            var reason: [ScoreSheet.Statement] = sheet.statements(about: line)
            if let citation = line.verdict?.failure?.citation, let message = reason.first, line.outcome != .notJudged {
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
            if let index = entries.firstIndex(where: { $0.isShared(with: line, saying: reason.first) }) {
                entries[index].lines.append(line)
            } else {
                entries.append(Entry(lines: [line], reason: reason))
            }
        }
        return entries
    }

    private static func text(of entry: Entry, in sheet: ScoreSheet) -> String {
        let names: [String] = entry.lines.map { "\(TestName($0.test.name).method) (\($0.test.points))" }
        let start: String = "    \(entry.lines[0].test.part) \(names.joined(separator: ", ")): "
        guard names.count > 1 else { return start + indented(entry.reason.text) }
        let common: [ScoreSheet.Statement] =
            [entry.reason[0]] + entry.reason.filter { [.requirement, .paper, .see, .check].contains($0.label) }
        let replays: [ScoreSheet.Statement] = entry.lines.flatMap(sheet.statements).filter { $0.label == .replay }
        return start + indented(common.text) + replays.map { "\n        " + [$0].text }.joined()
    }

    private static func indented(_ text: String) -> String {
        text.capped.split(separator: "\n").joined(separator: "\n        ")
    }
}
