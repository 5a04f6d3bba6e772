import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore

/// What the last screen says at an early step of Lab 2's page.
final class LastScreenTests: XCTestCase {
    private let testOfStep2 = "Lab2ATests.ElectionTests/testReElection"

    private func warning(_ requirement: String) -> Finding {
        Finding(
            LabFailure(.tooSoon, message: "oops"),
            Citation(kind: "tooSoon", severity: .convention, requirement: requirement, sentence: nil))
    }

    func testALaterStepIsBlamedOnlyIfItHasWrongCode() throws {
        func postponed(chosen: Int?, isOmission: Bool) throws -> [Int] {
            let step = try XCTUnwrap(CurrentStep(of: testOfStep2, chosen: chosen))
            return [1, 2, 3, 9].filter {
                step.postpones(
                    Departure(
                        time: 0, machine: "S0", fact: "", rule: "", details: [], isInvolved: true,
                        lesson: Lesson(lab: "Lab2", step: $0), isOmission: isOmission))
            }
        }
        XCTAssertEqual(try postponed(chosen: 2, isOmission: false), [3, 9])
        XCTAssertEqual(try postponed(chosen: 6, isOmission: true), [9])
        XCTAssertEqual(try postponed(chosen: nil, isOmission: true), [3, 9])
        XCTAssertEqual(try postponed(chosen: nil, isOmission: false), [])
        // Step 1 does not run this test, so the variable is left over.
        XCTAssertEqual(try postponed(chosen: 1, isOmission: false), [])
    }

    func testAStallShowsTheWarningOfItsStepAndNoneOfALaterStep() {
        var run = sampleResult(failure: LabFailure(.noLeader, message: "no leader"))
        run.verdict.warnings = ["2A.20", "2A.21", "2A.9", "2A.10", "2A.8", "2A.12"].map(warning)
        let report = FailureReport(of: run, test: testOfStep2)
        XCTAssertEqual(report.mainFacts.map(\.kind), [.problem, .warning])
        XCTAssertEqual(report.mainFacts.last?.text.contains("2A.12"), true)
        XCTAssertFalse(report.facts.contains { $0.text.contains("2A.2") })
        XCTAssert(report.evidence.joined().contains("2A.20"))
    }

    func testACrowdedScreenKeepsEveryQuestion() {
        let filler = String(repeating: "A long statement. ", count: 40)
        let questions = (1...12).map { "Is this question number \($0)?" }.joined(separator: " ")
        for asking: FailureReport.Fact in [.init(.check, questions), .init(.hint, filler + questions)] {
            var report = FailureReport(test: testOfStep2, seed: 1, width: 80)
            report.facts = [.init(.problem, filler), .init(.stuck, filler), .init(.exchange, filler), asking]
            let screen = LastScreen(report: report, scoreHeading: "", score: [("0", true)], next: ["Next"], width: 80)
            let rows = screen.summary.lines.suffix(LastScreen.height).joined(separator: " ")
            let words = rows.split(separator: " ").joined(separator: " ")
            XCTAssert(words.contains("What is wrong") && words.contains(questions), words)
        }
    }

    func testTheScoreNamesAnotherSolutionAndTheReferenceLeadsToOwnCode() throws {
        var entry = Gradebook.Entry(test: testOfStep2, points: 1)
        entry.add(sampleVerdict())
        func text(_ solution: String?) throws -> String {
            try XCTUnwrap(Summary(entries: [entry], seeds: 10, otherSolution: solution, page: LabPage.of).text)
        }
        XCTAssertFalse(try text(nil).contains(", of the "))
        XCTAssert(try text("Old").contains(", of the solution in Old\n"))
        let reference = try text("reference")
        XCTAssert(reference.contains(", of the reference\n") && reference.hasSuffix("--filter Lab2A"), reference)
        XCTAssertFalse(reference.contains("LAB_SOLUTION=") || reference.contains("step"), reference)
    }
}
