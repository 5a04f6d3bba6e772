import Foundation
import XCTest

@testable import Bookkeeping
@testable import Grading

/// A grade is never stale, overwritten or lost.
final class ClassTests: ClassTestCase {
    private let two = ["al/a": "22", "jo/a": "30"]

    private func files(in path: String) -> [String] {
        (FileManager.default.subpaths(atPath: "\(folder)/\(path)") ?? []).sorted()
    }

    func testScoreTableShowsRefusedAndIncompleteSubmissions() {
        let exam = Exam(tests: [Exam.Test(name: "Lab2ATests.T/test", points: 5)])
        var evil = ScoreSheet("=cmd|'/c calc'!A1", exam: exam, seeds: 1, notes: [])
        evil.obstacle = .refused(["\"a\", b"])
        evil.isComplete = true
        let table = ClassTable(
            [evil, ScoreSheet("bob", exam: exam, seeds: 1, notes: [])].map { GradeRecord(sheet: $0) })
        XCTAssertEqual(
            table.csv.components(separatedBy: "\r\n"),
            [
                "submission,Lab2A,points,maximum,complete,remark,profile,severity,status,notes",
                "'=cmd|'/c calc'!A1,0,0,5,yes,\"Refused: \"\"a\"\", b\",\(evil.profileLabel),,refused,",
                "bob,,,5,no,grading did not finish,\(evil.profileLabel),,incomplete,", "",
            ])
        XCTAssert(table.text.contains("A1      -      -  Refused"), table.text)
        XCTAssert(table.text.contains("-      -  incomplete"), table.text)
    }

    func testANoteOnSeveralSubmissionsAppearsOnce() throws {
        let records = ["al", "bo", "cy"].map { name in
            var sheet = ScoreSheet(name, exam: Exam(tests: []), seeds: 1, notes: [])
            sheet.intakeNotes = ["it is Go.", name == "al" ? "it has a backup." : "it has no store."]
            return GradeRecord(sheet: sheet, basis: basis)
        }
        XCTAssertEqual(
            ClassTable(records).text.split(separator: "\n").filter { $0.contains("note") },
            [
                "    note: it has a backup.", "note on 2 submissions: it has no store.",
                "note on each submission: it is Go.",
            ])
    }

    func testScoreTableReportsSafetyCap() {
        let tests = [Exam.Test(name: "Lab2ATests.T/a", points: 95), Exam.Test(name: "Lab2ATests.T/b", points: 5)]
        var sheet = ScoreSheet("al", exam: Exam(tests: tests), seeds: 1, notes: [])
        let failure = Ledger.Failure(kind: "twoLeaders", message: "", question: nil, section: nil, severity: .safety)
        sheet.enter([tests[0].name: TestResult(passes: 1, seeds: 1, nil)])
        sheet.enter([tests[1].name: TestResult(passes: 0, seeds: 1, failure)])
        sheet.isComplete = true
        let csv = ClassTable([GradeRecord(sheet: sheet)]).csv
        XCTAssert(csv.hasSuffix("not 95. That takes 10 from Lab2A.\",\(sheet.profileLabel),safety,graded,\r\n"), csv)
    }

    func testChangingFormatReplacesOldReports() throws {
        try grade(two)
        format = .junit
        try grade()
        XCTAssertEqual(files(in: "Grades/reports"), ["al.xml", "jo.xml"])
    }

    func testARecordIsReusedOnlyIfNothingChanged() throws {
        try grade(two)
        try grade()
        XCTAssertEqual(ran, [])
        assertSaid("no earlier grade of Lab2A changed")
        var values = ["1", "1", "1", "1", "1"]
        for (index, name) in ["the tests", "the kit", "the seeds", "the limits", "the profile or the options"]
            .enumerated()
        {
            values[index] = "2"
            basis = .init(
                submission: "", tests: values[0], graders: .init(folders: [], in: ""), kit: values[1], seeds: values[2],
                limits: values[3], rules: values[4])
            try grade()
            XCTAssertEqual(ran, ["al", "jo"])
            assertSaid("2 submissions graded again, because \(name) changed")
        }
        isForced = true
        try grade()
        XCTAssertEqual(ran, ["al", "jo"])
    }

    func testChangedGradesAreListedAndTheOldOnesKept() throws {
        try grade(two)
        try grade(["al/a": "30", "jo/a": "30"])
        XCTAssertEqual(ran, ["al"])
        assertSaid("changed: Lab2A of al: 22 of 30 -> 30 of 30 (the submission changed)")
        XCTAssertEqual(try lines("Grades/changes.csv").count, 2)
        let old = try JSONDecoder().decode(GradeRecord.self, from: Data(text("Grades/history/Lab2A/al.1.json").utf8))
        XCTAssertEqual(old.sheet.points, 22)
    }

    func testGradeChangeIsListedAfterInterruptedGrading() throws {
        try grade(two)
        try put("Grades/adjustments.csv", "this stops the run after the tests")
        XCTAssertThrowsError(try grade(["al/a": "0", "jo/a": "30"]))
        try shell("rm Grades/adjustments.csv")
        try grade()
        assertSaid("changed: Lab2A of al: 22 of 30 -> 0 of 30")
    }

    func testChangingPointsRescoresWithoutRerunningTests() throws {
        try grade(two)
        points = [10, 10]
        try grade()
        XCTAssertEqual(ran, [])
        assertSaid("changed: Lab2A of al: 22 of 30 -> 10 of 20 (the points changed)")
        points = [10]
        try grade()
        XCTAssertEqual(ran, [])
        points = [10, 10]
        try grade()
        assertSaid("because a test was added")
    }

