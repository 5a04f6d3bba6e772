import XCTest

@testable import RunRecord

final class SideBySideTests: XCTestCase {
    func testMergedRecordHasBothRunsInTimeOrder() throws {
        let record = try SideBySide.record(of: sampleRecord(), and: sampleRecord(), marked: "ref ")
        let both = try RecordedRun(reading: record)
        let one = try RecordedRun(reading: sampleRecord())
        XCTAssertEqual(both.servers.map(\.name), ["S0", "S1", "ref S0", "ref S1"])
        XCTAssertEqual(both.servers.map(\.group), ["S", "S", "ref S", "ref S"])
        XCTAssertEqual(both.messages.count, 2 * one.messages.count)
        XCTAssertEqual(both.events.map(\.time), both.events.map(\.time).sorted())
        // Every event appears twice, except the verdict.
        XCTAssertEqual(both.events.count, 2 * one.events.count - 1)
        XCTAssertEqual(both.failure?["kind"], .text("noLeader"))
        for event in both.events {
            guard let message = both.message(of: event), let machine = event.machine else { continue }
            XCTAssertEqual(message.from.hasPrefix("ref "), machine.hasPrefix("ref "))
            XCTAssertEqual(message.to.hasPrefix("ref "), machine.hasPrefix("ref "))
        }
    }

    func testMergedRecordUsesVerdictOfFailedRun() throws {
        let passed = RecordWriter()
        passed.line(.run, at: 0, on: nil) { $0.append("version", .number(1)) }
        passed.line(.verdict, at: 20_000_000, on: nil) { $0.append("passed", .flag(true)) }
        let record = try SideBySide.record(of: passed.bytes, and: sampleRecord(), marked: "ref ")
        let failure = try XCTUnwrap(RecordedRun(reading: record).failure)
        XCTAssertEqual(failure["on"], .list([.text("ref S0")]))
    }

    func testInvalidRecordIsRefused() {
        XCTAssertThrowsError(try SideBySide.record(of: Array("{}".utf8), and: sampleRecord(), marked: "ref "))
    }
}
