import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

final class ClassPageTests: ClassTestCase {
    private let tests = ["testEasy", "testHard", "testOdd"].map { Exam.Test(name: "Lab2ATests.T/\($0)", points: 10) }

    /// - Parameter failures: the requirement that each test found violated, or nil if it passed.
    private func sheet(_ name: String, _ failures: [String?], text: String = "Text.") -> ScoreSheet {
        var sheet = ScoreSheet(name, exam: Exam(tests: tests), seeds: 1, notes: [])
        let verdicts = failures.map { requirement in
            let failure = requirement.map {
                Ledger.Failure(
                    kind: text, message: text, question: text, section: text, severity: .liveness, requirement: $0,
                    requirementText: text)
            }
            return TestResult(passes: failure == nil ? 1 : 0, seeds: 1, failure)
        }
        sheet.enter(Dictionary(uniqueKeysWithValues: zip(tests.map(\.name), verdicts)))
        sheet.isComplete = true
        return sheet
    }

    /// - Parameter old: the fingerprints of records that an earlier version wrote.
    private func summary(_ sheets: [ScoreSheet], sources: [String: String] = [:], old: [String: String] = [:])
        -> ClassSummary
    {
        let records = sheets.map { sheet in
            basis.submission = sources[sheet.name] ?? sheet.name
            return GradeRecord(sheet: sheet, basis: old[sheet.name] == nil ? basis : nil, fingerprint: old[sheet.name])
        }
        return ClassSummary(title: "Lab2A", records: records)
    }

    private func page(_ summary: ClassSummary) -> String { ClassPage.html(title: "Class", assignments: [summary]) }

    func testOnlyTheAttemptInTheGradebookCounts() throws {
        func page() throws -> String { ClassPage.html(title: "", of: try current()) }
        let names = (1...3).map { "Lab2A_jo_attempt_2027-03-0\($0)-10-00-00_a.zip" }
        try useRoster("Username\njo\n")
        try grade([names[0]: "30", names[1]: "30"])
        try grade([names[0]: "30", names[1]: "30", names[2]: "22"])
        assertSaid("30 of 30 -> 22 of 30 (there is a new attempt)")
        XCTAssertEqual(
            try lines("Grades/scores.csv").map { $0.contains("a later attempt") }, [false, true, true, false])
        XCTAssert(try page().contains("<b>73%</b>median") && !page().contains("are identical"))
        try put("Grades/matching.csv", "submission,student\n\(names[2]),nobody")
        XCTAssert(try page().contains("<b>100%</b>mean"))
        try grade(["jo/a": "30", "jo.zip": "30"])
        XCTAssert(try page().contains("<b>1</b>with full") && !page().contains("are identical"))
    }

    func testHarmIsListedBesideItsPrecursor() {
        var harmed = sheet("ann", [nil, nil, nil])
        var failure = Ledger.Failure(kind: "votedTwice", message: "", question: nil, section: nil, requirement: "2A.2")
        failure.harm = "twoLeaders"
        harmed.enter(
            Dictionary(uniqueKeysWithValues: tests.map { ($0.name, TestResult(passes: 0, seeds: 1, failure)) }))
        let page = page(summary([harmed, sheet("bob", ["2A.2", nil, nil])]))
        XCTAssert(page.contains(">Led to twoLeaders (1): <a href=\"#a0-s0\">ann</a> </p>"))
        XCTAssert(page.contains("2A.2 (led to twoLeaders)"))
    }

    func testThePolicyAllowsTheSearchScript() throws {
        try require("sha256sum")
        let page = page(summary([sheet("ann", [nil, nil, nil])]))
        try put("script", String(try XCTUnwrap(page.firstMatch(of: /(?s)<script>(.*)<\/script>/)).1))
        let allowed = try XCTUnwrap(page.firstMatch(of: /script-src 'sha256-([^']*)'"/)).1
        let digest = try XCTUnwrap(Data(base64Encoded: String(allowed))).map { String(format: "%02x", $0) }.joined()
        try shell("sha256sum script | tee /dev/stderr | grep -q '^\(digest) '")
    }

    func testStatisticsCountEachGradedSubmissionOnce() {
        var refused = sheet("eve", [])
        var interrupted = sheet("fay", ["2A.9"])
        refused.obstacle = .refused(["No."])
        interrupted.isComplete = false
        let summary = summary([
            sheet("ann", [nil, nil, nil]), sheet("bob", ["2A.1", "2A.1", "2A.1"]), sheet("cy", [nil, "2A.2", nil]),
            sheet("dee", [nil, "2A.2", "2A.3"]), refused, interrupted,
        ])
        XCTAssertEqual(summary.histogram, [1, 0, 0, 1, 0, 0, 1, 0, 0, 0, 1])
        XCTAssertEqual(summary.median ?? 0, 50, accuracy: 0.001)
        XCTAssertEqual(summary.findings.map { "\($0.title) \($0.failed)" }, ["2A.2 [2, 3]", "2A.1 [1]", "2A.3 [3]"])
        XCTAssertEqual(summary.tests.map { "\($0.passed)/\($0.ran)" }, ["1/4", "2/4", "3/4"])
        XCTAssertEqual(summary.tests[0].commonestFailure?.key, "2A.2")
        XCTAssert(page(summary).contains("1 incomplete, 1 refused"))
    }

