import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Deadlines, extensions, excuses and changes of points.
final class AdjustmentTests: ClassTestCase {
    private let course = "late-penalty = 10% per day\n[Lab2A]\ndeadline = 2027-02-08 23:59\n"
    private let users = "Name,Username\nJo,jo\nAl,al\nEd,ed\n"

    private func attempts(_ times: [String: String]) -> [String: String] {
        Dictionary(uniqueKeysWithValues: times.map { ("Lab2A_\($0)_attempt_2027-02-\($1)_a.zip", "30") })
    }

    func testTimestampParsesCourseSystemFormats() {
        let forms = [
            "2027-02-08 21:15:40", "2027-02-08T21:15", "Monday, 8 February 2027, 9:15 PM", "Feb 8, 2027 915 PM",
            "Monday, February 8, 2027, 9:15\u{202f}PM", "8.2.2027 21:15", "8-Feb-2027 21:15",
        ]
        for text in forms { XCTAssertEqual(Timestamp(text)?.description, "2027-02-08 21:15", text) }
        XCTAssertEqual(Timestamp("2027-02-08 00:15:00.123000000 -08:00")?.description, "2027-02-08 00:15 -08:00")
        XCTAssertEqual(Timestamp("8 Feb 2027 12:05 AM")?.description, "2027-02-08 00:05")
        for text in ["2/8/2027", "2027-02-29", "2027-02-08 25:00", "2027-02-08 21:15 EST", "-", "46426"] {
            XCTAssertNil(Timestamp(text), text)
        }
    }

    func testLikelyMistakesAreReported() throws {
        try useRoster(users)
        try useCourse(course)
        try adjust("jo,Lab2A,points,-5,style", "jo,Lab2A,points,-5,tests", "al,Lab2A,submitted,2027-01-20,early")
        try grade(attempts(["jo": "08-12-00-00", "al": "08-12-00-00"]))
        XCTAssertFalse(output.contains { $0.hasPrefix("check:") }, "\(output)")
        let slips = [
            "jo,Lab2A,points,-5,style\nJo,2A,points,-5,Style": ":3: the row repeats line 2",
            "jo,Lab2A,points,500,x": ":2: the result of 530 is above the maximum of 30",
            "jo,Lab2A,points,-500,x": ":2: the row takes away more than the maximum of 30",
            "jo,Lab2A,submitted,2026-02-10 10:00,x": ":2: 2026-02-10 10:00 is 363 days before the deadline",
            "jo,Lab2A,extension,2028-02-10,x": ":2: 2028-02-10 23:59 is 367 days after the deadline",
        ]
        for (rows, warning) in slips {
            try adjust(rows)
            try merge([], to: grades)
            assertSaid("check: \(grades)/adjustments.csv\(warning)")
        }
        try put("Grades/Adjustments.csv", "student,assignment,kind,value,reason\n")
        try merge([], to: grades)
        assertSaid("check: \(grades)/Adjustments.csv is not read")
        options.adjustments = "\(grades)/Adjustments.csv"
        try shell("rm Grades/adjustments.csv")
        try merge([], to: grades)
        XCTAssertFalse(output.contains { $0.hasPrefix("check:") }, "\(output)")
    }

    func testTheDeadlineAppliesIfAnExtensionEndsBeforeIt() throws {
        try useRoster(users)
        try useCourse(course)
        try adjust("jo,Lab2A,extension,2027-02-05,illness", "al,Lab2A,extension,2027-02-05,illness")
        try grade(attempts(["jo": "08-12-00-00", "al": "09-12-00-00"]))
        assertSaid("note: the extension of Jo")
        XCTAssertEqual(attention.filter { $0.contains("ends before") }.map { $0.contains("of Al") }, [true])
        XCTAssertEqual(try current().all[0].open.count, 1)
        XCTAssertEqual(try results(), ["Jo": "30", "Al": "27"])
    }

    func testLatePolicyAppliesPenaltyGraceAndLimit() throws {
        try useRoster(users)
        try useCourse(course)
        try grade(attempts(["jo": "08-23-59-40", "al": "09-00-00-00", "ed": "10-00-10-00"]))
        XCTAssertEqual(try results(), ["Jo": "30", "Al": "27", "Ed": "24"])
        assertSaid("late: Ed (ed), by 1 day 11 minutes")
        try useCourse(course + "grace = 5 minutes\nlate-limit = 1 day")
        try grade()
        XCTAssertEqual(try results(), ["Jo": "30", "Al": "30", "Ed": "0"])
        XCTAssertEqual(ran, [])
        assertSaid("30 of 30, adjusted to 27 -> 30 of 30, open (the deadline or the late policy changed)")
    }