    func testGradingSecondPartKeepsGradesOfFirst() throws {
        try useRoster("Username\nal\njo\n")
        try grade(two)
        part = "Lab2B"
        try grade(["al/a": "30", "jo/a": "0"])
        XCTAssertEqual(files(in: "Grades/reports"), ["Lab2B", "Lab2B/al.txt", "Lab2B/jo.txt", "al.txt", "jo.txt"])
        try merge([grades], to: "\(folder)/Merged")
        for name in ["Grades", "Merged"] {
            XCTAssertEqual(
                try lines("\(name)/scores.csv").map { $0.prefix(14) },
                ["submission,Lab", "al,22,30,52,60", "jo,30,0,30,60,"])
            XCTAssertEqual(try lines("\(name)/gradebook.csv"), ["Username,Lab2A,Lab2B", "al,22,30", "jo,30,0"])
        }
        part = "Lab2A"
        try grade(two)
        XCTAssertEqual(ran, [])
    }

    func testCanvasAssignmentsGetSeparateGradebookColumns() throws {
        try useRoster(canvas())
        try grade(["doejo_12_1_a.zip": "22"])
        part = "Lab2B"
        try grade(["doejo_12_5_a.zip": "30"])
        XCTAssertEqual(try lines("Grades/gradebook.csv")[0].suffix(13), "Section,Lab2B")
        XCTAssertEqual(try lines("Grades/history/gradebook-Lab2A.1.csv").last?.suffix(3), ",22")
        try useRoster(canvas())
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(try lines("Merged/gradebook.csv").map { $0.suffix(6) }, [",Lab2B", ",30,30", ",22,30"])
        try useRoster(moodle())
        assertProblem("--assignment with Lab2A or Lab2B") { try merge([grades], to: "\(folder)/Merged") }
    }

    func testAReplacedSubmissionNoLongerCounts() throws {
        try useRoster(canvas())
        try grade(["doejo_12_1_a.zip": "22", "roeal_13_2_a.zip": "30"])
        try merge([grades], to: "\(folder)/Merged")
        try grade(["doejo_LATE_12_5_a.zip": "30"])
        assertSaid("Lab2A of Doe, Jo (12): 22 of 30 -> 30 of 30", "Lab2A of Roe, Al (13): 30 of 30 -> no grade")
        try merge([grades], to: "\(folder)/Merged")
        for name in ["Grades", "Merged"] {
            XCTAssertEqual(try lines("\(name)/gradebook.csv").dropFirst(2), ["\"Doe, Jo\",12,s13,jdoe,A,30"])
            XCTAssertEqual(files(in: "\(name)/reports"), ["doejo_LATE_12_5_a.txt"])
            XCTAssertEqual(files(in: "\(name)/records").count, 3)
            XCTAssertEqual(try lines("\(name)/scores.csv").map { $0.prefix(7) }, ["submiss", "doejo_L", "roeal_1"])
        }
    }

    func testMergeKeepsNewerRecord() throws {
        try grade(["al/a": "22"], to: "\(folder)/First")
        try grade(["al/a": "30"], to: "\(folder)/Second")
        for (name, order) in ["A": ["First", "Second"], "B": ["Second", "First"]] {
            try merge(order.map { "\(folder)/\($0)" }, to: "\(folder)/\(name)")
            XCTAssertEqual(try lines("\(name)/scores.csv")[1].prefix(5), "al,30")
            assertSaid("22 of 30")
        }
        basis = .init(
            submission: "", tests: "1", graders: .init(folders: [], in: ""), kit: "1", seeds: "other", limits: "1",
            rules: "1")
        try grade(["jo/a": "30"])
        try merge([grades], to: "\(folder)/A")
        assertSaid("mixed: the submissions of Lab2A were not graded alike; they differ in the seeds")
    }

    func testHandEditedScoreTableIsArchivedAndReported() throws {
        try grade(two)
        let edited = try text("Grades/scores.csv").replacing("al,22,22", with: "al,22,25")
        try put("Grades/scores.csv", edited)
        try grade()
        assertSaid("edited: scores.csv had the row \"al,22,25", "adjustments.csv")
        XCTAssertEqual(try text("Grades/history/scores.1.csv"), edited)
    }

    func testLegacyFolderOpensWithoutDataLoss() throws {
        let stored = URL(fileURLWithPath: #filePath + "/../../../Project/Compatibility/Grades").standardized.path
        try FileManager.default.copyItem(atPath: stored, toPath: grades)
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(try text("Merged/reports/carol.txt"), try text("Grades/reports/carol.txt"))
        isForced = true
        try grade(["bob/a": "refused", "carol/a": "22"])
        assertSaid("Lab2A of carol: 0 of 94 -> 22 of 30")
        XCTAssertEqual(
            FileManager.default.contents(atPath: "\(grades)/history/Lab2A/carol.1.json"),
            FileManager.default.contents(atPath: "\(stored)/records/carol.json"))
    }

    func testADamagedRecordIsNeverSkippedSilently() throws {
        try grade(two)
        try put("Grades/records/al.json", "{")
        assertProblem("al.json is damaged") { try merge([grades], to: "\(folder)/Merged") }
        try grade()
        XCTAssertEqual(ran, ["al"])
    }
}
