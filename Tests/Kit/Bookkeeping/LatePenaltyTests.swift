import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// The exact minute at which each rule for late work begins, and the order in which adjustments apply.
final class LatePenaltyTests: ClassTestCase {
    /// Jo's result for work that earns 22 of 30 points, and is due on 8 February at noon.
    /// - Parameters:
    ///   - time: the day and time of the submission, such as `08 12:01`.
    ///   - rows: the kind and the value of each adjustment.
    private func result(at time: String, _ settings: String, _ rows: String...) throws -> String? {
        try useRoster("Name,Username\nJo,jo\n")
        try useCourse("\(settings)\n[Lab2A]\ndeadline = 2027-02-08 12:00\n")
        try put(
            "Grades/adjustments.csv",
            (["student,assignment,kind,value,reason"] + rows.map { "jo,Lab2A,\($0),why" }).joined(separator: "\n"))
        try grade(["Lab2A_jo_attempt_2027-02-\(time.replacing(/[ :]/, with: "-"))-00_a.zip": "22"])
        return try results()["Jo"]
    }

    func testEachStartedPeriodCountsOnce() throws {
        let times = ["08 12:00", "08 12:01", "09 12:00", "09 12:01", "10 12:00"]
        XCTAssertEqual(
            try times.map { try result(at: $0, "late-penalty = 10% per day") }, ["22", "19", "19", "16", "16"])
        XCTAssertEqual(
            try ["08 13:00", "08 13:01"].map { try result(at: $0, "late-penalty = 1.5 points per hour") },
            ["20.50", "19"])
    }

    func testAPenaltyWithoutAPeriodAppliesOnce() throws {
        XCTAssertEqual(try ["08 12:01", "20 12:00"].map { try result(at: $0, "late-penalty = 20%") }, ["16", "16"])
    }

    func testTheLastMinuteOfGraceIsOnTimeAndLaterWorkPaysFromTheDeadline() throws {
        let settings = "late-penalty = 1 point per hour\ngrace = 90 minutes"
        XCTAssertEqual(try ["08 13:30", "08 13:31"].map { try result(at: $0, settings) }, ["22", "20"])
    }

    func testTheLastMinuteOfTheLimitStillEarnsPoints() throws {
        let settings = "late-penalty = 1 point per day\nlate-limit = 2 days"
        XCTAssertEqual(try ["10 12:00", "10 12:01"].map { try result(at: $0, settings) }, ["20", "0"])
    }

    func testAnExtensionMovesTheDeadlineToTheMinute() throws {
        for row in ["extension,1 day 2 hours", "extension,2027-02-09 14:00"] {
            XCTAssertEqual(
                try ["09 14:00", "09 14:01"].map { try result(at: $0, "late-penalty = 10%", row) }, ["22", "19"])
        }
        XCTAssertEqual(try result(at: "08 12:00", "late-penalty = 10%", "extension,2027-02-08 12:00"), "22")
        XCTAssertEqual(try result(at: "08 12:00", "late-penalty = 10%", "extension,2027-02-08 11:59"), "22")
    }

    func testThePenaltyStopsAtZeroBeforePointsAreAdded() throws {
        XCTAssertEqual(try result(at: "20 12:00", "late-penalty = 10% per day", "points,2"), "2")
    }

    func testAScoreReplacesThePenaltyButNotPointsInAnyOrderOfRows() throws {
        XCTAssertEqual(
            try result(at: "09 12:00", "late-penalty = 50%", "points,-0.25", "score,25", "points,2"), "26.75")
        XCTAssertEqual(try result(at: "09 12:00", "late-penalty = 50%", "excused,", "score,25"), "excused")
    }

    func testEveryMinusSignSubtracts() throws {
        for sign in ["-", "\u{2212}", "\u{2013}"] {
            XCTAssertEqual(try result(at: "08 12:00", "", "points,\(sign)2"), "20")
            assertProblem("is not a value for score") { _ = try result(at: "08 12:00", "", "score,\(sign)2") }
        }
    }

    func testASheetStatesAnExtensionAndACorrectedTime() throws {
        _ = try result(at: "10 12:00", "", "extension,2027-02-09 14:00", "submitted,2027-02-09 13:00")
        let sheet = try text("Grades/reports/Lab2A_jo_attempt_2027-02-10-12-00-00_a.txt")
        XCTAssert(sheet.contains("Extension until 2027-02-09 14:00 (why)."), sheet)
        XCTAssert(sheet.contains("Submitted on 2027-02-09 13:00 (why)."), sheet)
    }

    func testWorkMarkedLateNeedsNoTimeWithoutADeadline() throws {
        try useRoster(canvas())
        try grade(["doejo_LATE_12_1_a.zip": "30"])
        assertSaid("late: Doe, Jo (12)")
        XCTAssertFalse(output.contains { $0.contains("its time is unknown") })
    }

    func testAdjustmentsWithoutAColumnAreRefused() throws {
        try put("Grades/adjustments.csv", "student,assignment,kind,value\njo,Lab2A,points,2")
        assertProblem("has no header with the columns") { try grade(["jo/a": "22"]) }
    }

    func testPenaltiesAreReadInEachSpelling() {
        let forms: [String: String?] = [
            "100%": "100%", "-2.5 Percent a day": "2.50% per day", "101 pts/hour": "101 points per hour", "101%": nil,
            "10": nil, "10% per week": nil, "1,000 points": nil,
        ]
        for (text, meaning) in forms { XCTAssertEqual(LatePolicy.Penalty(text)?.description, meaning, text) }
    }

    func testLengthsOfTimeAreReadAndWritten() {
        let forms: [String: Int?] = [
            "0": 0, "1 week": 10_080, "+1 day 12 hours": 2160, "48h": 2880, "1,5 hrs": 90, "1d2h3m": 1563,
            "1000 days": 1_440_000, "1000 days 1 minute": nil, "2": nil, "": nil, "2 months": nil,
        ]
        for (text, minutes) in forms { XCTAssertEqual(LatePolicy.minutes(text), minutes, text) }
        XCTAssertEqual(
            [0, 59, 60, 1439, 1440, 3001].map(LatePolicy.text),
            ["0", "59 minutes", "1 hour", "23 hours 59 minutes", "1 day", "2 days 2 hours 1 minute"])
    }

    func testAnAssignmentsOwnSettingsOverrideThoseOfTheCourse() {
        func policy(_ number: Int) -> LatePolicy {
            var policy = LatePolicy()
            policy.deadline = Timestamp("2027-02-0\(number) 12:00")
            policy.penalty = LatePolicy.Penalty("\(number)%")
            (policy.grace, policy.limit) = (number, 10 * number)
            return policy
        }
        XCTAssertEqual(policy(1).completed(by: policy(2)), policy(1))
        XCTAssertEqual(LatePolicy().completed(by: policy(2)), policy(2))
    }
}
