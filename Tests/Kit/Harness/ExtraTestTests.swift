import XCTest

@testable import Harness

final class ExtraTestTests: XCTestCase {
    private let extra: String = "Lab2BTests.T/testCommandRatesAsExtra"
    private let usual: String = "Lab2BTests.T/testExtra"

    func testOnlyStandardAndStrictHaveExtraTestsFromVersion6On() {
        let tests: [String] = [extra, usual, "Lab2BExam.T/testCommandRatesAsExtra"]
        for profile in Profile.all {
            let isIncluded = tests.map { Rubric.kit.points(of: TestName($0), declared: 0, in: profile) != nil }
            XCTAssertEqual(isIncluded, [profile.version >= 6 && profile.name != .mit, true, true], profile.label)
        }
    }

    func testAFailureKeepsThePointsUnlessItIsUnsafe() throws {
        for (kind, points) in [(LabFailure.Kind(harm: "lostWrite"), 85), (.testError, 100)] {
            var entries = [Gradebook.Entry(test: usual, points: 100), Gradebook.Entry(test: extra, points: 0)]
            entries[0].add(sampleVerdict(failure: nil))
            entries[1].add(sampleVerdict(failure: LabFailure(kind, message: "oops")))
            let text = try XCTUnwrap(Summary(entries: entries, seeds: 10, isHandedIn: true).text)
            XCTAssert(text.contains("\(points) of 100 points, 1 of 2 tests"), text)
            XCTAssertFalse(text.contains("Before you hand in"), text)
            XCTAssert(text.contains("An extra test failed"), text)
        }
    }

    func testAWiderFilterDoesNotNameIt() {
        func isNamed(_ selection: [String], _ filter: String) -> Bool {
            ExtraTests.isNamed(extra, by: selection, among: [], command: ["/bin/swift-test", "--filter", filter])
        }
        XCTAssertFalse(isNamed([], ""))
        XCTAssertFalse(isNamed(["Lab2BTests.T"], "T"))
        XCTAssertFalse(isNamed([usual, extra], "Lab2B"))
        XCTAssert(isNamed([extra], "AsExtra"))
        XCTAssert(isNamed(["Lab2ATests.T/testOne", extra], "Lab2A|AsExtra"))
        XCTAssert(isNamed([usual, extra], "Lab2B|testCommandRatesAsExtra"))
        XCTAssert(isNamed([usual, extra], "testExtra|Lab2B.*AsExtra"))
    }

    func testAListNamesItUnlessThatHoldsItsWholeClass() {
        let all: [String] = [usual, extra, "Lab2BTests.T/testOther"]
        XCTAssert(ExtraTests.isNamed(extra, by: [usual, extra], among: all, command: ["sh"]))
        XCTAssertFalse(ExtraTests.isNamed(extra, by: all, among: all, command: ["sh"]))
    }

    func testOnlyAFullScoreMentionsThoseThatHaveNotRun() {
        func mentions(_ tests: [String], failure: LabFailure? = nil, change: (inout Summary) -> Void) -> Bool? {
            var entries: [Gradebook.Entry] = tests.map { Gradebook.Entry(test: $0, points: 1) }
            for index in entries.indices { entries[index].add(sampleVerdict(failure: failure)) }
            var summary: Summary = Summary(entries: entries, seeds: 10)
            summary.extraTests = { [extra] _ in [TestName(extra)] }
            change(&summary)
            return summary.text?.contains(" --filter 'Lab2B.*AsExtra'\n")
        }
        XCTAssertEqual(mentions([usual]) { _ in }, true)
        XCTAssertEqual(mentions([usual, extra]) { _ in }, false)
        XCTAssertEqual(mentions([usual], failure: LabFailure(.testError, message: "oops")) { _ in }, false)
        XCTAssertEqual(mentions([usual]) { $0.isPicked = true }, false)
        XCTAssertEqual(mentions([usual]) { $0.course.testsOff = ["Lab2B/testCommandRatesAsExtra"] }, false)
    }
}
