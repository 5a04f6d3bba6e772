import Foundation
import GradePolicy

/// `result.json` of Classroom 50. The keys that identify the submission come from the variables that its runner sets.
package enum ClassroomSheet {
    private struct Result: Encodable {
        struct Test: Encodable {
            let name: String
            let passed: Bool
            let score: Int
            let maximum: Int

            enum CodingKeys: String, CodingKey {
                case name = "test-name"
                case passed, score
                case maximum = "max-score"
            }
        }

        let schema = "classroom50/result/v1"
        let classroom, assignment, assignment_type, owner, submission, commit, release, review, datetime: String
        let score: Int
        let maximum: Int
        let tests: [Test]

        enum CodingKeys: String, CodingKey {
            case schema, classroom, assignment, assignment_type, owner, submission, commit, release, review, datetime
            case score, tests
            case maximum = "max-score"
        }
    }

    private static let variables: [String: [String]] = [
        "classroom": ["CLASSROOM"], "assignment": ["ASSIGNMENT"], "assignment_type": ["ASSIGNMENT_TYPE"],
        "owner": ["OWNER", "USERNAME"], "submission": ["SUBMISSION_TAG"], "commit": ["COMMIT_URL"],
        "release": ["RELEASE_URL"], "review": ["REVIEW_URL", "COMMIT_URL"],
    ]

    /// The file beside `result.json` whose text Classroom 50 shows to the student.
    package static let bodyName: String = "release-body.md"
    /// In bytes. GitHub refuses a release whose text exceeds 125,000 characters.
    private static let bodyLimit: Int = 100_000

    /// The text sheet as Markdown. It is indented as code, so that a submission's own text cannot add links or HTML.
    package static func body(of sheet: ScoreSheet) -> Data {
        var body: String = ""
        for line in TextSheet.render(sheet.forStudents).split(whereSeparator: \.isNewline) {
            if body.utf8.count > bodyLimit {
                return Data((body + "\nThe rest of the sheet is too long to show.\n").utf8)
            }
            body += "    \(line)\n"
        }
        return Data(body.utf8)
    }

    /// - Parameters:
    ///   - environment: the runner's variables. `CLASSROOM50_KEY` overrides the one for the key `KEY`.
    ///   - date: the time of grading.
    static func render(_ sheet: ScoreSheet, environment: [String: String], date: Date) throws -> Data {
        func value(_ key: String) -> String {
            let names = ["CLASSROOM50_\(key.uppercased())"] + variables[key, default: []]
            return (names.compactMap { environment[$0] }.first { !$0.isEmpty } ?? "").capped
        }
        // `result.json` has no free-text field, so the profile, the cap and all reasons are added as zero-point tests.
        let totals = sheet.totals
        let failures = Dictionary(grouping: sheet.lines.compactMap { $0.verdict?.failure }, by: \.citation)
        let losses: [String] = sheet.lines.filter(\.losesPoints).map {
            "\($0.test.name) loses \(counted($0.test.points - $0.points, "point")): \($0.outcome.cause ?? "")."
        }
        let problems = (sheet.obstacle?.sentences ?? losses) + totals.caps + failures.keys.sorted().map(\.line)
        let facts = ["Profile \(sheet.profileLabel)"] + totals.scalings + (totals.mit.map { [$0.sheetLine] } ?? [])
        var remarks = facts.map { ($0, true) }
        remarks += problems.map { ($0, false) }
        remarks += (sheet.warningLines + sheet.intakeLines).map { ($0, true) }
        let tests: [Result.Test] =
            sheet.lines.map { line in
                Result.Test(
                    name: line.test.name, passed: line.outcome == .earned, score: line.points, maximum: line.test.points
                )
            } + remarks.map { Result.Test(name: $0.capped, passed: $1, score: 0, maximum: 0) }
        return try JSONSheet.encode(
            Result(
                classroom: value("classroom"), assignment: value("assignment"),
                assignment_type: value("assignment_type"), owner: value("owner"), submission: value("submission"),
                commit: value("commit"), release: value("release"), review: value("review"),
                datetime: date.ISO8601Format(), score: sheet.points, maximum: sheet.maximum, tests: tests))
    }
}
