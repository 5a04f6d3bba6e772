import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// After any change to the course file, a merge gives the grades of a new grading, or says that one is needed.
final class MergeAgreementTests: FolderTestCase {
    private enum Effect { case none, applied, needsGrading }

    /// A line for the top of the course file, or a section for its end. It replaces a setting of the same name.
    private let edits: [(text: String, effect: Effect)] = [
        ("format = 1", .none), ("name = Systems", .none), ("release-also = notes", .none),
        ("forms = swift, python", .needsGrading),
        ("labs = Lab2", .needsGrading), ("profile = strict", .needsGrading),
        ("profile = standard 6", .none), ("seeds = 3", .needsGrading), ("safety-cap = 20", .applied),
        ("time-zone = Asia/Tokyo", .applied), ("late-hours = 72", .applied), ("late-penalty = 1 point", .applied),
        ("late-limit = 1 hour", .applied), ("grace = 2 days", .applied), ("deadline = 2027-03-01", .applied),
        ("[points]\ntestPublic = 5", .applied), ("[points]\ntestPublic = off", .applied),
        ("[points]\nLab2A = 100", .applied), ("[points]\ntestExtra = 4", .needsGrading),
        ("[hidden points]\ntestSecret = off", .applied), ("[hidden points]\ntestSecret = 3", .applied),
        ("[hidden points]\n2a / TESTSECRET() = off", .applied), ("[hidden points]\nLab2B/testSecret = off", .none),
        ("[hidden points]\nmy-exam = 50", .applied), ("[hidden points]\nmy-exam/testOther = off", .applied),
        ("[puzzles]\n1 = 5", .none),
    ]

    override func setUpWithError() throws {
        func suite(_ name: String, _ tests: String...) -> String {
            "class \(name): LabTestCase {\n" + tests.map { "    func \($0)() {}\n" }.joined() + "}\n"
        }
        try put("kit/Tests/Lab2Raft/2A/T.swift", suite("T", "testPublic", "testMore", "testExtra"))
        try put("kit/Tests/Lab2Raft/2B/T.swift", suite("T", "testLog"))
        try put("my-exam/E.swift", suite("Lab2AExam", "testSecret") + suite("General", "testOther"))
    }

    private func options(_ edit: String, seesHiddenTests: Bool) throws -> ClassOptions {
        var top = ["format = 2", "labs = Lab2A", "profile = standard 5", "seeds = 1", "time-zone = UTC"]
        top.append("late-penalty = 10% per day")
        var end = ["[Lab2]", "deadline = 2027-02-08 12:00"]
        func isReplaced(_ line: String) -> Bool { line.prefix { $0 != "=" } == edit.prefix { $0 != "=" } }
        top.removeAll(where: isReplaced)
        end.removeAll(where: isReplaced)
        if edit.hasPrefix("[") || edit.hasPrefix("deadline") { end.append(edit) } else { top.append(edit) }
        try put("kit/course.ini", (top + end).joined(separator: "\n"))
        let hidden = seesHiddenTests ? ["\(folder)/my-exam"] : []
        return ClassOptions(
            course: try Course(ofKit: "\(folder)/kit", override: nil, hidden: hidden),
            names: ["Lab2", "Lab2A", "Lab2B"])
    }

