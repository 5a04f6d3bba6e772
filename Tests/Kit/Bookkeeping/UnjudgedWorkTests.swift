import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Work that the kit could not judge has an open grade, on the scale of the whole class.
final class UnjudgedWorkTests: ClassTestCase {
    private var cells: [String] { Array(((try? lines("Grades/gradebook.csv")) ?? []).dropFirst()) }

    private func gradeAl(as change: @escaping (inout ScoreSheet) -> Void) throws {
        try useRoster("Username\nal\nbo\n")
        changeResult = { sheet in
            var sheet = sheet
            if sheet.name == "al" { change(&sheet) }
            return sheet
        }
        try grade(["al/a": "30", "bo/a": "22"])
    }

    private func result(_ kind: String, _ message: String) -> TestResult {
        let failure = Ledger.Failure(kind: kind, message: message, question: nil, section: nil, severity: .liveness)
        return TestResult(passes: 0, seeds: 1, failure, notJudged: kind == Citation.notJudgedKind ? 1 : 0)
    }

    func testARunThatWasNotJudgedWaitsForAScore() throws {
        let doubt = result(Citation.notJudgedKind, "S0 is odd.")
        try gradeAl { $0.enter([$0.lines[1].test.name: doubt]) }
        XCTAssertEqual(cells, ["al,", "bo,22"])
        assertSaid("open: Lab2A of al: 1 test could not be judged.", "with points out of 30.")
        XCTAssert(try text("Grades/scores.csv").contains("al,,,30,yes,1 test could not be judged,standard,,not judged"))
        XCTAssert(try text("Grades/reports/al.txt").contains("Lab2A: 22 of 22 points"))
        try adjust("al,Lab2A,score,28,read by hand")
        try grade()
        XCTAssertEqual(ran, [])
        XCTAssertEqual(cells, ["al,28", "bo,22"])
        XCTAssert(try text("Grades/reports/al.txt").hasPrefix("al: 28 after adjustments, out of 30 points"))
    }

    func testSwitchingTheTestOffSettlesItButLeavesSomePoints() throws {
        try useCourse("format = 3\n")
        let doubt = result(Citation.notJudgedKind, "S0 is odd.")
        try gradeAl { $0.enter([$0.lines[1].test.name: doubt]) }
        options.course.testsOff = ["Lab2A/testSecret"]
        try merge([], to: grades)
        XCTAssertEqual(cells, ["al,22", "bo,22"])
        options.course.testsOff.insert("Lab2A/testPublic")
        try merge([], to: grades)
        assertSaid("leaves Lab2A no test with points", "is not ready")
    }

    func testUnreadableWorkIsTriedAgain() throws {
        try gradeAl { $0.obstacle = .notJudged(["go.mod asks for Go 1.99."]) }
        XCTAssertEqual(cells, ["al,", "bo,22"])
        assertSaid("open: Lab2A of al: the submission could not be judged.")
        changeResult = { $0 }
        try grade()
        XCTAssertEqual(ran, ["al"])
        XCTAssertEqual(cells, ["al,30", "bo,22"])
    }

    private let stored = URL(fileURLWithPath: #filePath + "/../../../Project/Compatibility/Go2.0").standardized

    /// Quorum 2.0 wrote this record for a correct Raft that keeps its log in a map.
    func testAStoredSheetOfZeroForUnreadGoIsOpen() throws {
        try shell("cp -R '\(stored.path)' Grades")
        try useRoster("Student,ID,Section,Lab2A\nPoints Possible,,,50\nDev Dogwood,104,A,\n")
        try merge([], to: grades)
        assertNeedsAttention("(104): an earlier kit took points for code that it could not judge")
    }

    /// The messages are what the Go bridge of Quorum 2.0 printed for changed copies of the project's designs.
    func testTheLossesOfVersion2AreToldFromTheSolutionsMistakes() throws {
        struct Messages: Decodable {
            let runs: [String: [Ledger.Failure]]
            let builds: [String: [String]]
        }
        func read<Value: Decodable>(_ path: String) throws -> Value {
            try JSONDecoder().decode(Value.self, from: Data(contentsOf: stored.appending(path: path)))
        }
        let (messages, record): (Messages, GradeRecord) = try (read("messages.json"), read("records/dogwood.json"))
        for culprit in ["kit", "solution"] {
            var sheets: [ScoreSheet] = try XCTUnwrap(messages.runs[culprit]).map { failure in
                var sheet = record.sheet
                sheet.obstacle = nil
                sheet.enter([sheet.lines[0].test.name: TestResult(passes: 0, seeds: 1, failure)])
                return sheet
            }
            sheets += try XCTUnwrap(messages.builds[culprit]).map { output in
                var sheet = record.sheet
                let errors = Recipe.errors(in: output)
                sheet.obstacle = .doesNotBuild("it does not build: \(errors[0])", errors: errors)
                return sheet
            }
            for (index, var sheet) in sheets.enumerated() {
                XCTAssertEqual(sheet.lossToEarlierKit != nil, culprit == "kit", "\(culprit) \(index)")
                sheet.kit = KitVersion(ofKit: folder)
                XCTAssertNil(sheet.lossToEarlierKit, "\(culprit) \(index)")
            }
        }
    }
}
