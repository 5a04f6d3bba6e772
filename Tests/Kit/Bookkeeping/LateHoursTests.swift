import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// A budget of late hours for the whole term.
final class LateHoursTests: ClassTestCase {
    private let deadlines = "[Lab2A]\ndeadline = 2027-02-08 12:00\n[Lab2B]\ndeadline = 2027-02-22 12:00\n"
    private var course: String { "late-hours = 72\nlate-penalty = 10% per day\n" + deadlines }

    /// Grades a perfect submission of each student.
    /// - Parameter times: the day of February and the time at which each student submitted.
    private func grade(_ part: String, at times: [String: String]) throws {
        self.part = part
        let rows = times.map { "\($0),2027-02-\($1)\n" }
        try useRoster("Username,submission_timestamp\n" + rows.sorted().joined())
        try grade(Dictionary(uniqueKeysWithValues: times.keys.map { ("\($0)/a", "30") }))
        options.roster = nil
    }

    private func table() throws -> [String] { try lines("Grades/late-hours.csv") }

    func testATimeThatContradictsTheCourseSystemGetsAWarning() throws {
        try useCourse(course)
        try useRoster(canvas())
        try grade(["doejo_LATE_12_1_a.zip": "30"])
        try adjust("12,Lab2A,submitted,2027-02-07 13:00,from Canvas")
        try grade()
        assertSaid("late, but your time of 2027-02-07 13:00 is not")
    }

    func testOneStudentCanGetMoreHours() throws {
        try useCourse(course)
        try grade("Lab2A", at: ["jo": "12 12:00", "al": "12 12:00"])
        try adjust("jo,all,late hours,2 days,accommodation")
        try merge([], to: grades)
        XCTAssertEqual(try results(), ["jo": "30", "al": "27"])
        XCTAssertEqual(try table(), ["student,Lab2A,used,left", "al,72,72,0", "jo,96,96,24"])
        XCTAssertEqual(attention, [])
        XCTAssert(try text("Grades/reports/jo.txt").contains("24 of 120 left"))
        try adjust("jo,Lab2A,late hours,48,accommodation")
        assertProblem("Write all as the assignment") { try merge([], to: grades) }
    }

    func testAFallInALaterLabNamesTheRowThatSpentTheHours() throws {
        try useCourse(course)
        try grade("Lab2A", at: ["jo": "08 12:00"])
        try grade("Lab2B", at: ["jo": "24 12:00"])
        try adjust("jo,Lab2A,submitted,2027-02-11 12:00,mail")
        try merge([], to: grades)
        assertNeedsAttention("after line 2 of the adjustments for Lab2A")
    }

    func testHoursAreSpentBeforeAnyPenalty() throws {
        try useCourse(course)
        try grade("Lab2A", at: ["jo": "10 14:00", "al": "08 12:01", "ed": "11 12:00"])
        XCTAssertEqual(try results(), ["jo": "30", "al": "30", "ed": "30"])
        try grade("Lab2B", at: ["jo": "23 18:00", "al": "22 12:00", "ed": "22 12:01"])
        XCTAssertEqual(try results(), ["jo": "27", "al": "30", "ed": "27"])
        XCTAssertEqual(try table(), ["student,Lab2A,Lab2B,used,left", "al,1,0,1,71", "ed,72,0,72,0", "jo,50,22,72,0"])
        assertSaid("late hours: 3 of 3 students used some, and 2 used all 72")
        let expected = """
              Late by 1 day 6 hours, partly covered by 22 late hours.
              Still late by 8 hours, at 10% per day: -3.
              Result: 27 of 30.
              Late hours: 22 used here, 50 used earlier, 0 of 72 left.
            """
        XCTAssert(try text("Grades/reports/Lab2B/jo.txt").contains(expected))
        let onTime = try text("Grades/reports/Lab2B/al.txt")
        XCTAssert(onTime.contains("0 used here, 1 used earlier, 71 of 72 left") && !onTime.contains("adjust"), onTime)
    }

    func testDeadlinesDecideTheOrderAndEffectsOnOtherAssignmentsAreListed() throws {
        try useCourse(course.replacing("02-08", with: "02-25"))
        try grade("Lab2A", at: ["jo": "27 12:00"])
        assertSaid("check: Lab2B is due before Lab2A")
        try grade("Lab2B", at: ["jo": "24 12:00"])
        XCTAssertEqual(try table(), ["student,Lab2B,Lab2A,used,left", "jo,48,24,72,0"])
        assertSaid(
            "changed: Lab2A of jo: 30 of 30, open -> 30 of 30, adjusted to 27 (the late hours used on earlier"
        )
        XCTAssertFalse(output.contains { $0.hasPrefix("check:") }, "\(output)")
        try adjust("jo,Lab2B,extension,1 day,illness")
        try merge([], to: grades)
        assertSaid("changed: Lab2A of jo: 30 of 30, adjusted to 27 -> 30 of 30", "no earlier grade of Lab2B changed")
        XCTAssertEqual(try lines("Grades/changes.csv").count, 3)
    }

    func testNoHoursAreSpentWhereTheyCannotHelp() throws {
        try useCourse("grace = 15 minutes\nlate-limit = 2 days\n" + course)
        try adjust("cy,Lab2A,excused,,leave", "di,Lab2A,score,20,oral exam")
        try grade(
            "Lab2A", at: ["al": "08 12:15", "bo": "10 12:01", "cy": "09 12:00", "di": "09 12:00", "ed": "10 12:00"])
        XCTAssertEqual(try results(), ["al": "30", "bo": "0", "cy": "excused", "di": "20", "ed": "30"])
        XCTAssertEqual(try table().dropFirst(), ["al,0,0,72", "bo,0,0,72", "cy,0,0,72", "di,0,0,72", "ed,48,48,24"])
    }

