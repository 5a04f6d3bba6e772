import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Takes a download through everything that `labs grade --class` does, except that a stand-in runs the tests.
class ClassTestCase: FolderTestCase {
    var options = ClassOptions(course: Course(), names: ["Lab2", "Lab2A", "Lab2B"])
    var basis = GradeRecord.Basis(submission: "", tests: "1", kit: "1", seeds: "1", limits: "1", rules: "1")
    var part = "Lab2A"
    /// What the two tests are worth. The second is hidden.
    var points = [22, 8]
    var (isForced, showsReplay, format) = (false, false, SheetFormat.text)
    /// The submissions whose tests ran in the last call of `grade`, and what it printed.
    private(set) var (ran, output) = ([String](), [String]())

    var grades: String { "\(folder)/Grades" }

    func useRoster(_ text: String) throws {
        try put("roster.csv", text)
        options.roster = try Roster("\(folder)/roster.csv")
    }

    func useCourse(_ text: String) throws {
        for part in ["2A", "2B"] { try put("kit/Tests/Lab2Raft/\(part)/Tests.swift") }
        try put("kit/course.ini", text)
        options.course = try Course(ofKit: "\(folder)/kit", override: nil)
    }

    /// Replaces the class folder.
    /// - Parameter files: what each holds: `30`, `22` or `0` for the points that it earns, or `refused`.
    func download(_ files: [String: String]) throws {
        try? FileManager.default.removeItem(atPath: "\(folder)/Class")
        for (name, text) in files { try put("Class/\(name)", text) }
    }

    func grade(_ files: [String: String]? = nil, to out: String? = nil) throws {
        if let files { try download(files) }
        let (list, records) = (try ClassList("\(folder)/Class"), try GradesFolder(out ?? grades))
        let assignment = Assignment(parts: [part])
        try records.retire(allBut: Set(list.entries.map(\.name)), of: assignment)
        ran = []
        for entry in list.entries {
            let top = entry.uploads.map { Disk.name($0.path) }[0]
            let file = FileManager.default.subpaths(atPath: top)?.first.map { "\(top)/\($0)" } ?? top
            basis.submission = try String(contentsOfFile: file, encoding: .utf8)
            var blank = ScoreSheet(entry.name, exam: exam, seeds: 1, notes: [])
            blank.showsReplay = showsReplay
            _ = try records.update(
                blank, by: entry.author, of: assignment, on: basis, format: format, isForced: isForced
            ) {
                ran.append(entry.name)
                return sheet(blank, earning: basis.submission)
            }
        }
        output = try records.publish([assignment], options: options)
    }

    func merge(_ folders: [String], to out: String) throws {
        let merged = try GradesFolder(out)
        for folder in folders { try merged.merge(GradesFolder(folder)) }
        output = try merged.publish(merged.assignments, options: options)
    }

    private var exam: Exam {
        Exam(
            tests: zip(["\(part)Tests.T/testPublic", "Exam.\(part)Exam/testSecret"], points).map {
                Exam.Test(name: $0, points: $1, isHidden: $0.hasPrefix("Exam"))
            })
    }

    private func sheet(_ blank: ScoreSheet, earning score: String) -> ScoreSheet {
        var sheet = blank
        sheet.isComplete = true
        guard let earned = Int(score) else {
            sheet.obstacle = .refused(["no"])
            return sheet
        }
        for (test, (needed, seed)) in zip(exam.tests, [(22, UInt64(0xa1)), (30, 0xb2)]) {
            let failure = Ledger.Failure(kind: "noLeader", message: "In \(test.name).", question: nil, section: nil)
            let verdict =
                earned >= needed
                ? TestResult(passes: 1, seeds: 1, nil) : TestResult(passes: 0, seeds: 1, failure, seed: seed)
            sheet.enter([test.name: verdict])
        }
        return sheet
    }

    // MARK: - Results

    func text(_ path: String) throws -> String { try String(contentsOfFile: "\(folder)/\(path)", encoding: .utf8) }

    func lines(_ path: String) throws -> [String] {
        try text(path).replacing("\u{feff}", with: "").components(separatedBy: "\r\n").dropLast()
    }

    /// Each student's result, by how the student's name begins.
    func results() throws -> [String: String] {
        let records = try GradesFolder(grades).records(of: Assignment(parts: [part]))
        let pairs = records.flatMap { $0.sheet.outcomes ?? [] }.map {
            (String($0.student.prefix(while: \.isLetter)), $0.resultText)
        }
        return Dictionary(pairs) { "\($0) and \($1)" }
    }

    func assertSaid(_ texts: String..., file: StaticString = #filePath, line: UInt = #line) {
        for text in texts {
            XCTAssert(output.contains { $0.contains(text) }, "'\(text)' is not in \(output)", file: file, line: line)
        }
    }

    func assertProblem(
        _ texts: String..., file: StaticString = #filePath, line: UInt = #line, in body: () throws -> Void
    ) {
        XCTAssertThrowsError(try body(), texts[0], file: file, line: line) { error in
            let sentence = (error as? ClassProblem)?.sentence ?? ""
            for text in texts {
                XCTAssert(sentence.contains(text), "'\(text)' is not in \(error)", file: file, line: line)
            }
        }
    }

    // MARK: - Rosters

    func canvas(_ cells: [String] = ["", "", ""]) -> String {
        """
        Student,ID,SIS User ID,SIS Login ID,Section,Lab 2A (77),Quiz (78),Current Score
        ,,,,,Manual Posting,,
            Points Possible,,,,,30.00,5.00,(read only)
        "Doe, Jo",12,s13,jdoe,A,\(cells[0]),4.00,80
        "Roe, Al",13,s14,aroe,A,\(cells[1]),3.00,60
        "Poe, Ed",14,s15,epoe,A,\(cells[2]),,
        """
    }

    func moodle(teams: [String] = ["", "", ""], times: [String] = ["-", "-", "-"]) -> String {
        "Identifier,Full name,Group,Grade,Maximum grade,Last modified (submission),Last modified (grade),"
            + "Feedback comments\n"
            + ["Jo Doe", "Al Roe", "Ed Poe"].enumerated().map {
                "Participant \($0 + 7),\($1),\(teams[$0]),,10.00,\"\(times[$0])\",-,- good; -2 for style\n"
            }.joined()
    }
}
