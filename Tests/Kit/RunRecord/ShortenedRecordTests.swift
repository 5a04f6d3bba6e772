import XCTest

@testable import RunRecord

/// Records that are shortened to fit into a page.
final class ShortenedRecordTests: XCTestCase {
    func testShorteningRecordDropsOnlyEarlierMessages() throws {
        let record = sampleRecord()
        XCTAssertEqual(ShortenedRecord.lines(of: record, limit: record.count), record)
        let short = try RecordedRun(reading: ShortenedRecord.lines(of: record, limit: record.count - 100))
        let whole = try RecordedRun(reading: record)
        let kinds: Set<RecordKind> = [.send, .receive, .lost, .held, .gap]
        XCTAssertEqual(
            short.events.filter { !kinds.contains($0.kind!) }.map(\.time),
            whole.events.filter { !kinds.contains($0.kind!) }.map(\.time))
        XCTAssertEqual(short.events.filter { $0.kind == .gap }.count, 1)
        XCTAssertLessThan(short.events.count, whole.events.count)
        XCTAssertNotNil(short.events.first { $0.kind == .lost })
    }

    func testTheRemainingLinesKeepTheirNumbers() {
        let record = sampleRecord()
        let short = ShortenedRecord.lines(of: record, limit: record.count - 100)
        XCTAssertLessThanOrEqual(short.count, record.count - 100)
        let lines = [record, short].map {
            String(decoding: $0, as: UTF8.self).split(separator: "\n", omittingEmptySubsequences: false)
        }
        XCTAssertEqual(lines[0].count, lines[1].count)
        XCTAssert(zip(lines[0], lines[1]).allSatisfy { $0 == $1 || $1.isEmpty || $1.contains("gap") })
    }
}