    func testMoodleSubmissionTimesAreReadFromWorksheet() throws {
        try useRoster(moodle(times: ["Tuesday, 9 February 2027, 9:15 PM", "-", "-"]))
        try useCourse(course)
        try grade(["Jo Doe_7_assignsubmission_file/a.zip": "30"])
        XCTAssertEqual(try lines("Grades/gradebook.csv")[1], "Participant 7,Jo Doe,9,10.00,-")
    }

    func testGradescopeTimestampsRequireTimeZone() throws {
        let list = "s1:\n  :submitters:\n  - :name: Jo\n  :created_at: 2027-02-08 23:30:00.000000000 Z\n"
        try useCourse(course)
        assertProblem("time-zone") { try grade(["s1/a": "30", "submission_metadata.yml": list]) }
        for (zone, result) in ["Europe/Berlin": "27", "America/New_York": "30"] {
            try useCourse("time-zone = \(zone)\n" + course)
            try grade()
            XCTAssertEqual(try results(), ["s": result])
        }
    }

    func testUnknownSubmissionTimeGetsNoLatePenalty() throws {
        try useRoster(canvas())
        try useCourse(course)
        try grade(["doejo_LATE_12_1_a.zip": "30", "roeal_13_2_a.zip": "30"])
        XCTAssertEqual(try results(), ["Doe": "30", "Roe": "30"])
        assertSaid("open: Lab2A of Doe, Jo (12): the course system marks", "Canvas did not mark LATE")
        try adjust("12,Lab2A,submitted,2027-02-09 08:00,shown in Canvas")
        try grade()
        XCTAssertEqual(try results(), ["Doe": "27", "Roe": "30"])
    }

    func testASheetShowsTheEarnedScoreEachAdjustmentAndTheResult() throws {
        try useRoster(users)
        try useCourse(course)
        try adjust(
            "jo,2A,extension,2 days,illness", "Jo,Lab 2A,points,\"+1,5\",found a typo", "jo,Lab2B,points,5,later")
        try grade(attempts(["jo": "11-12-00-00"]))
        let sheet = try text("Grades/reports/Lab2A_jo_attempt_2027-02-11-12-00-00_a.txt")
        XCTAssertEqual(
            sheet.split(separator: "\n")[0...5].map(\.trimmed),
            [
                "Lab2A_jo_attempt_2027-02-11-12-00-00_a: 28.50 after adjustments (earned: 30 of 30 points), with 1 "
                    + "seed for each test (profile standard)",
                "Earned: 30 of 30.", "Extension of 2 days (illness).", "Late by 12 hours 1 minute, at 10% per day: -3.",
                "Points: +1.50 (found a typo).", "Result: 28.50 of 30.",
            ])
        XCTAssert(try lines("Grades/scores.csv")[1].hasSuffix(",28.50"))
    }

    func testExcusesAndScoresNeedNoSubmission() throws {
        try useRoster(canvas())
        try adjust("jdoe,all,excused,,leave", "Al Roe,Lab2A,score,12,oral exam", "14,Lab2A,points,2,bonus")
        try grade(["poeed_14_1_a.zip": "refused"])
        XCTAssertEqual(try lines("Grades/gradebook.csv").dropFirst(2).map { $0.suffix(9) }, ["jdoe,A,EX", "aroe,A,12"])
        assertSaid("no grade: Poe, Ed (14): refused", "not applied without a score")
        try useRoster(moodle())
        try adjust("Jo Doe,Lab2A,excused,,leave")
        try grade(["Jo Doe_7_assignsubmission_file/a.zip": "0"])
        XCTAssertEqual(try lines("Grades/gradebook.csv").count, 1)
        assertSaid("Moodle cannot import that")
    }

    func testTeamReportHidesIndividualAdjustmentReason() throws {
        try useRoster("Name,Team\nJo,red\nAl,red\n")
        try adjust("red,Lab2A,points,-40,copied", "Jo,Lab2A,excused,,surgery")
        try grade(["red/a": "22"])
        XCTAssertEqual(try results(), ["Jo": "excused", "Al": "0"])
        let sheet = try text("Grades/reports/red.txt")
        XCTAssert(sheet.contains("copied") && !sheet.contains("surgery"), sheet)
    }

