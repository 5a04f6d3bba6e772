import Foundation
import XCTest

@testable import RunRecord

/// Checks the export against the parsing rules in ShiViz's source code (DistributedClocks/shiviz: js/shiviz.js for an
/// upload, js/model/parser.js for the events, js/model/modelGraph.js for the clocks).
final class ShiVizLogTests: XCTestCase {
    private struct Event {
        let text: String
        let host: String
        let clock: [String: Int]
    }

    func testExportHasEveryEventWithValidVectorClock() throws {
        let run = try RecordedRun(reading: sampleRecord())
        let events = try upload(ShiVizLog.text(of: run))
        XCTAssertEqual(events.count, run.events.count { $0.machine != nil && $0.kind != .lost })
        var clocks: [String: [String: Int]] = [:]
        for event in events {
            let before = clocks[event.host] ?? [:]
            XCTAssertEqual(event.clock[event.host], (before[event.host] ?? 0) + 1, event.text)
            for (host, count) in before { XCTAssertGreaterThanOrEqual(event.clock[host] ?? 0, count) }
            clocks[event.host] = event.clock
            for (host, count) in event.clock { XCTAssertLessThanOrEqual(count, clocks[host]?[host] ?? 0) }
        }
        // S0's last event follows S1's vote, and S1's crash follows S0's candidacy.
        XCTAssertEqual(clocks["S0"]?["S1"], 5)
        XCTAssertEqual(clocks["S1"]?["S0"], 3)
    }

    func testTextIsNeverTakenForAClockOrALineBreak() throws {
        let lines = RecordWriter()
        lines.line(.run, at: 0, on: nil) { $0.append("version", .number(1)) }
        let notes = ["", #"S9 {"S9": 7}"#, "a\r\nb\rc\u{2028}d\u{2029}e"]
        for note in notes { lines.line(.note, at: 0, on: "the \"test\"") { $0.append("text", .text(note)) } }
        let events = try upload(ShiVizLog.text(of: try RecordedRun(reading: lines.bytes)))
        XCTAssertEqual(events.map(\.clock), (1...3).map { ["the--test-": $0] })
        XCTAssertEqual(events.last?.text, #""a  b c d e""#)
    }

    /// The first line of an uploaded file is the expression for an event, and the second separates executions.
    private func upload(_ file: String) throws -> [Event] {
        let parts = file.split(separator: "\n", maxSplits: 2, omittingEmptySubsequences: false)
        XCTAssertEqual(parts[1], "", "one execution needs no delimiter")
        for group in ["event", "host", "clock"] where !parts[0].contains("(?<\(group)>") {
            XCTFail("the expression has no group '\(group)'")
            return []
        }
        let expression = try NSRegularExpression(pattern: "^\(parts[0])$", options: .anchorsMatchLines)
        let log = parts[2].trimmingCharacters(in: .whitespacesAndNewlines)
        return try expression.matches(in: log, range: NSRange(log.startIndex..., in: log)).map { match in
            func group(_ name: String) -> String { NSString(string: log).substring(with: match.range(withName: name)) }
            let clock = try JSONDecoder().decode([String: Int].self, from: Data(group("clock").utf8))
            return Event(text: group("event"), host: group("host"), clock: clock)
        }
    }
}
