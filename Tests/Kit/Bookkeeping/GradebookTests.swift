import Foundation
import XCTest

@testable import Bookkeeping
@testable import Grading

/// From a roster and score sheets to the file that a course system imports.
final class GradebookTests: ClassTestCase {
    private let all = ["doejo_12_1_a.zip": "30", "roeal_13_2_a.zip": "22", "poeed_14_3_a.zip": "30"]

    private func export(_ roster: String, _ files: [String: String]) throws -> [String] {
        try useRoster(roster)
        try grade(files)
        return try lines("Grades/gradebook.csv")
    }

    func testCanvasExportScalesGradesAndOmitsUngradedStudents() throws {
        let files = ["doejo_12_1_a.zip": "22", "roeal_13_2_a.zip": "refused"]
        XCTAssertEqual(
            try export(canvas().replacing("30.00", with: "100.00"), files),
            [
                "Student,ID,SIS User ID,SIS Login ID,Section,Lab 2A (77)", "Points Possible,,,,,100",
                "\"Doe, Jo\",12,s13,jdoe,A,73.33",
            ])
        assertSaid(
            "no submission: Poe, Ed (14)", "no grade: Roe, Al (13): refused",
            "scaled: 30 points here are 100 in the gradebook",
            "1 of 3 students have a grade in the column \"Lab 2A (77)\"; import")
        options.column = "Raft"
        XCTAssertEqual(try export(canvas(), files).map { $0.split(separator: ",").last }, ["Raft", "30", "22"])
    }

    func testMoodleMaximumGradeMayHaveThreeDecimals() throws {
        let rows = try export(moodle().replacing("10.00", with: "100.000"), ["Jo Doe_7_assignsubmission_file/a": "22"])
        XCTAssertEqual(rows.last, "Participant 7,Jo Doe,73.33,100.000,-")
    }

    func testMoodleFeedbackIsNotImported() throws {
        XCTAssertEqual(
            try export(moodle(), ["Jo Doe_7_assignsubmission_file_/a.zip": "30"]),
            ["Identifier,Full name,Grade,Maximum grade,Last modified (grade)", "Participant 7,Jo Doe,10,10.00,-"])
    }

    func testUnrelatedBlackboardColumnsAreNotImported() throws {
        let header = "Last Name,Username,Lab2A [Total Pts: 60 Score] |1"
        XCTAssertEqual(
            try export("\(header),Quiz [Total Pts: 5 Score] |2\nDoe,jo,Needs Grading,4\nRoe,al,,3\n", ["jo/a": "22"]),
            [header, "Doe,jo,44"])
    }

    func testBrightspaceExportKeepsEndOfLineColumnLast() throws {
        let title = "Lab 2A Points Grade <Numeric MaxPoints:100 Weight:10>"
        XCTAssertEqual(
            try export("Username,\(title),Quiz Points Grade,End-of-Line Indicator\n#jo,,4,#\n", ["jo/a": "22"]),
            ["Username,\(title),End-of-Line Indicator", "#jo,73.33,#"])
        try shell("rm -r Grades")
        XCTAssertEqual(
            try export("Username,End-of-Line Indicator\n#jo,#\n", ["jo/a": "22"]),
            ["Username,Lab2A Points Grade,End-of-Line Indicator", "#jo,22,#"])
    }

    func testManuallyEnteredGradesAreKeptByDefault() throws {
        let roster = canvas(["EX", "26.00", "30.00"])
        XCTAssertEqual(try export(roster, all).dropFirst(2), ["\"Poe, Ed\",14,s15,epoe,A,30"])
        assertSaid("kept: Doe, Jo (12) has EX", "kept: Roe, Al (13) has 26", "to enter 22, pass --overwrite")
        options.overwrites = true
        XCTAssertEqual(try export(roster, all).dropFirst(2).map { $0.suffix(9) }, ["aroe,A,22", "epoe,A,30"])
        assertSaid("kept: Doe, Jo (12) has EX", "replaced: Roe, Al (13): 26 will become 22")
    }

    func testAWaivedPenaltyIsNotImportedAgainInSilence() throws {
        _ = try export(canvas(), all)
        try adjust("jdoe,Lab2A,points,-6,late")
        _ = try export(canvas(["30", "22", "30"]), all)
        assertSaid("; import ")
        // Either the instructor has restored the 30, or has forgotten that import.
        for _ in 1...2 {
            XCTAssertFalse(try export(canvas(["30.00", "22", "30"]), all).joined().contains("Doe"))
            assertNeedsAttention("lowered: Doe, Jo (12) has 30 in the gradebook (a score of 30), not 24")
        }
        try confirming { try grade() }
        XCTAssertEqual(try lines("Grades/gradebook.csv").last?.suffix(9), "jdoe,A,24")
    }

