import Foundation
import XCTest

@testable import Grading

/// From a roster and score sheets to the file that a course system imports.
final class GradebookTests: FolderTestCase {
    private func sheet(_ name: String, passes: Bool = true) -> ScoreSheet {
        let test = Exam.Test(name: "Lab2ATests.T/test", points: 8)
        var sheet = ScoreSheet(name, exam: Exam(tests: [test]), seeds: 1, notes: [])
        sheet.enter([test.name: Verdict(passes: passes ? 1 : 0, seeds: 1, nil)])
        sheet.isComplete = true
        return sheet
    }

    private func export(_ roster: String, _ sheets: [ScoreSheet], column: String? = nil) throws
        -> (rows: [String], report: [String])
    {
        try put("roster.csv", roster)
        let (csv, report) = try Gradebook(Roster("\(folder)/roster.csv"), column: column, labs: "Lab2A").export(sheets)
        return (csv.replacing("\u{feff}", with: "").components(separatedBy: "\r\n").dropLast(), report)
    }

    private let canvas = """
        Student,ID,SIS User ID,SIS Login ID,Section,Lab 2A (77),Quiz (78),Current Score
        ,,,,,Manual Posting,,
            Points Possible,,,,,100.00,5.00,(read only)
        "Doe, Jo",12,s13,jdoe,A,,4.00,80
        "Roe, Al",13,s14,aroe,A,50.00,3.00,60
        "Poe, Ed",14,s15,epoe,A,,,
        "Zoe, Bo",15,s16,bzoe,A,,,
        """

    func testCanvas() throws {
        var refused = sheet("roeal_13_2_lab")
        refused.obstacle = .refused(["no"])
        let sheets = [sheet("doejo_LATE_12_1_lab"), refused, sheet("poeed_99_3_lab"), sheet("bzoe", passes: false)]
        let (rows, report) = try export(canvas, sheets)
        XCTAssertEqual(
            rows,
            [
                "Student,ID,SIS User ID,SIS Login ID,Section,Lab 2A (77)", "Points Possible,,,,,100",
                "\"Doe, Jo\",12,s13,jdoe,A,100", "\"Zoe, Bo\",15,s16,bzoe,A,0",
            ])
        XCTAssertEqual(
            report,
            [
                "late: Doe, Jo (12)", "no submission: Poe, Ed (14)", "not on the roster: \"poeed_99_3_lab\"",
                "no grade: Roe, Al (13): refused", "scaled: 8 points here are 100 in the gradebook",
                "2 of 4 students have a grade in the column \"Lab 2A (77)\"",
            ])
        XCTAssertEqual(
            try export(canvas, sheets, column: "Raft").rows.prefix(3).map { $0.split(separator: ",").last },
            ["Raft", "8", "8"])
    }

    func testMoodle() throws {
        let header = "Identifier,Full name,Status,Grade,Maximum Grade,Last modified (grade),Feedback comments"
        let (rows, report) = try export(
            """
            \u{feff}\(header)
            "Participant 7","Jo Doe","Submitted for grading - 2 hours late",,10.00,-,"a ""b""
            c"
            "Participant 8","Jo Doe","No submission",3.00,10.00,-,
            """, [sheet("Jo Doe_7_assignsubmission_file_")])
        XCTAssertEqual(
            rows,
            [
                header, "Participant 7,Jo Doe,Submitted for grading - 2 hours late,10,10.00,-,\"a \"\"b\"\"\nc\"",
                "Participant 8,Jo Doe,No submission,3.00,10.00,-,",
            ])
        XCTAssertEqual(report.prefix(2), ["late: Jo Doe (Participant 7)", "no submission: Jo Doe (Participant 8)"])
    }

    func testBlackboardTakesTheLastAttempt() throws {
        let (rows, report) = try export(
            "Last Name,First Name,Username,Lab2A [Total Pts: 4 Score] |1\nDoe,Jo,j_doe,\nDoe,Al,doe,\n",
            [
                sheet("L_j_doe_attempt_2026-01-02-03-04-05_a", passes: false),
                sheet("L_j_doe_attempt_2026-01-03-00-00-00"),
            ]
        )
        XCTAssertEqual(rows.dropFirst(), ["Doe,Jo,j_doe,4", "Doe,Al,doe,"])
        XCTAssert(report[0].hasPrefix("duplicate: Jo Doe") && report[0].hasSuffix("the last attempt counts"))
    }

    func testTeamsNamesAndDoubts() throws {
        var team = sheet("submission_1")
        team.author = Author(students: [[.id("007")], [.id(""), .id("AL@example.edu")]])
        let (rows, report) = try export(
            "Name,ID,Email\nJo,7,\nAl,8,al@example.edu\nRenée Müller,9,\n"
                + "Ed Poe,10,\nEd Poe,11,\nBo,12,bo@example.edu\n",
            [team, sheet("muller, renee"), sheet("Ed Poe"), sheet("12"), sheet("bo", passes: false)])
        XCTAssertEqual(rows.map { $0.components(separatedBy: ",")[3] }, ["Lab2A", "8", "8", "8", "", "", ""])
        XCTAssertEqual(
            report.dropLast().map { $0.prefix { $0 != ":" } },
            ["ambiguous", "duplicate", "matched by name only", "no submission", "no submission", "no grade"])
    }

    func testRostersAsSpreadsheetsSaveThem() throws {
        let forms = [
            "Name;Student ID\r\n\"Doe, Jo\";7\r\n", "Class list, autumn\n\nName\tStudent ID\n\nDoe, Jo\t7\n\t\n",
            "sep=;\nName;Student ID;;\nDoe, Jo;7;;\n;;;", " Name , Student ID\r \"Doe, Jo\" , 7\r",
        ]
        for form in forms {
            XCTAssertEqual(try export(form, [sheet("7")]).rows, ["Name,Student ID,Lab2A", "\"Doe, Jo\",7,8"], form)
        }
    }

    func testRostersThatAreRefused() throws {
        let expected = [
            "Jo,7\nAl,8": "has no header", "Name,ID\n": "no students", "Name,ID\nDoe, Jo,7": ":2: the row has more",
            "Name,ID\n\n\"Jo,7\nAl,8": ":3: a quotation mark", "Name,ID\nJo,1.23E+08": "has rounded the ID",
            "PK\u{3}\u{4}": ".xlsx", "ID,Lab2A,Lab2A\n1,,": "--roster-column",
            "Student,ID,Section,Lab2A (1)\nPoints Possible,,,1E+02\nJo,7,A,": "not a number of points",
            "ID,Student,Section\n,Points Possible,\n7,Jo,A": "Canvas could not import it",
        ]
        for (roster, text) in expected {
            XCTAssertThrowsError(try export(roster, []), roster) {
                XCTAssertEqual(($0 as? Roster.Problem)?.sentence.contains(text), true, "\($0)")
            }
        }
    }

    func testTextStaysText() {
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
}
