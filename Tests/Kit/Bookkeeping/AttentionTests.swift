import XCTest

@testable import Bookkeeping

/// What needs attention, and that its remedy ends that.
final class AttentionTests: ClassTestCase {
    private let course: String = "late-penalty = 10% per day\n[Lab2A]\ndeadline = 2027-02-08\nlate-limit = 2 days\n"

    func testOnlyCanvassTestStudentNeedNotSubmit() throws {
        let login = String(repeating: "a1", count: 20)
        let absences = [
            "Testteilnehmer,9,,\(login)": 0, "Test Student,9,,": 0, "Test Student,9,,tstudent": 1,
            "Max,9,s9,\(login)": 1, "Max,9,,\(login)\nEve,8,,\(login)b": 2,
        ]
        for (rows, count) in absences {
            try useRoster(canvas() + "\n" + rows)
            try preview(["doejo_12_1_a.zip": "30", "roeal_13_2_a.zip": "30", "poeed_14_3_a.zip": "30"])
            XCTAssertEqual(output.count { $0.hasPrefix("no submission:") }, count, rows)
            assertSaid("3 of \(3 + count) students")
        }
    }

    func testWorkWithoutATimeOutsideCanvas() throws {
        try useCourse(course)
        try useRoster("Username\nalice\nbob\n")
        try adjust("all,2A,matched,by name,checked")
        try grade(["lab_2_4711_alice.zip": "30", "bob/a": "30"])
        assertNeedsAttention("of alice; of bob: the time of the work is unknown")
        try useRoster("Username,submission_timestamp\nalice,2027-02-07\nbob,\n")
        try grade(["alice/a": "30", "bob/a": "30"])
        assertNeedsAttention("open: Lab2A of bob: the time")
        try adjust("bob,2A,submitted,2027-02-07,mail")
        try grade()
        XCTAssertEqual(attention, [])
    }

    func testAnAttemptPastTheLimitThatReplacesAnAcceptedOne() throws {
        try useCourse(course)
        try useRoster("Username\njo\n")
        let names = ["07", "12", "13"].map { "Lab2A_jo_attempt_2027-02-\($0)-10-00-00_a" }
        try grade(names.dropFirst().reduce(into: [:]) { $0["\($1).zip"] = "30" })
        XCTAssertEqual(attention, [])
        try grade(names.reduce(into: [:]) { $0["\($1).zip"] = "30" })
        XCTAssertEqual(try results(), ["jo": "0"])
        assertNeedsAttention("give \"\(names[1])\" and \"\(names[2])\" to nobody")
        try adjust("jo,2A,score,0,too late")
        try grade()
        XCTAssertEqual(attention, [])
        try adjust()
        try put("Grades/matching.csv", "submission,student\n\(names[1]),nobody\n\(names[2]),nobody")
        try grade()
        XCTAssertEqual(try results(), ["jo": "30"])
        assertNeedsAttention("rose: Lab2A of jo from 0 of 30 to 30 of 30, because matching.csv changed")
        assertDidNotSay("to nobody")
    }

    func testATeamWithDifferentDeadlines() throws {
        try useCourse(course)
        try useRoster("Username,Team\njo,red\nal,red\n")
        let rows = "red,2A,submitted,2027-02-09,mail\njo,2A,extension,1 day,flu"
        try adjust(rows)
        try grade(["red/a": "30"])
        assertNeedsAttention("jo and al have different deadlines")
        for value in ["2027-02-09", "0 days", "2 days"] {
            try adjust(rows, "al,2A,extension,\(value),as agreed")
            try grade()
            XCTAssertEqual(attention, [], value)
            assertDidNotSay("Extension of 0")
        }
    }

    func testGradesThatFallWhenATestIsSwitchedOff() throws {
        for runsTests in [false, true] {
            try useCourse("seeds = 1")
            try adjust("ed,2A,points,-3,style")
            try grade(["jo/a": "30", "al/a": "22", "ed/a": "30"])
            assertDidNotSay(" fell ")
            try put("kit/Tests/Hidden/Lab2AExam/T.swift", "class T {\n    func testSecret() {}\n}")
            try useCourse("[hidden points]\ntestSecret = off")
            if runsTests { try grade() } else { try merge([], to: grades) }
            assertSaid("1 grade of Lab2A fell because testSecret no longer earns points")
        }
    }

    func testAnAdjustmentDoesNotExplainAnotherCause() throws {
        try useCourse(course)
        try useRoster("Username,Team,submission_timestamp\njo,red,2027-02-10\nal,red,\ned,blue,2027-02-08\n")
        let row: String = "al,2A,submitted,2027-02-01,mail"
        try adjust(row)
        options.sharesWithTeams = true
        try grade(["jo/a": "30", "ed/a": "30"])
        try useCourse(course.replacing("02-08", with: "02-07").replacing("2 days", with: "9 days"))
        try adjust(row, "ed,2A,points,1,appeal")
        try merge([], to: grades)
        assertNeedsAttention("fell: Lab2A of ed from 30 of 30 to 28 of 30")
        try useRoster("Username,Team,submission_timestamp\njo,red,2027-02-10\nal,green,\ned,blue,2027-02-08\n")
        try merge([], to: grades, assignment: "Lab2A")
        assertSaid("of jo from 30 of 30 to 21 of 30", "of ed from", "without 3 open grades")
    }

