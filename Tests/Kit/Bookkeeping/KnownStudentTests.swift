import XCTest

@testable import Bookkeeping

/// Students who leave, join or change their names.
final class KnownStudentTests: ClassTestCase {
    func testADroppedStudentsRowsAreNotedOnce() throws {
        try useRoster(canvas())
        try adjust("aroe,Lab2A,points,-1,style", "Al Roe,all,points,-1,style")
        try put("Grades/matching.csv", "submission,student\nx,aroe;epoe")
        try grade(["doejo_12_1_a.zip": "30", "roeal_13_2_a.zip": "22", "x/a": "22"])
        try useRoster(canvas().replacing("Roe, Al", with: "Roe, Max"))
        try grade()
        try useRoster(canvas().replacing(/"Roe.*\n/, with: ""))
        for (sources, out, count) in [([], grades, 4), ([], grades, 0), ([grades], "\(folder)/Merged", 4)] {
            try merge(sources, to: out)
            XCTAssertEqual(attention, [])
            XCTAssertEqual(output.count { $0.hasPrefix("dropped: ") }, count)
            assertSaid("2 of 2 students have a grade")
        }
        try adjust("aro,Lab2A,points,-1,style")
        assertProblem("\"aro\" is not on the roster") { try grade() }
    }

    func testALateJoinersWorkCountsWithTheRosterOfAWholeTerm() throws {
        try useRoster(canvas().replacing(/"Roe.*\n/, with: ""))
        for name in ["Lab2B", "Lab2A"] {
            part = name
            try grade(["doejo_12_1_a.zip": "30", "roeal_13_2_a.zip": "22"])
        }
        try useRoster(canvas())
        try merge([], to: grades)
        XCTAssertEqual(try results(), ["Doe": "30", "Roe": "22"])
        assertDidNotSay("not on the roster")
    }

    func testEachLateJoinerGetsOnlyTheirOwnGrade() throws {
        try useRoster("Username\njo\n")
        try grade(["jo/a": "30", "uma/a": "22"])
        part = "Lab2B"
        try grade(["jo/a": "30", "vic/a": "30"])
        let fromCanvas = "Student,ID,SIS Login ID,Section\nPoints Possible,,,\nJo,1,jo,A\nUma,2,uma,A\nVic,3,vic,A\n"
        for roster in ["Username\njo\numa\nvic\n", fromCanvas] {
            try useRoster(roster)
            try merge([], to: grades)
        }
        options.roster = nil
        try merge([], to: grades)
        XCTAssertEqual(try lines("Grades/gradebook.csv"), ["Username,Lab2A,Lab2B", "jo,30,30", "vic,,30"])
        assertSaid("the Lab2A of uma")
    }

    func testAMergeKeepsTheTeamsOfEitherFolder() throws {
        let plain = "Username\njo\ned\n"
        try useRoster(plain)
        try grade(["jo/a": "30"], to: "\(folder)/A")
        try useRoster("Username,Team\njo,red\ned,red\n")
        options.sharesWithTeams = true
        try grade(to: "\(folder)/B")
        try useRoster(plain)
        options.sharesWithTeams = false
        try grade(to: "\(folder)/B")
        options.roster = nil
        for names in [["A", "B"], ["B", "A"]] {
            try shell("rm -rf Grades")
            try merge(names.map { "\(folder)/\($0)" }, to: grades)
            XCTAssertEqual(try results(), ["jo": "30", "ed": "30"], "\(names)")
        }
    }

    func testARowOfAStudentWhoIsStillThereIsNeverOnlyANote() throws {
        try useRoster("Name,Username\nJo Doe,jo\n")
        try grade(["Jo Doe/a": "30"])
        part = "Lab2B"
        try useRoster("Name,Username\nJo Doe,jd\nAl Roe,al\n")
        try grade()
        options.roster = nil
        try adjust("al,Lab2A,excused,,joined late")
        try merge([], to: grades)
        assertSaid("\"al\" is not on the roster of Lab2A")
        try adjust("jo,Lab2B,points,1,bonus")
        assertProblem("\"jo\" is not on the roster") { try grade() }
        // This roster has nothing by which to tell who has left.
        try useRoster("ID\n4711\n")
        assertProblem("\"jo\" is not on the roster") { try grade() }
    }

    func testAnEarlierNameFindsOnlyTheStudentWithTheSameIDs() throws {
        let cases: [(before: String, after: String, results: [String: String])] = [
            ("Jo Doe,4711", "Max Poe,4711", ["Max": "30"]), ("Jo Doe,4711", "Max Poe,4712", [:]),
            ("Jo Doe,1\nAl Doe,2", "Al Doe,1", [:]), ("Jo Doe,4711\nJo Doe,4712", "Max Poe,4711", [:]),
        ]
        for (before, after, expected) in cases {
            for name in ["Jo Doe/a", "raft-jo-doe/a"] {
                try shell("rm -rf Grades")
                for rows in [before, after] {
                    try useRoster("Name,ID\n" + rows)
                    try grade([name: "30"])
                }
                XCTAssertEqual(try results(), expected, "\(name): \(before), then \(after)")
            }
        }
    }

    func testATeamKeepsTheTimeOfAMemberWhoLeaves() throws {
        try useCourse("late-penalty = 10% per day\n[Lab2A]\ndeadline = 2027-02-08\n")
        options.sharesWithTeams = true
        for name in ["red", "al", "jo", "x"] {
            try shell("rm -rf Grades")
            if name == "x" { try put("Grades/matching.csv", "submission,student\nx,jo;al") }
            try useRoster("Username,Team\njo,red\nal,red\n")
            try grade(["\(name)/a": "30"])
            try adjust("jo,2A,submitted,2027-02-09,mail")
            try grade()
            assertSaid("the team's time now applies")
            try useRoster("Username,Team\nal,red\n")
            try grade()
            if name == "jo" {
                assertNeedsAttention("Give it to red or to nobody")
                assertDidNotSay("; import")
                try put("Grades/matching.csv", "submission,student\njo,red")
                try grade()
            }
            XCTAssertEqual(try results(), ["al": "27"], name)
            XCTAssertEqual(attention, [], name)
        }
    }

    func testAGradeThatChangesAsAPartnerLeavesNeedsAttention() throws {
        for rows in ["jo\nal", "al"] {
            try useRoster("Username\n" + rows)
            try grade(["jo+al/a": "30"])
        }
        assertNeedsAttention("unclear: al may have a submission")
        assertDidNotSay("; import", "of jo from")
    }

    func testRowsThatASpreadsheetOrASecondSectionHasChanged() throws {
        try useRoster("Username,Section,Team,Note\nal,A,007,\nal,B,,auditor\nbo,A,007,\n")
        options.sharesWithTeams = true
        try adjust("7,Lab2A,points,-2,design note")
        try grade(["al/a": "30"])
        XCTAssertEqual(try lines("Grades/gradebook.csv").dropFirst(), ["al,A and B,007,auditor,28", "bo,A,007,,28"])
        XCTAssertEqual(attention, [])
    }

    func testARosterOfOneSectionHoldsUpTheImport() throws {
        try useRoster("Username\nal\nbo\ncy\ndi\ned\n")
        try grade(["al/a": "30", "bo/a": "30", "cy/a": "30", "di/a": "30", "ed/a": "30"])
        try useRoster("Username\nal\nbo\ncy\n")
        for _ in 1...2 {
            try grade()
            assertNeedsAttention("lacks 2 students who submitted")
            assertDidNotSay("; import")
        }
        try put("Grades/matching.csv", "submission,student\ndi,nobody\ned,nobody")
        try grade()
        XCTAssertEqual(attention, [])
    }

    func testRowsFollowANewLoginAndSpareEarlierLabs() throws {
        let work: [String: String] = ["doejo_12_1_a.zip": "30", "poeed_14_3_a.zip": "30"]
        try useRoster(canvas().replacing(/"Roe.*\n/, with: ""))
        try grade(work)
        part = "Lab2B"
        try useRoster(canvas().replacing("jdoe", with: "jsmith"))
        try adjust("jdoe,all,points,-1,style", "aroe,all,excused,,leave")
        try grade(work)
        XCTAssertEqual(try results()["Doe"], "29")
        try merge([], to: grades, assignment: "Lab2B")
        options.roster = nil
        try merge([], to: grades)
        assertDidNotSay("unused")
    }
}
