import RunRecord

/// Lays out the end of a failed `swift test`, so that its last rows say what is wrong and what to do. Whatever does not
/// fit there is printed further up.
struct LastScreen {
    let report: FailureReport
    /// The score's heading, and its lines in their usual order.
    let scoreHeading: String
    let score: [(line: String, isEssential: Bool)]
    /// What to do next.
    let next: [String]
    var width: Int = min(LineWidth.ofText, 100)

    /// In 24 rows, this leaves one for the cursor, and one for the last line of `labs watch` or of make.
    static let height: Int = 22

    var lines: [String] {
        let facts: [FailureReport.Fact] = report.mainFacts
        let isRoomy: Bool = rows(of: ending(facts, score.map(\.line))) <= Self.height
        let kept: [String] = score.filter { isRoomy || $0.isEssential }.map(\.line)
        let moved: [String] = score.filter { !isRoomy && !$0.isEssential }.map(\.line)
        let shown: [FailureReport.Fact] = fitting(facts, into: Self.height - rows(of: ending([], kept)))
        var details: FailureReport = report
        details.facts.removeAll(where: shown.contains)
        return (moved.isEmpty ? [] : ["Details of the score"] + moved) + (report.isPrinted ? [] : [""] + details.lines)
            + [""] + ending(shown, kept)
    }

    private func ending(_ facts: [FailureReport.Fact], _ score: [String]) -> [String] {
        let kind: Substring = report.outcome.drop { $0 != ":" }
        let seed: String = LabEnvironment.name(ofSeed: report.seed)
        return ["\(ReportText.problemHeading) \(TestName(report.test).method), with seed \(seed)\(kind)"]
            + facts.flatMap { $0.lines(width: width) } + (score.isEmpty ? [] : ["", scoreHeading] + score) + next
    }

    private func rows(of lines: [String]) -> Int { lines.reduce(0) { $0 + max(1, ($1.count + width - 1) / width) } }

    /// Shortens the longest paragraphs until all fit, at first without touching the rows that they reserve.
    private func fitting(_ facts: [FailureReport.Fact], into room: Int) -> [FailureReport.Fact] {
        var heights: [Int] = facts.map { min(rows(of: $0.lines(width: width)), Self.height) }
        for least in [facts.map(\.reservedRows), facts.map { _ in 1 }] {
            while heights.reduce(0, +) > room {
                let spare: [Int] = heights.indices.reversed().filter { heights[$0] > least[$0] }
                guard let index = spare.max(by: { heights[$0] < heights[$1] }) else { break }
                heights[index] -= 1
            }
        }
        return zip(facts, heights).map(shortened)
    }

    private func shortened(_ fact: FailureReport.Fact, to height: Int) -> FailureReport.Fact {
        var words: [Substring] = fact.text.prefix(height * width).split(whereSeparator: \.isWhitespace)
        var short: FailureReport.Fact = fact
        while rows(of: short.lines(width: width)) > height, words.popLast() != nil {
            short = FailureReport.Fact(fact.label, words.joined(separator: " ") + " ... (more above)")
        }
        return short
    }
}
