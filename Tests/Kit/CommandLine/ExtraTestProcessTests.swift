import XCTest

/// When the real graders run an extra test.
final class ExtraTestProcessTests: ProcessTestCase {
    private let method: String = "testCommandRatesAsExtra"
    private let quick: [String: String] = ["LAB_SEEDS": "1", "LAB_RERUNS": "0"]

    func testItRunsWithItsPartAndItsStep() throws {
        let step = quick.merging(["LAB_STEP": "3"]) { $1 }
        let output = try expect([graders, selection("MIT3BTests")], 0, "11 of 11 tests", environment: step)
        XCTAssertFalse(output.contains("'MIT3B.*AsExtra'"), output)
        try expect([labs, "soak", "MIT3B", "--seeds", "1", "--graders", graders], 0, "11 runs of 11 tests")
    }

    func testInVersion5APartRunsWithoutItAndThenMentionsIt() throws {
        let quick = quick.merging(["LAB_PROFILE": "standard 5"]) { $1 }
        let output = try expect([graders, selection("MIT3BTests")], 0, "'MIT3B.*AsExtra'", environment: quick)
        XCTAssert(output.contains("10 of 10 tests") && output.contains("Executed 10 tests, with 0 failures"), output)
        XCTAssertFalse(output.contains(method), output)
        try expect(
            [labs, "soak", "MIT3B", "--seeds", "1", "--graders", graders], 0, "10 runs of 10 tests", environment: quick)
    }

    func testItRunsIfNamedOrGivenPoints() throws {
        let extra: String = try selection("Lab2BTests", endingIn: method)
        try expect(
            [graders, extra], 0, "1 of 1 test passed (not graded)",
            environment: quick.merging(["LAB_PROFILE": "mit"]) { $1 })
        try write("format = 2\nprofile = standard 5\n[points]\ntestCount = 1\n\(method) = 7\n", to: "course.ini")
        try expect(
            [graders, "\(extra),Lab2BTests.ReplicationTests/testCount"], 0, "8 of 8 points, 2 of 2 tests",
            environment: quick.merging(["LAB_COURSE": "\(folder)/course.ini"]) { $1 })
    }
}
