import Foundation
import XCTest

@testable import RunRecord

final class FormatTests: XCTestCase {
    func testEveryLineIsJSON() throws {
        for line in sampleRecord().split(separator: UInt8(ascii: "\n")) {
            XCTAssertNoThrow(try JSONSerialization.jsonObject(with: Data(line)), String(decoding: line, as: UTF8.self))
        }
    }

    func testRecordValuesRoundTrip() throws {
        let values: [RecordValue] = [
            .none, .flag(true), .flag(false), .number(0), .number(-7), .number(.max), .number(.min), .text(""),
            .text("\"\\\n\t\u{0}<é…</script>"), .list([]), .list([.number(1), .list([.none])]), .fields([]),
            .fields([("b", .number(1)), ("a", .fields([("", .text("x"))]))]),
        ]
        let lines = RecordWriter()
        lines.line(.note, at: 12, on: "S0") { $0.append("values", .list(values)) }
        let event = try XCTUnwrap(RecordEvent(lines.bytes.dropLast()))
        XCTAssertEqual(event["values"], .list(values))
        XCTAssertEqual([event.time, 12], [12, event.time])
        XCTAssertEqual(event.machine, "S0")
    }

    /// `.majority([0, 1])` is coded as `{"majority": {"_0": [0, 1]}}`.
    func testSummaryOmitsLabelsOfUnnamedValues() {
        let voters = RecordValue.fields([("majority", .fields([("_0", .list([.number(0), .number(1)]))]))])
        XCTAssertEqual(RecordValue.fields([("voters", voters)]).brief, "voters (majority ([0, 1]))")
        XCTAssertEqual(RecordValue.fields([("_0", .text("x")), ("_id", .number(1))]).brief, "x, _id 1")
        func ofCase(_ name: String, _ value: RecordValue? = nil) -> RecordValue {
            .fields([(name, .fields(value.map { [("_0", $0)] } ?? []))])
        }
        XCTAssertEqual(ofCase("done", ofCase("put", ofCase("ok"))).brief, "done (put (ok))")
    }

    func testRecordCannotCloseScriptTag() {
        XCTAssertFalse(String(decoding: sampleRecord(), as: UTF8.self).contains("<"))
    }

    func testARunIsReadBack() throws {
        let run = try RecordedRun(reading: sampleRecord())
        XCTAssertEqual(run.header["seed"], .text("0x2a"))
        XCTAssertEqual(run.servers.map(\.group), ["S", "S"])
        XCTAssertEqual(run.messages[2]?.isReply, true)
        XCTAssertEqual(run.messages[1]?.body["term"], .number(1))
        XCTAssertEqual(run.failure?["kind"], .text("noLeader"))
        XCTAssertNil(try RecordedRun(reading: sampleRecord(verdict: false)).verdict)
    }

    func testInvalidRecordIsRefusedWithExplanation() {
        func refusal(_ text: String) -> String {
            do {
                _ = try RecordedRun(reading: Array(text.utf8))
                return "read"
            } catch {
                return "\(error)"
            }
        }
        let head = #"{"t":0,"kind":"run","version":1}"#
        XCTAssertTrue(refusal("").contains("not the record of a run"))
        XCTAssertTrue(refusal("hello").contains("not the record of a run"))
        XCTAssertTrue(refusal(#"{"t":0,"kind":"run","version":2}"#).contains("too new"))
        XCTAssertEqual(refusal(head + "\n{\"t\":0,\"kind\":\"start\"}\n{\"t\":"), "line 3 is not a valid record line.")
        XCTAssertEqual(refusal(head + "\n{\"t\":-1,\"kind\":\"start\"}"), "line 2 is not a valid record line.")
        // Event kinds from a later version are skipped.
        XCTAssertEqual(refusal(head + "\n{\"t\":0,\"kind\":\"later\"}"), "read")
    }

    /// A truncated or corrupted record is either read or refused, and never crashes the process.
    func testDamagedRecordsDoNotCrashReader() {
        let record = sampleRecord()
        for place in stride(from: 0, to: record.count, by: 7) {
            _ = try? RecordedRun(reading: Array(record[..<place]))
            var damaged = record
            damaged[place] = damaged[place] &* 31 &+ 7
            _ = try? RecordedRun(reading: damaged)
        }
    }
}
