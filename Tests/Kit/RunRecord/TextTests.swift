import XCTest

@testable import RunRecord

final class TextTests: XCTestCase {
    private func lines(width: Int = 100, isColoured: Bool = false, _ change: (inout RecordFilter) -> Void = { _ in })
        throws
        -> [String]
    {
        var filter = RecordFilter()
        change(&filter)
        let run = try RecordedRun(reading: sampleRecord())
        return ColumnText(run, width: width, isColoured: isColoured, only: filter.machines).lines(filter)
    }

    func testAShortenedListKeepsItsLength() {
        let list = RecordValue.list([.number(1), .number(2), .text("… 9 more …"), .number(12), .number(13)])
        XCTAssertEqual(list.brief, "[1, … 11 more …, 13]")
    }

    func testEachServerHasAColumn() throws {
        let lines = try lines()
        XCTAssertEqual(lines[0].split(separator: " "), ["S0", "S1"])
        let column = try XCTUnwrap(lines[0].range(of: "S1")).lowerBound.utf16Offset(in: lines[0])
        let crash = try XCTUnwrap(lines.first { $0.contains("CRASHES") })
        XCTAssertEqual(try XCTUnwrap(crash.range(of: "CRASHES")).lowerBound.utf16Offset(in: crash), column)
        XCTAssertTrue(crash.hasPrefix("0.003200 "))
    }

    func testNoLineIsLongerThanTheTerminal() throws {
        for width in [40, 60, 100] {
            for line in try lines(width: width) { XCTAssertLessThanOrEqual(line.count, width, line) }
        }
    }

    func testLevelsAndFiltersSelectLines() throws {
        XCTAssertEqual(
            try lines { $0.levels = [.faults] }.dropFirst().map { $0.split(separator: " ").last },
            ["starts", "starts", "CRASHES"])
        XCTAssertEqual(try lines { $0.text = "SCRIPT" }.count, 2)
        XCTAssertEqual(try lines { $0.last = 1 }.count, 2)
        XCTAssertEqual(try lines { $0.term = 9 }.count, 1)
        XCTAssertTrue(try lines { $0.index = 1 }.contains { $0.contains("log 1 of term [1]") })
        XCTAssertTrue(try lines { $0.times = 0...1_000_000 }.allSatisfy { !$0.contains("CRASHES") })
        XCTAssertFalse(try lines { $0.machines = ["S1"] }.contains { $0.contains("LEADER") })
    }

    func testEntriesCoveredBySnapshotAreNotListed() throws {
        let run = try RecordedRun(reading: sampleOfSnapshot())
        let lines = ColumnText(run, width: 100, isColoured: false, only: []).lines(RecordFilter())
        XCTAssertTrue(lines.contains { $0.hasSuffix("  snapshot up to 6") }, "\(lines)")
    }

    func testColoursAppearOnlyWhenEnabled() throws {
        XCTAssertFalse(try lines().joined().contains("\u{1b}"))
        XCTAssertTrue(try lines(isColoured: true).joined().contains("\u{1b}[1;31mCRASHES\u{1b}[0m"))
    }

    func testAnEntryAndAShortenedIDAreFound() throws {
        let record = """
            {"t":0,"kind":"run","version":1}
            {"t":0,"kind":"machine","on":"S1","server":true}
            {"t":0,"kind":"send","on":"S0","to":"S1","id":1,"rpc":"A","body":{"e":[{"term":2,"id":"0x12345"},\
            "… 2 more …",{"term":3,"id":"b"}]}}
            {"t":1,"kind":"receive","on":"S1","id":1}
            {"t":1,"kind":"state","on":"S1","state":{"log":{"from":5,"terms":[2,2,2,3]}},"cause":3}
            {"t":2,"kind":"state","on":"S1","state":{"log":{"from":9,"terms":[0,3]},"snapshotIndex":10}}
            """
        let run = try RecordedRun(reading: Array(record.utf8))
        XCTAssertEqual(
            [4, 5, 6, 8, 10].flatMap { run.entries(at: $0, on: []) },
            [
                #"Entry 5 of term 2: (term: 2, id: "0x12345")"#,
                "Entry 6 of term 2: no recorded message shows its command",
                #"Entry 8 of term 3: (term: 3, id: "b")"#,
            ])
        var byIndex = RecordFilter()
        byIndex.index = 6
        XCTAssert(ColumnText(run, width: 200, isColoured: false).lines(byIndex).joined().contains("<-S0 A"))
        for (text, lines) in [("0x...345", 2), ("345...0x", 1)] {
            var filter = RecordFilter()
            filter.text = text
            XCTAssertEqual(ColumnText(run, width: 200, isColoured: false).lines(filter).count, lines)
        }
    }
}
