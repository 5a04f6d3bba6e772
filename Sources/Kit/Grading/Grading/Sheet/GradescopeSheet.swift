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
        let tests = sheet.lines.map { line in
            Results.Test(
                name: line.test.name, score: line.points, max_score: line.test.points,
                status: line.isPassed ? "passed" : "failed", output: sheet.reason(for: line) ?? "",
                tags: [line.test.part] + [line.verdict?.failure?.severity?.rawValue].compactMap(\.self),
                visibility: line.test.isHidden ? "after_published" : "visible")
        }
        // Students see the summary at once, so it must not count hidden tests.
        var visible = sheet
        visible.lines.removeAll(where: \.test.isHidden)
        return try JSONSheet.encode(Results(score: sheet.points, output: visible.summary, tests: tests))
    }
}
