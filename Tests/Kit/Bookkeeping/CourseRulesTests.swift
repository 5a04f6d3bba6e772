import Foundation
import XCTest

@testable import Bookkeeping
@testable import Grading

final class CourseRulesTests: XCTestCase {
    func testATestThatAFormLeavesOutIsNotMissing() throws {
        let tests = ["a", "b"].map { Exam.Test(name: "Lab2ATests.A/\($0)", points: 1) }
        let stored = #"{"policy": {}, "scales": {}, "points": {"Lab2ATests.A/a": 1, "Lab2ATests.A/b": 1}}"#
        let rules = try JSONDecoder().decode(CourseRules.self, from: Data(stored.utf8))
        var sheet = ScoreSheet(
            "ann", exam: Exam(tests: [tests[0]]), seeds: 1, notes: [], hiddenTests: .rule, profile: .standard)
        XCTAssertEqual(rules.testsMissing(from: sheet), [tests[1].name])
        sheet.leftOut = [tests[1]]
        XCTAssertEqual(rules.testsMissing(from: sheet), [])
    }
}