    func testAHigherScoreDoesNotHideANewPenalty() throws {
        try useCourse(course.replacing("2 days", with: "9 days"))
        let header: String = "Username,Team,submission_timestamp\n"
        try useRoster(header + "jo,red,2027-02-14\nal,red,\ned,blue,\n")
        let row: String = "al,2A,submitted,2027-02-01,mail"
        try adjust(row)
        options.sharesWithTeams = true
        try grade(["jo/a": "22", "ed/a": "30"])
        try useRoster(header + "jo,red,2027-02-14\nal,green,\ned,blue,2027-02-10\n")
        try adjust(row, "ed,2A,points,1,appeal")
        options.course.testPoints["Lab2A/testPublic"] = 42
        try merge([], to: grades, assignment: "Lab2A")
        assertNeedsAttention("of jo from 22 of 30 to 12 of 50")
        // Ed had no time, so his earlier grade was never exported.
        assertSaid("of ed: 30 of 30, open -> 50 of 50, adjusted to 41")
        assertDidNotSay("of ed from")
    }

    func testARowThatHasGoneOrComeBackExplainsNothing() throws {
        let late: String = "jo,2A,submitted,2027-02-09,mail"
        let histories: [[[String]]] = [
            [["al,2A,submitted,2027-02-07,mail"], [late]],
            [["jo,2A,score,20,oral", "jo,2A,points,-5,copied"], ["jo,2A,score,21,oral"]],
            [["jo,2A,score,0,copied"], ["jo,2A,score,25,cleared"], ["jo,2A,score,0,copied"]],
        ]
        try useCourse(course)
        try useRoster("Username\njo\nal\n")
        for history in histories {
            try shell("rm -rf Grades")
            for (step, rows) in history.enumerated() {
                try adjust(rows.joined(separator: "\n"))
                try grade(["jo+al/a": "30"])
                XCTAssertEqual(
                    attention.contains { $0.contains(/^(fell|rose):/) }, step == history.count - 1, "\(output)")
            }
        }
    }

    func testAnotherExtensionInMoodleExplainsNothing() throws {
        try useCourse(course)
        for day in [12, 9] {
            try useRoster(
                "Identifier,Full name,Status,Grade,Maximum grade,Last modified (submission),Last modified (grade)\n"
                    + "Participant 7,Jo Doe,Extension granted until: \(day) February 2027 23:59,,30,2027-02-10 10:00,-")
            try grade(["Jo Doe_7_assignsubmission_file/a.zip": "30"])
        }
        assertNeedsAttention("to 27 of 30, because the extension in Moodle changed")
    }

    func testAnAdjustmentExplainsTheFallThatItCauses() throws {
        try useCourse(course)
        try useRoster("Username\njo\nal\n")
        try adjust("al,2A,submitted,2027-02-07,mail")
        try grade([
            "Lab2A_jo_attempt_2027-02-07-10-00-00_a.zip": "30", "Lab2A_al_attempt_2027-02-09-10-00-00_a.zip": "30",
        ])
        let row: String = "jo,2A,submitted,2027-02-09,mail"
        let edited: String = "al,2A,submitted,2027-02-09,mail"
        try adjust(row, edited)
        try merge([], to: grades)
        XCTAssertEqual(try results(), ["jo": "27", "al": "27"])
        assertDidNotSay("fell:")
        try useCourse(course.replacing("2 days", with: "3 days"))
        try adjust(row, edited, "al,2A,points,-1,style")
        try merge([], to: grades)
        XCTAssertEqual(try results(), ["jo": "27", "al": "26"])
        assertDidNotSay("fell:")
    }

    func testDoubtfulRowsNeedAttentionUntilTheirRemedy() throws {
        try useCourse(course)
        try useRoster("Username,Team\njo,red\nal,red\n")
        let late: String = "jo,2A,submitted,2/13/2027,a\n"
        let both: String = late + "jo,all,extension,5 days,a\nred,2A,extension,1 day,a\n"
        let cases: [(rows: String, notice: String, remedy: String)] = [
            (late + "al,2A,submitted,2027-02-07,a", "different times", late),
            (both, "the longer one of jo in line 3", both + "jo,2A,extension,1 day,a"),
            (late + "red,2A,extension,10/2/2027,a", "may be swapped", late + "red,2A,extension,2027-02-10,a"),
            (late + "red,2A,extension,3/4/2027,a", "may be swapped", late + "red,2A,extension,2027-03-04,a"),
        ]
        for (rows, notice, remedy) in cases {
            try shell("rm -rf Grades")
            try adjust(rows)
            try grade(["red/a": "30"])
            assertNeedsAttention(notice)
            try adjust(remedy)
            try grade()
            // The first remedy deletes a row.
            XCTAssertEqual(attention.dropFirst().dropLast().filter { !$0.hasPrefix("fell:") }, [], notice)
        }
    }
}
