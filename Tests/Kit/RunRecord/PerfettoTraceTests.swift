import Foundation
import XCTest

@testable import RunRecord

/// Checks the export against the parsing rules in Perfetto's source code (google/perfetto, src/trace_processor:
/// sorter/trace_sorter.h for the order of events, importers/common/flow_tracker.cc for the arrows).
final class PerfettoTraceTests: XCTestCase {
    private struct Event: Decodable {
        let ph: String
        let name: String
        let tid: Int
        let ts: Double
        let dur: Double?
        let id: Int?

        var start: Int { Int((ts * 1000).rounded()) }
        var end: Int { start + Int(((dur ?? 0) * 1000).rounded()) }
    }

    private struct Trace: Decodable {
        let traceEvents: [Event]
    }

    func testEachArrowLeadsFromItsSendToItsArrival() throws {
        let events = try export(burst())
        // All slices of a timestamp are opened before its arrows, and an arrow binds to the topmost open slice.
        func slice(of flow: Event) -> String? {
            events.filter { $0.ph == "X" && $0.tid == flow.tid && ($0.start..<$0.end).contains(flow.start) }
                .sorted { ($0.start, $1.end) < ($1.start, $0.end) }.last?.name
        }
        let starts = events.filter { $0.ph == "s" }
        let ends = events.filter { $0.ph == "f" }
        XCTAssertEqual(starts.map(\.id), ends.map(\.id))
        XCTAssertEqual(starts.map(slice), ["->S1 First", "->S1 Second", "->S1 Second", "->S0 Third"])
        for (start, end) in zip(starts, ends) {
            XCTAssertLessThan(start.start, end.start)
            let arrival = try XCTUnwrap(slice(of: end))
            XCTAssertTrue(arrival.contains(end.name) && !arrival.hasPrefix("->"), "\(end.name) ends at \(arrival)")
        }
    }

    func testSlicesOfAThreadDoNotOverlap() throws {
        for record in [burst(), sampleRecord(), sampleOfClients()] {
            let slices = try export(record).filter { $0.ph == "X" }.sorted { ($0.tid, $0.start) < ($1.tid, $1.start) }
            XCTAssertGreaterThan(slices.count, 5)
            for (earlier, later) in zip(slices, slices.dropFirst()) where earlier.tid == later.tid {
                XCTAssertLessThan(earlier.start, earlier.end, earlier.name)
                XCTAssertLessThan(earlier.end, later.start, earlier.name)
            }
        }
    }

    func testExportShiftsOnlySimultaneousEvents() throws {
        let sends = try export(burst()).filter { $0.ph == "X" && $0.name.hasPrefix("->") }
        XCTAssertEqual(sends.map(\.ts), [1000, 1001, 2002])
    }

    func testTheRolesOfAServerShareOneRow() throws {
        let roles = try export(sampleRecord()).filter { $0.ph == "X" && $0.name.hasPrefix("S0 ") }
        XCTAssertEqual(roles.map(\.name), ["S0 candidate term 1", "S0 leader term 1"])
        XCTAssertEqual(Set(roles.map(\.tid)).count, 1)
    }

    private func export(_ record: [UInt8]) throws -> [Event] {
        let json = PerfettoTrace.json(of: try RecordedRun(reading: record))
        return try JSONDecoder().decode(Trace.self, from: Data(json)).traceEvents
    }

    /// Messages that leave or arrive at the same instant; one arrives twice, and one takes no time.
    private func burst() -> [UInt8] {
        let lines = RecordWriter()
        lines.line(.run, at: 0, on: nil) { $0.append("version", .number(1)) }
        func send(_ id: Int, _ rpc: String, from: String, to: String, at time: UInt64) {
            lines.line(.send, at: time, on: from) { line in
                line.append("id", .number(id))
                line.append("to", .text(to))
                line.append("rpc", .text(rpc))
            }
        }
        func receive(_ id: Int, on machine: String, at time: UInt64) {
            lines.line(.receive, at: time, on: machine) { $0.append("id", .number(id)) }
        }
        send(1, "First", from: "S0", to: "S1", at: 1_000_000)
        send(2, "Second", from: "S0", to: "S1", at: 1_000_000)
        receive(1, on: "S1", at: 1_500_000)
        receive(2, on: "S1", at: 2_000_000)
        receive(2, on: "S1", at: 2_000_000)
        send(3, "Third", from: "S1", to: "S0", at: 2_000_000)
        receive(3, on: "S0", at: 2_000_000)
        return lines.bytes
    }
}