    func testStoredAdjustmentsFileAppliesWhenOptionIsOmitted() throws {
        try put("term.csv", "Student;Lab;Type;Value;Reason\nal;Lab2A;points;-2;style\nal;Lab2;points;1;whole lab")
        options.adjustments = "\(folder)/term.csv"
        try grade(["al/a": "22"])
        options.adjustments = nil
        try grade()
        XCTAssertEqual(try results(), ["al": "20"])
        assertSaid("term.csv:3: it is for Lab2, but Lab2A is graded")
    }

    func testAllMistakesAreReportedAtOnce() throws {
        try useRoster(users)
        try adjust(
            "jo,Lab99,points,1,a", "jo,2A,bonus,1,a", "jo,2A,extension,2/8/2027,a", "jo,2A,points,1,",
            "jo,2A,extension,2,a")
        assertProblem(":2: \"Lab99\"", ":3: \"bonus\"", ":4: \"2/8/2027\"", ":5: the reason", ":6: \"2\"") {
            try grade(["jo/a": "30"])
        }
        try adjust("joe,2A,points,1,a", "al,2A,score,1,a", "al,2A,score,2,a")
        assertProblem(":2: \"joe\" is not on the roster", ":4: line 3 already") { try grade() }
    }

    func testATimeAppliesToTheTeamAndTheNarrowerRowWins() throws {
        try useRoster("Name,Team\nJo,red\nAl,red\nEd,red\n")
        try useCourse(course)
        let late = "red,2A,submitted,2027-02-11,mail"
        let cases: [[String]: [String]] = [
            ["Jo,2A,submitted,2027-02-10,surgery"]: ["24", "24", "24"],
            ["Jo,2A,submitted,2027-02-10,surgery", "Al,2A,submitted,2027-02-09,mail"]: ["24", "27", "27"],
            [late, "Jo,2A,submitted,2027-02-09,surgery"]: ["27", "21", "21"],
            [late, "Jo,all,extension,2 days,surgery", "Jo,2A,extension,1 day,flu"]: ["24", "21", "21"],
            [late, "red,2A,extension,1 day,flu", "Al,2A,extension,2027-02-11,surgery"]: ["24", "30", "24"],
        ]
        for (rows, expected) in cases {
            for order in [rows, rows.reversed()] {
                try adjust(order.joined(separator: "\n"))
                try grade(["red/a": "30"])
                XCTAssertEqual(try ["Jo", "Al", "Ed"].map { try results()[$0] }, expected, "\(order)")
                XCTAssertFalse(try text("Grades/reports/red.txt").contains("surgery"))
            }
        }
        try adjust("Jo,all,extension,1 day,a", "Jo,2A,extension,2 days,b", "Jo,all,extension,3 days,c")
        assertProblem(":4: line 2 already") { try grade() }
    }

    func testOneDateSettlesTheOrderOfItsFile() throws {
        try useCourse(course)
        for (order, jo, al) in [("month", "2/9/2027", "2/13/2027"), ("day", "09/02/2027", "13/02/2027")] {
            for isInRoster in [false, true] {
                try useRoster(isInRoster ? "Name,submission_timestamp\nJo,\(jo)\nAl,\(al)" : users)
                try adjust(isInRoster ? "" : "jo,2A,submitted,\(jo) 8:00,a\nal,2A,submitted,\(al) 8:00,a")
                try grade(["jo/a": "30", "al/a": "30"])
                XCTAssertEqual(try results(), ["Jo": "27", "Al": "15"])
                assertSaid("with the \(order) first, like \(al) in line 3")
            }
        }
        try adjust("jo,2A,submitted,2/9/2027,a", "al,2A,submitted,2/13/2027,a", "al,2A,extension,14/2/2027,a")
        assertProblem(":2: ", "both 14/2/2027 in line 4 and 2/13/2027 in line 3") { try grade() }
        try adjust("jo,2A,submitted,2/9/2027,mail of 2/13/2027", "al,2A,submitted,2/2/2027,a")
        assertProblem("2/9/2027 is ambiguous", "format the column as text") { try grade() }
    }
}