    func testPreviouslyExportedGradeIsReplaced() throws {
        _ = try export(canvas(), ["roeal_13_2_a.zip": "22"])
        let better = ["roeal_13_5_a.zip": "30"]
        for _ in 1...2 {
            XCTAssertEqual(try export(canvas(["", "22.00", ""]), better).last?.suffix(2), "30")
            assertSaid("22 will become 30")
        }
        // After the second import, the instructor types the first grade again.
        _ = try export(canvas(["", "30.00", ""]), better)
        XCTAssertEqual(try export(canvas(["", "22.00", ""]), better).count, 2)
        _ = try export(canvas(["", "30.00", ""]), ["roeal_13_6_a.zip": "refused"])
        try confirming(codes("old roster")) { try grade() }
        assertSaid("stale: Roe, Al (13) has 30")
    }

    func testRosterAcceptsSpreadsheetCSVDialects() throws {
        let forms = [
            "Name;Student ID\r\n\"Doe, Jo\";7\r\n", "Class list, autumn\n\nName\tStudent ID\n\nDoe, Jo\t7\n\t\n",
            "sep=;\nName;Student ID;;\nDoe, Jo;7;;\n;;;", " Name , Student ID\r \"Doe, Jo\" , 7\r",
        ]
        for form in forms {
            XCTAssertEqual(try export(form, ["7/a": "30"]), ["Name,Student ID,Lab2A", "\"Doe, Jo\",7,30"], form)
        }
    }

    func testMalformedRostersAreRejected() throws {
        let expected = [
            "Jo,7\nAl,8": "has no header", "Name,ID\n": "no students", "Name,ID\nDoe, Jo,7": ":2: the row has more",
            "Name,ID\n\n\"Jo,7\nAl,8": ":3: a quotation mark", "Name,ID\nJo,1.23E+08": "has rounded the ID",
            "PK\u{3}\u{4}": ".xlsx", "ID,Lab2A,Lab2A\n1,,": "--roster-column",
            "Student,ID,Section,Lab2A (1)\nPoints Possible,,,1E+02\nJo,7,A,": "not a number of points",
            "Student,ID,Section,Lab2A (1)\nPoints Possible,,,100.000\nJo,7,A,": "is ambiguous",
            "Username,Lab2A [Total Pts: 30 Percentage] |1\n7,": "primary display to Score",
            "ID,Student\n,Points Possible\n7,Jo": "Canvas could not import it",
        ]
        for (roster, text) in expected {
            assertProblem(text) { _ = try export(roster, ["7/a": "30"]) }
            assertProblem(text) {
                try useRoster(roster)
                try preview()
            }
        }
    }

    func testCSVFormulasAndXMLMarkupAreEscaped() {
        for text in ["a\"\u{301},=1+1,b", "a,\u{301}b", "a\r\nb", "=\u{301}1", "a;=1+1", "a;\"=1+1", "@a\n+1"] {
            let csv = String(String.UnicodeScalarView(CSV.text(of: [[text, "end"]]).unicodeScalars.dropLast(2)))
            XCTAssertEqual(CSV.rows(of: csv, separator: ",").map(\.cells.count), [2], csv)
            for separator: Unicode.Scalar in [",", ";"] {
                let starts = CSV.rows(of: csv, separator: separator).flatMap(\.cells).compactMap(\.unicodeScalars.first)
                XCTAssertFalse(starts.contains(where: "=+-@".unicodeScalars.contains), csv)
            }
        }
        XCTAssertEqual(JUnitSheet.escaped("<\u{301}\"\u{301}&\u{301}"), "&lt;\u{301}&quot;\u{301}&amp;\u{301}")
    }

    func testAStudentKeepsGradesCorrectionsAndWarningsUnderANewName() throws {
        try put("Grades/matching.csv", "submission,student\nx,Jo Doe (jo)")
        try put("Grades/adjustments.csv", "student,assignment,kind,value,reason\njo,all,points,-1,style")
        _ = try export("Name,Username,ID,Lab2A\nJo Doe,jo,7,\n", ["x/a": "22"])
        XCTAssertEqual(try export("ID,Name,Username,Lab2A\n7,Jo Roe,jo,21\n", ["x/a": "30"]).last, "7,Jo Roe,jo,21")
        assertSaid("written for another submission")
        XCTAssertEqual(try lines("Grades/changes.csv").count, 2)
        XCTAssertEqual(try export("Name,Username,Lab2A\nJo Poe,jo,21\n", ["x/a": "22"]).last, "Jo Poe,jo,21")
        XCTAssertEqual(try export("Name,Username,Lab2A\nJo Doe,jo,25\n", ["x/a": "22"]).last, "Jo Doe,jo,25")
        for rows in ["Jo Doe,jd\nAl Doe,jo", "Al Roe,jo"] {
            assertProblem("is not on the roster") { _ = try export("Name,Username\n" + rows, ["x/a": "22"]) }
        }
    }