    /// Grades a late submission that violates safety in a hidden test, as `labs grade Lab2 --hidden my-exam` would.
    /// - Returns: the sheet as it is before any bookkeeping.
    @discardableResult
    private func grade(_ edit: String, to out: String) throws -> ScoreSheet {
        var options = try options(edit, seesHiddenTests: true)
        options.testOptions = [:]
        let course = options.course
        let names = [
            "Lab2ATests.T/testPublic", "Lab2ATests.T/testMore", "Lab2BTests.T/testLog", "my_exam.Lab2AExam/testSecret",
            "my_exam.General/testOther",
        ]
        let all = names.map { Exam.Test(name: $0, points: 10, isHidden: $0.hasPrefix("my")) }
        let usual = Exam(tests: all.filter { course.includes(part: $0.part) })
        let exam = usual.following(course, others: [Exam.Test(name: "Lab2ATests.T/testExtra", points: 1)])
        var blank = ScoreSheet(
            "al", exam: exam, seeds: course.seeds ?? 10, notes: [], profile: course.effectiveProfile,
            safetyCap: course.safetyCap ?? Profile.defaultSafetyCap)
        blank.scales = course.partPoints
        var sheet = blank
        sheet.isComplete = true
        let unsafe = Ledger.Failure(kind: "twoLeaders", message: "Two.", question: nil, section: nil, severity: .safety)
        for test in exam.tests {
            let fails = test.name.hasSuffix("Secret")
            sheet.enter([test.name: TestResult(passes: fails ? 0 : 1, seeds: 1, fails ? unsafe : nil)])
        }
        let grades = try GradesFolder("\(folder)/\(out)")
        let assignment = Assignment(of: exam.tests, named: ["Lab2"])
        let author = Author(students: [[.id("al")]], system: .gradescope, time: "2027-02-09 10:00 UTC")
        let basis = GradeRecord.Basis(
            submission: "1", tests: "1", graders: .init(folders: [], in: ""), kit: "1", seeds: "1", limits: "1",
            rules: "1")
        _ = try grades.update(blank, by: author, of: assignment, on: basis, usual: usual, format: .text) { _ in sheet }
        try grades.adopt(options, for: [assignment])
        let output = try ClassGrades(grades, about: [assignment], options: options).publish()
        XCTAssertFalse(output.contains { $0.hasPrefix("stale:") }, "\(edit): \(output)")
        return sheet
    }

    /// Confirms each grade that falls or rises.
    private func merge(_ edit: String, in out: String, confirming codes: [String] = []) throws -> [String] {
        let grades = try GradesFolder("\(folder)/\(out)")
        var options = try options(edit, seesHiddenTests: false)
        options.confirmed = codes
        try grades.adopt(options, for: grades.assignments)
        let output = try ClassGrades(grades, about: grades.assignments, options: options).publish()
        let asked = output.filter { $0.contains(/^(fell|rose):/) }.map { String($0.suffix(8)) }
        return try output + (asked.isEmpty || !codes.isEmpty ? [] : merge(edit, in: out, confirming: asked))
    }

    private func report(in out: String) throws -> String {
        try String(contentsOfFile: "\(folder)/\(out)/reports/al.txt", encoding: .utf8)
    }

    func testEverySettingHasAnEdit() {
        XCTAssertEqual(CourseReader.settings.filter { key in !edits.contains { $0.text.hasPrefix("\(key) =") } }, [])
    }

    func testAMergeAgreesWithANewGradingOrAsksForOne() throws {
        try grade("", to: "base")
        for (number, (edit, effect)) in edits.enumerated() {
            let sheet = try grade(edit, to: "new\(number)")
            let new = try report(in: "new\(number)")
            XCTAssert(new.contains("\(sheet.points) of \(sheet.maximum) points"), "\(edit): \(new)")
            // The forms decide how a submission is read, which this test leaves out.
            XCTAssertEqual(new == (try report(in: "base")), effect == .none || edit.hasPrefix("forms"), edit)

            try grade("", to: "merged\(number)")
            let output = try merge(edit, in: "merged\(number)")
            XCTAssertEqual(output.contains { $0.hasPrefix("stale:") }, effect == .needsGrading, "\(edit): \(output)")
            if effect != .needsGrading { XCTAssertEqual(try report(in: "merged\(number)"), new, edit) }
            XCTAssertEqual(output.contains { $0.hasPrefix("changed:") }, effect == .applied, "\(edit): \(output)")

            let undone = try merge("", in: "new\(number)")
            guard !undone.contains(where: { $0.hasPrefix("stale:") || $0.hasPrefix("note: no course") }) else {
                continue
            }
            XCTAssertEqual(try report(in: "new\(number)"), try report(in: "base"), "undoing \(edit)")
        }
    }

    func testAMisspeltHiddenTestIsReported() throws {
        try grade("", to: "Grades")
        let output = try merge("[hidden points]\ntestSecert = off", in: "Grades")
        XCTAssert(output.contains { $0.hasPrefix("unused:") && $0.contains("Did you mean 'testSecret'?") }, "\(output)")
        XCTAssertFalse(
            try merge("[hidden points]\ntestSecret = off", in: "Grades").contains { $0.hasPrefix("unused:") })
    }
}
