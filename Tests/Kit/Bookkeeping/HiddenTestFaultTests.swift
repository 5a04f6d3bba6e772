import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

final class HiddenTestFaultTests: XCTestCase {
    private let test: Exam.Test = Exam.Test(name: "Exam.Lab2AExam/testSecret", points: 5, isHidden: true)

    private func results(failingWith kind: String) -> [String: TestResult] {
        let failure: Ledger.Failure = Ledger.Failure(kind: kind, message: "1 < 2.", question: nil, section: nil)
        return [test.name: TestResult(passes: 0, seeds: 1, failure, seed: 42)]
    }

    private func sheet(failingWith kind: String) -> ScoreSheet {
        var sheet: ScoreSheet = ScoreSheet("ann", exam: Exam(tests: [test]), seeds: 1, notes: [])
        sheet.enter(results(failingWith: kind))
        sheet.isComplete = true
        sheet.referenceCheck = ReferenceCheck()
        sheet.referenceCheck?.tests = [test.name]
        return sheet
    }

    private func headlines(_ sheets: ScoreSheet...) -> [String] { HiddenTestFault.all(in: sheets).map(\.headline) }

    func testHiddenTestThatFailsReferenceIsFlaggedUntilDisabled() {
        var sheet: ScoreSheet = sheet(failingWith: "noLeader")
        XCTAssertEqual(headlines(sheet), [])
        sheet.referenceCheck?.failures = results(failingWith: "noLeader")
        let summary: ClassSummary = ClassSummary(title: "Lab2A", records: [GradeRecord(sheet: sheet)])
        let page: String = ClassPage.html(title: "Class", assignments: [summary])
        XCTAssert(page.contains("testSecret fails the reference with seed 0x2a</b>: 1 &lt; 2."))
        XCTAssert(page.contains("<code>Lab2A/testSecret = off</code>"))
        XCTAssert(page.contains(">faulty<"))
        XCTAssertNil(sheet.forStudents.referenceCheck)
        sheet.rescore { _ in nil }
        XCTAssertEqual(headlines(sheet), [])
    }

    func testATestErrorIsReportedEvenIfTheReferencePasses() {
        XCTAssertEqual(
            headlines(sheet(failingWith: "noLeader"), sheet(failingWith: "testError")),
            ["testSecret is broken for 1 submission"])
    }

    func testWithoutAReferenceSomeSubmissionMustPass() {
        var sheet: ScoreSheet = sheet(failingWith: "noLeader")
        sheet.referenceCheck = ReferenceCheck(obstacle: "this kit has none.")
        XCTAssertEqual(headlines(sheet), ["testSecret fails every submission, and was not tried on the reference"])
        var passing: ScoreSheet = sheet
        passing.enter([test.name: TestResult(passes: 1, seeds: 1, nil)])
        XCTAssertEqual(headlines(sheet, passing), [])
    }
}
