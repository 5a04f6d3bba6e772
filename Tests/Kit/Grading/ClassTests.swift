import Foundation
import XCTest

@testable import Grading

final class ClassTests: FolderTestCase {
    func testTheTable() {
        let exam = Exam(tests: [Exam.Test(name: "Lab2ATests.T/test", points: 5)])
        var evil = ScoreSheet("=cmd|'/c calc'!A1", exam: exam, seeds: 1, notes: [])
        (evil.obstacle, evil.isComplete) = (.refused(["\"a\", b"]), true)
        let table = ClassTable([evil, ScoreSheet("bob", exam: exam, seeds: 1, notes: [])])
        XCTAssertEqual(
            table.csv.components(separatedBy: "\r\n"),
            [
                "submission,Lab2A,points,maximum,complete,remark,profile,severity,status,notes",
                "'=cmd|'/c calc'!A1,0,0,5,yes,\"Refused: \"\"a\"\", b\",standard 2,,refused,",
                "bob,0,0,5,no,,standard 2,,incomplete,", "",
            ])
        XCTAssert(table.text.contains("A1      -      -  Refused"), table.text)
        XCTAssert(table.text.contains("0      0  incomplete"), table.text)
    }

    func testEachHasOneReportInTheFormatThatWasAskedForLast() throws {
        let records = try ClassRecords(folder)
        let sheet = ScoreSheet("bob", exam: Exam(tests: []), seeds: 1, notes: [])
        for format in [SheetFormat.text, .junit] { try records.report(sheet, of: "bob", as: format) }
        XCTAssertEqual(try FileManager.default.contentsOfDirectory(atPath: "\(folder)/reports"), ["bob.xml"])
        XCTAssertEqual(
            FileManager.default.contents(atPath: "\(folder)/reports/bob.xml"), try SheetFormat.junit.render(sheet))
    }

    func testRecordsAreKeptUntilSomethingChanges() throws {
        let records = try ClassRecords(folder)
        let exam = Exam(tests: [Exam.Test(name: "Lab2ATests.T/test", points: 5)])
        var sheet = ScoreSheet("bob", exam: exam, seeds: 1, notes: [])
        try records.keep(sheet, of: "bob", fingerprint: "1")
        XCTAssertNil(records.sheet(of: "bob", fingerprint: "1"))
        sheet.isComplete = true
        try records.keep(sheet, of: "bob", fingerprint: "1")
        XCTAssertEqual(records.sheet(of: "bob", fingerprint: "1"), sheet)
        XCTAssertNil(records.sheet(of: "bob", fingerprint: "2"))
        let merged = try ClassRecords("\(folder)/merged")
        try merged.merge(folder)
        XCTAssertEqual(merged.sheets, [sheet])
    }
}