    func testTheOrderAndCaseOfColumnsDoNotMatter() throws {
        let rosters = [
            "Username,Lab2A [Total Pts: 60 Score] |1,Quiz\njdoe,,4",
            "Username,Lab2A Points Grade <Numeric MaxPoints:60>,End-of-Line Indicator\n#jdoe,,#", canvas(),
        ]
        func cells(_ rows: [[String]]) throws -> [[String]] {
            defer { try? shell("rm -r Grades") }
            return try export(CSV.text(of: rows), ["jdoe/a": "22"]).map {
                $0.lowercased().components(separatedBy: ",").sorted()
            }
        }
        for rows in rosters.map({ CSV.rows(in: Data($0.utf8)) }) {
            XCTAssertEqual(try cells([rows[0].map { $0.uppercased() }] + rows.dropFirst()), try cells(rows))
            XCTAssertEqual(try cells(rows.map { $0.reversed() }), try cells(rows))
        }
        _ = try export("ID,Section,Student\n,,Points Possible\n7,A,Jo", ["Jo/a": "22"])
        XCTAssertEqual(try lines("Grades/gradebook.csv").first, "Student,ID,Section,Lab2A")
    }

    func testWithoutARosterAGradeIsNamedAfterTheAttemptThatCounts() throws {
        let names = (1...2).map { "Lab2A_jo_attempt_2027-03-0\($0)-10-00-00_a" }
        try put("Grades/adjustments.csv", "student,assignment,kind,value,reason\n\(names[0]),all,points,-1,style")
        try grade(["\(names[0]).zip": "22"])
        try grade(["\(names[0]).zip": "22", "\(names[1]).zip": "30"])
        XCTAssertEqual(try values(of: "Lab2A"), [names[1]: "29 of 30"])
        assertSaid("there is a new attempt", "written for another submission")
    }

    func testWhateverIsNotAppliedIsNamed() throws {
        try useRoster("Username\nal\njo\n")
        for name in ["Lab2A", "Lab2B"] {
            part = name
            try grade(["jo/a": "22"])
        }
        let header = "student,assignment,kind,value,reason\n"
        try useRoster("Username,Lab2A\nal,\ned,\njo,5\n")
        try put("Grades/adjustments.csv", header + "al,Lab2A,points,2,bonus")
        try merge([], to: grades)
        assertSaid("not applied without a score", "kept: jo has 5")
        try put("Grades/adjustments.csv", header + "jo,Lab2A,points,2,bonus")
        try grade()
        assertSaid("to enter 24, pass --overwrite [Lab2A]")
    }

    func testNoImportIsAdvisedIfAChangedGradeMissesItsCell() throws {
        for (cell, work, option) in [("25", "30", " --overwrite"), ("EX", "30", ""), ("22", "broken", "")] {
            try shell("rm -rf Grades")
            options.overwrites = false
            _ = try export(canvas(), ["doejo_12_1_a.zip": "22"])
            _ = try export(canvas([cell, "", ""]), ["doejo_12_1_a.zip": work])
            assertDidNotSay("; import")
            let end: String = option.isEmpty ? "--roster FILE" : "--assignment Lab2A --overwrite"
            XCTAssertEqual(output.last?.hasSuffix("--to \(grades) \(end)"), true, "\(output)")
            assertSaid(option.isEmpty ? "by hand: the file cannot set Lab2A of Doe" : "to enter 30")
            options.roster = nil
            try merge([], to: grades)
            assertDidNotSay("; import")
            options.overwrites = !option.isEmpty
            if option.isEmpty { try useRoster(canvas([cell == "EX" ? cell : "", "", ""])) }
            try merge([], to: grades, assignment: "Lab2A")
            assertSaid("\(option.isEmpty ? 0 : 1) of 3 students", option.isEmpty ? "is empty" : "; import")
        }
    }

    func testOneCommandOverwritesTheCellsOfSeveralAssignments() throws {
        for name in ["Lab2A", "Lab2B"] {
            part = name
            _ = try export("Username,Lab2A,Lab2B\njo,1,2\n", ["jo/a": "22"])
        }
        options.roster = nil
        try adjust("jo,all,points,1,bonus")
        try merge([], to: grades)
        assertSaid("lacks 2 changed grades", "--to \(grades) --overwrite")
        options.overwrites = true
        try merge([], to: grades)
        XCTAssertEqual(try lines("Grades/gradebook.csv").last, "jo,23,23")
    }

