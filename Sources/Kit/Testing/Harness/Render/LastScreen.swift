import KitSupport
import RunRecord

/// Lays out the end of a failed `swift test`, so that its last rows say what is wrong and what to do. Whatever does not
/// fit there is printed further up.
struct LastScreen {
    let report: FailureReport
    /// The score's heading, and its lines in their usual order.
    let scoreHeading: String
    var score: [(line: String, isEssential: Bool)]
    /// What to do next.
    let next: [String]
    var width: Int = min(LineWidth.ofText, 100)
    /// Nil unless this is the terminal's form.
    var style: TerminalStyle?
    /// Stands for the words that do not fit.
    var omission: Substring = "... (more above)"

    /// In 24 rows, this leaves one for the cursor, and one for the last line of `labs watch` or of make.
    static let height: Int = 22
    /// The rows that a fact keeps on a crowded screen, as long as other facts can be shortened.
    private static let reservedRows: [FailureReport.Fact.Kind: Int] = [
        .departure: .max, .exchange: .max, .hint: 3, .warning: 4, .problem: 2,
    ]

    private var height: Int { max(Self.height, (style?.rows ?? 0) - 2) }

    /// Whether the main facts and the whole score fit.
    var isRoomy: Bool { rows(of: ending(report.mainFacts, score.map(\.line))) <= height }

    var summary: TestSummary {
        let facts: [FailureReport.Fact] = report.mainFacts
        let isRoomy: Bool = isRoomy
        let kept: [String] = score.filter { isRoomy || $0.isEssential }.map(\.line)
        let moved: [String] = score.filter { !isRoomy && !$0.isEssential }.map(\.line)
        let shown: [FailureReport.Fact] = fitting(facts, into: height - rows(of: ending([], kept)))
        var details: FailureReport = report
        details.facts.removeAll(where: shown.contains)
        let rest: [String] = moved.isEmpty ? [] : ["Details of the score"] + moved
        guard let style else {
            return TestSummary(
                lines: rest + (report.isPrinted ? [] : [""] + details.lines) + [""] + ending(shown, kept),
                report: report, advice: problem(shown) + [""] + next)
        }
        let above: [String] = details.lines(in: style)
        return TestSummary(
            lines: above + (rest.isEmpty ? [] : [""] + rest) + [""] + ending(shown, kept, in: style), report: report,
            advice: problem(shown, in: style) + [""] + next, details: above)
    }

    /// - Parameter colours: nil for lines that are to be measured.
    private func problem(_ facts: [FailureReport.Fact], in colours: TerminalStyle? = nil) -> [String] {
        let seed: String = LabEnvironment.name(ofSeed: report.seed)
        let title: String = "What is wrong in \(TestName(report.test).method), with seed \(seed): \(report.title)"
        return (style?.folded(title) ?? [title]).map { colours?.paint($0, .heading) ?? $0 }
            + facts.flatMap { colours?.lines(of: $0, width: width) ?? $0.lines(width: width) }
    }

    private func ending(_ facts: [FailureReport.Fact], _ score: [String], in colours: TerminalStyle? = nil) -> [String]
    {
        let heading: [String] = (style?.folded(scoreHeading) ?? [scoreHeading]).map {
            colours?.paint($0, .heading) ?? $0
        }
        return problem(facts, in: colours) + (score.isEmpty ? [] : [""] + heading + score) + next
    }

    private func rows(of lines: [String]) -> Int { lines.reduce(0) { $0 + max(1, ($1.columns + width - 1) / width) } }

    /// Shortens the longest paragraphs until all fit, at first without touching the rows that they reserve. No question
    /// is shortened, because any of them may name the mistake.
    private func fitting(_ facts: [FailureReport.Fact], into room: Int) -> [FailureReport.Fact] {
        var heights: [Int] = facts.map { min(rows(of: $0.lines(width: width)), height) }
        let fewest: [Int] = facts.map { rows(of: shortened($0, to: 1).lines(width: width)) }
        for least in [zip(facts, fewest).map { max(Self.reservedRows[$0.kind] ?? 1, $1) }, fewest] {
            while heights.reduce(0, +) > room {
                let spare: [Int] = heights.indices.reversed().filter { heights[$0] > least[$0] }
                guard let index = spare.max(by: { heights[$0] < heights[$1] }) else { break }
                heights[index] -= 1
            }
        }
        return zip(facts, heights).map(shortened)
    }

    private func shortened(_ fact: FailureReport.Fact, to height: Int) -> FailureReport.Fact {
        var (words, questions): ([Substring], [Substring]) = fact.parts
        // Questions that would fill the screen are all left above it. They may be a long value with a question mark.
        if questions.joined(separator: " ").count > width * self.height / 2 { questions = [] }
        words = words.joined(separator: " ").prefix(height * width).split(separator: " ")
        var short: FailureReport.Fact = fact
        if words.isEmpty, !questions.isEmpty { return fact }
        for count in (0..<max(1, words.count)).reversed() where rows(of: short.lines(width: width)) > height {
            let kept: [Substring] = words.prefix(count) + [omission] + questions
            short = FailureReport.Fact(fact.kind, kept.joined(separator: " "))
        }
        return short
    }
}
