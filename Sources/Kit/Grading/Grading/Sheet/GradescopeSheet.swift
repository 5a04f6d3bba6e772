import Foundation

/// `results.json` of Gradescope's autograder. Students see public tests at once, and hidden tests when grades are
/// published. The score overrides the sum of the tests, because the safety cap may lower it.
enum GradescopeSheet {
    private struct Results: Encodable {
        struct Test: Encodable {
            let name: String
            let score: Int
            let max_score: Int
            let status: String
            let output: String
            let output_format = "text"
            let tags: [String]
            let visibility: String
        }

        let score: Int
        let output: String
        let output_format = "text"
        let visibility = "visible"
        let stdout_visibility = "hidden"
        let tests: [Test]
    }

    static func render(_ sheet: ScoreSheet) throws -> Data {
        var tests = sheet.lines.map { line in
            Results.Test(
                name: line.test.name, score: line.points, max_score: line.test.points,
                status: line.outcome == .earned ? "passed" : "failed", output: sheet.reason(for: line) ?? "",
                tags: [line.test.part] + [line.verdict?.failure?.severity?.rawValue].compactMap(\.self),
                visibility: line.test.isHidden ? "after_published" : "visible")
        }
        var summary: String = sheet.summary
        if sheet.adjustedResult != nil { summary += "\nGradescope shows the earned score, without these adjustments." }
        if sheet.lines.contains(where: \.test.isHidden), sheet.obstacle == nil {
            // Students see the summary at once, so whatever depends on hidden tests gets an entry of its own.
            tests.append(
                Results.Test(
                    name: "Score with the hidden tests", score: 0, max_score: 0,
                    status: sheet.hasAllPoints ? "passed" : "failed", output: summary, tags: [],
                    visibility: "after_published"))
            var visible: ScoreSheet = sheet
            visible.lines.removeAll(where: \.test.isHidden)
            visible.outcomes = nil
            summary = visible.summary + "\nThis summary counts only the public tests."
        }
        return try JSONSheet.encode(Results(score: sheet.points, output: summary, tests: tests))
    }
}