    func testARepeatedRosterDoesNotHideAWithdrawnGrade() throws {
        _ = try export(canvas(), all)
        try grade(["doejo_12_1_a.zip": "30"])
        try confirming { try grade() }
        assertSaid("lacks 2 changed grades")
        try grade()
        assertSaid("lacks 2 changed grades", "Clear the cell there, or keep the grade with a score in adjustments.csv.")
    }

    func testAClearedCellIsNotFilledUnannounced() throws {
        _ = try export(canvas(), all)
        _ = try export(canvas(["30", "", "30"]), all)
        assertSaid("lacks 1 exported grade of Lab2A")
        _ = try export(canvas(["30", "22", "30"]), all)
        XCTAssertEqual(attention, [])
    }

    func testAnExcuseInMoodleIsRequestedOnce() throws {
        try adjust("Jo Doe,2A,excused,,ill", "Al Roe,2A,score,0,absent")
        _ = try export(moodle(), ["Ed Poe_9_assignsubmission_file/a": "22"])
        assertSaid("excused: Jo Doe (Participant 7)")
        assertSaid("gradebook.csv, and enter each new excuse by hand")
        try merge([], to: grades, assignment: "Lab2A")
        XCTAssertEqual(attention, [])
        assertDidNotSay("by hand")
        try adjust("Ed Poe,2A,excused,,ill", "Al Roe,2A,score,0,absent")
        try merge([], to: grades, assignment: "Lab2A")
        assertNeedsAttention("Ed Poe (Participant 9) to excused")
        assertSaid("export the grading worksheet of Lab2A again")
    }

    func testAPossibleCopyOfAnOldRosterNamesTheEditThatItLacks() throws {
        for cell in ["", "25", ""] { _ = try export(canvas([cell, "", ""]), all) }
        try merge([], to: grades)
        assertNeedsAttention("may be an old export. It lacks the 25")
        assertSaid("is not ready")
        XCTAssertFalse(try text("Grades/gradebook.csv").contains("Doe"))
        try confirming { try merge([], to: grades) }
        XCTAssertEqual(try lines("Grades/gradebook.csv").dropFirst(2).first?.suffix(9), "jdoe,A,30")
    }

    /// A course system keeps a cell that the file omits, whereas the instructor's own table would get the old value.
    func testAnOlderFoldersRostersDisagreeAboutAnEdit() throws {
        for (header, expected) in [("Student,ID,Section", []), ("Name,ID,Room", ["jo,12,A,22,22"])] {
            try shell("rm -rf Grades")
            try adjust("all,all,matched,by name,checked")
            let points = header.hasPrefix("Student") ? "Points Possible,,,30,30\n" : ""
            for (lab, cell) in [("Lab2A", "5"), ("Lab2B", "")] {
                part = lab
                _ = try export("\(header),Lab2A,Lab2B\n\(points)jo,12,A,\(cell),\n", ["jo/a": "22"])
            }
            for roster in [nil, options.roster] {
                let old: GradesFolder = try GradesFolder(grades)
                old.state.exports = ExportLog()
                try old.save()
                options.roster = roster
                try merge([], to: grades, assignment: "Lab2A")
                XCTAssertEqual(try lines("Grades/gradebook.csv").filter { $0.hasPrefix("jo") }, expected)
            }
        }
    }

    func testAMatchByNameIsANoteInBrightspace() throws {
        let roster: String = "OrgDefinedId,Last Name,First Name,End-of-Line Indicator\n#012,Doe,Jo,#\n"
        _ = try export(roster, ["1-9 - Jo Doe - Feb 8, 2027 915 PM - a.zip": "22"])
        assertSaid("note: matched by name only")
        XCTAssertEqual(attention, [])
    }

    func testNeitherAPracticeLabNorANewExportNeedsAttention() throws {
        try grade(all)
        part = "Lab2B"
        _ = try export(canvas(), all)
        try adjust("12,2A,points,-1,style")
        try grade()
        assertDidNotSay("run labs merge")
        try adjust()
        try useRoster(canvas().replacing("4.00", with: "5.00"))
        try merge([], to: grades)
        XCTAssertEqual(attention, [])
    }

    func testARepeatedRosterDoesNotUndoOverwriting() throws {
        try useRoster("Username,Lab2A\njo,10\n")
        for overwrites in [true, false] {
            options.overwrites = overwrites
            try grade(["jo/a": "22"])
            XCTAssertEqual(try lines("Grades/gradebook.csv").last, "jo,22")
        }
    }
}