    func testWorkWithoutAGradeSpendsNoHours() throws {
        try useCourse(course)
        try adjust("jo,Lab2A,submitted,2027-02-11 00:00,mail", "jo,Lab2B,submitted,2027-02-23 09:00,mail")
        try grade(["jo/a": "broken"])
        XCTAssert(try text("Grades/reports/jo.txt").contains("0 used here"))
        part = "Lab2B"
        try grade(["jo/a": "30"])
        XCTAssertEqual(try table().last, "jo,0,21,21,51")
        part = "Lab2A"
        try preview(["jo/a": "30"])
        assertSaid("would change: Lab2B of jo: 30 of 30 -> 30 of 30, adjusted to 27")
    }

    func testHoursWithoutAPenaltyGetAWarning() throws {
        try useCourse("late-hours = 24\n" + deadlines)
        try grade("Lab2A", at: ["jo": "20 12:00"])
        assertSaid("check: late-hours changes no grade of Lab2A, because it has no late-penalty")
    }

    func testEachTeamMemberHasABudget() throws {
        try useCourse(course)
        try grade("Lab2A", at: ["jo": "11 12:00", "al": "08 12:00"])
        part = "Lab2B"
        options.sharesWithTeams = true
        try useRoster("Username,Team,submission_timestamp\njo,red,2027-02-22 14:00\nal,red,\n")
        try grade(["jo/a": "30"])
        XCTAssertEqual(try results(), ["jo": "27", "al": "30"])
        XCTAssert(try text("Grades/reports/Lab2B/jo.txt").contains("Late hours of al: 2 used here, 0 used earlier, 70"))
    }

    func testStudentsAreFollowedAcrossRostersAndDownloads() throws {
        try useCourse(course)
        try useRoster(moodle(times: ["11 February 2027, 12:00", "-", "-"]))
        try grade(["Jo Doe_7_assignsubmission_file/a.zip": "30"])
        part = "Lab2B"
        try useRoster(moodle(times: ["22 February 2027, 13:00", "-", "-"]).replacing("ant 7", with: "ant 17"))
        try grade(["Jo Doe_17_assignsubmission_file/a.zip": "30"])
        XCTAssertEqual(try results(), ["Jo": "27"])

        grades += "2"
        options.roster = nil
        part = "Lab2A"
        try grade(["Lab2A_jo_attempt_2027-02-11-12-00-00_a.zip": "30"])
        part = "Lab2B"
        try grade(["Lab2B_jo_attempt_2027-02-22-13-00-00_a.zip": "30"])
        XCTAssertEqual(Array(try results().values), ["27"])
        try useRoster("Name,ID\nJo Doe,jo\n")
        try grade()
        XCTAssertEqual(try results(), ["Jo": "27"])
    }

    func testAStudentWhoMayHaveChangedIDIsReported() throws {
        try useCourse(course)
        try grade("Lab2A", at: ["jo": "11 12:00"])
        try grade("Lab2B", at: ["jdoe": "23 12:00"])
        assertSaid("check: jdoe is new in Lab2B, and starts with all late hours. If this is jo,")
    }

    func testTheBudgetOutlastsALostCourseFileButNotItsRemoval() throws {
        try useCourse(course)
        try grade("Lab2A", at: ["jo": "09 12:00"])
        options.course = Course()
        try merge([], to: grades)
        XCTAssertEqual(try table().last, "jo,24,24,48")
        try useCourse("late-penalty = 10% per day\n" + deadlines)
        try merge([], to: grades)
        assertSaid("30 of 30 -> 30 of 30, adjusted to 27, open (the deadline or the late policy changed)")
        XCTAssertThrowsError(try table())
        XCTAssertFalse(try text("Grades/reports/jo.txt").lowercased().contains("late hour"))
    }

    func testTheSettingTakesWholeHoursForTheWholeCourse() throws {
        for text in ["late-hours = 72", "Late Hours = 72 hours", "late_hours = 3 days"] {
            try useCourse(text)
            XCTAssertEqual(options.course.lateHours, 72, text)
        }
        for text in ["late-hours = -1", "late-hours = 90 minutes", "late-hours = 1.5", "[Lab2A]\nlate-hours = 2"] {
            XCTAssertThrowsError(try useCourse(text), text)
        }
    }

    func testHoursThatWouldNotLowerThePenaltyAreKept() throws {
        for (penalty, time) in [("", "11 12:00"), ("0%", "11 12:00"), ("20%", "11 13:00"), ("50% per day", "14 12:00")]
        {
            try shell("rm -rf Grades")
            try useCourse("late-hours = 72\n" + (penalty.isEmpty ? "" : "late-penalty = \(penalty)\n") + deadlines)
            try grade("Lab2A", at: ["jo": time])
            XCTAssertEqual(try table().last, "jo,0,0,72", penalty)
        }
    }

    func testAMergeIsShortAndEndsWithWhatNeedsAction() throws {
        try useCourse(course)
        for (part, time) in [("Lab2A", "09 12:00"), ("Lab2B", "23 12:00")] {
            try grade(part, at: ["al", "bo", "cy", "di", "ed"].reduce(into: [:]) { $0[$1] = time })
        }
        try adjust("al,Lab2A,points,50,bonus")
        try merge([], to: grades)
        XCTAssertLessThanOrEqual(output.count, 16)
        XCTAssertEqual(output.suffix(4).map { $0.prefix(6) }, ["Needs ", "check:", "open: ", "4 of 5"])
    }
}
