import RunRecord
import XCTest

final class FailureReportTests: XCTestCase {
    func testTheLastScreenAsksAllQuestionsButNoneBesideAFinding() {
        func question(beside facts: [FailureReport.Fact], own: String? = nil) -> String? {
            var report = FailureReport(test: "T.C/m", seed: 1, width: 80)
            report.facts = facts + [.init(.check, "A fact. One? Two? Three?")]
            report.hintQuestion = own
            XCTAssert(report.text.contains("Three?"))
            return report.mainFacts.first { $0.kind == .check }?.text
        }
        XCTAssertEqual(question(beside: [.init(.hint, "S0 crashed.")]), "A fact. One? Two? Three?")
        XCTAssertEqual(question(beside: [.init(.hint, "It ran twice.")], own: "Why?"), "Why?")
        XCTAssertNil(question(beside: [.init(.hint, "It ran twice. Why?")]))
        XCTAssertNil(question(beside: [.init(.departure, "S0 voted.")]))
    }
}