    func testATestIsFlaggedWhenNineInTenFailIt() {
        func isFlagged(_ failing: Int, of count: Int) -> Bool {
            let sheets = (0..<count).map { sheet("s\($0)", [nil, $0 < failing ? "2A.1" : nil, nil]) }
            return page(summary(sheets)).contains("Nearly everyone fails testHard")
        }
        XCTAssertEqual([(9, 10), (8, 10), (5, 5), (4, 4)].map(isFlagged), [true, false, true, false])
    }

    func testIdenticalSubmissionsRequireEqualSourceDigests() {
        var sheets = ["a", "b", "c", "d", "e"].map { sheet($0, [nil, nil, nil]) }
        let mixed = summary(sheets, sources: ["a": "1", "c": "1"], old: ["d": "1", "e": "2"])
        XCTAssertEqual(mixed.identical, [[0, 2]])
        XCTAssert(page(mixed).contains("Not compared: 2 records") && page(mixed).contains("not all graded alike"))
        // Two archives that were refused for the same reason have the same fingerprint.
        for index in [3, 4] { sheets[index].obstacle = .refused(["No."]) }
        let old = summary(sheets, old: ["a": "1", "b": "1", "c": "2", "d": "3", "e": "3"])
        XCTAssertEqual(old.identical, [[0, 1]])
        XCTAssertFalse(old.isMixed)
    }

    func testClassPageShowsCurrentSubmissionsOfEachAssignment() throws {
        try useRoster(canvas())
        try grade(["doejo_12_1_a.swift": "22", "roeal_13_2_a.swift": "22", "gone_99_3_a.swift": "0"])
        try grade(["doejo_12_1_a.swift": "22", "roeal_13_2_a.swift": "22"])
        part = "Lab2B"
        try grade(["doejo_12_4_a.swift": "30"])
        try put("Grades/records/torn.json", "{")
        let html = ClassPage.html(title: "Class", of: try current())
        let texts = [
            "<h2>Lab2A", "2 of 2 submissions graded", "2 with 22 of 30 points", "<h2>Lab2B", "1 of 1 submission graded",
            ">Roe, Al (13)<", "In Exam.Lab2AExam/testSecret.", "torn.json is damaged",
        ]
        XCTAssertEqual(texts.filter { !html.contains($0) }, [])
        XCTAssertFalse(html.contains("gone_99") || html.contains("graded alike"))
    }

    func testClassPageRendersLegacyFolder() throws {
        let stored = URL(fileURLWithPath: "../../Project/Compatibility/Grades", relativeTo: URL(filePath: #filePath))
        let html = ClassPage.html(title: "Class", of: try current(in: stored.standardizedFileURL.path))
        let texts = ["1 of 2 submissions graded", "profile strict 1", "<b>noLeader</b>", "carol: 0 of "]
        XCTAssertEqual(texts.filter { !html.contains($0) }, [])
    }

    func testStudentTextIsHTMLEscaped() {
        let text = "</pre><x-tag a=\"b\">&amp;<\u{338}x-tag \u{202e}"
        var broken = sheet(text + "2", [])
        broken.obstacle = .doesNotBuild(text, errors: [text, text])
        broken.intakeNotes = [text]
        let summary = summary([sheet(text, [text, nil, nil], text: text), broken])
        let html = ClassPage.html(title: text, assignments: [summary], warnings: [text])
        for raw in ["<x-tag", "<\u{338}", "a=\"b", "\u{202e}"] {
            XCTAssertNil(Data(html.utf8).range(of: Data(raw.utf8)), raw)
        }
        XCTAssert(html.contains("&lt;/pre&gt;&lt;x-tag a=&quot;b&quot;&gt;&amp;amp;"))
    }

    func testBackticksBecomeCode() {
        let html = page(summary([sheet("al", ["2A.1", nil, nil], text: "Call `a<b`.")]))
        XCTAssert(html.contains("Call <code>a&lt;b</code>."))
    }

    func testUngradedClassShowsNoStatistics() {
        var refused = sheet("eve", [])
        refused.obstacle = .refused(["No."])
        let html = page(summary([refused]))
        XCTAssert(html.contains("0 of 1 submission graded") && !html.contains("median"))
    }

    func testJPlagExportSeparatesSubmissionsAndSkeleton() throws {
        wanted = ["Lab2Raft", "Lab3KVRaft"]
        for path in ["Labs/Lab3KVRaft/Clerk", "ann/x/Labs/Lab3KVRaft/Clerk", "ann/x/Labs/Lab2Raft/Raft", "bob/Raft"] {
            try put(path + ".swift", "// \(path)\n")
        }
        func start() throws -> JPlagExport {
            try JPlagExport("\(folder)/out", labs: ["Lab3KVRaft"], skeleton: "\(folder)/Labs")
        }
        let export = try start()
        XCTAssertEqual(try ["ann", "bob"].map { try export.add(read($0), named: $0) }, [true, false])
        let files = try FileManager.default.subpathsOfDirectory(atPath: "\(folder)/out").filter { $0.contains(".") }
        XCTAssertEqual(files.sorted(), ["skeleton/Lab3KVRaft/Clerk.swift", "submissions/ann/Lab3KVRaft/Clerk.swift"])
        try shell("cmp ann/x/Labs/Lab3KVRaft/Clerk.swift out/submissions/ann/Lab3KVRaft/Clerk.swift")
        XCTAssertThrowsError(try start())
    }
}
