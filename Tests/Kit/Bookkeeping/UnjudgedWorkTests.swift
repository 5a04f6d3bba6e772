import GradePolicy
import KitSupport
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

    func testAnEarlierKitsLossIsRecognised() throws {
        var sheet = ScoreSheet("al", exam: Exam(tests: [Exam.Test(name: "T.C/test", points: 1)]), seeds: 1, notes: [])
        sheet.program = GoSolution(folder: ".", view: nil).environment
        sheet.enter(["T.C/test": result("misuse", "S0 returned (0, 1, true) from Start().")])
        XCTAssertNil(sheet.lossToEarlierKit)
        sheet.enter(["T.C/test": result("misuse", "S0 got a snapshot, but has no method Snapshot.")])
        XCTAssertNotNil(sheet.lossToEarlierKit)
        sheet.enter(["T.C/test": TestResult(passes: 1, seeds: 1, nil)])
        sheet.obstacle = .doesNotBuild("it does not build: the tests cannot find the log", errors: [])
        XCTAssertNotNil(sheet.lossToEarlierKit)
    }
}
