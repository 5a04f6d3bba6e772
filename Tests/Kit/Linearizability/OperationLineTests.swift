import Foundation
import Linearizability
import XCTest

/// JSON lines with one whole operation each.
final class OperationLineTests: XCTestCase {
    func testFractionalTimesAreScaledExactly() throws {
        let parsed = try ParsedHistory(text: staleRead("1797768000", "1797768000.000000001", "1.797768000000000002e9"))
        let epoch = 1_797_768_000_000_000_000
        XCTAssertEqual(parsed.intervals, [[epoch, epoch + 1], [epoch + 2, epoch + 2]])
        XCTAssertEqual(parsed.times, TimeUnit(size: 1_000_000_000))
        XCTAssertEqual(try parsed.isLinearizable(), false)
        XCTAssertEqual(try ParsedHistory(text: staleRead("-0.5", "1.50", "15e-1")).isLinearizable(), true)
    }

    func testTimesOfTooManyDigitsKeepTheirOrder() throws {
        let parsed = try ParsedHistory(text: staleRead("0.30000000000000004", "1000", "1000.00000000000000000001"))
        XCTAssertEqual(parsed.intervals, [[1, 2], [3, 3]])
        XCTAssertEqual(parsed.warnings.count, 1)
    }

    func testNumericValuesAreAcceptedAndExtraFieldsWarn() throws {
        let parsed = try ParsedHistory(
            text: """
                {"client":1,"op":"put","key":7,"value":1.50,"call":1,"end":2,"node":{"id":[1]}}
                {"client":1,"op":"get","key":7,"output":1.5,"call":3,"end":4,"node":null,"ok":true}
                {"client":1,"op":"get","key":"z","output":null,"call":5,"end":6}
                """)
        XCTAssertEqual(parsed.descriptions, [#"put(7, "1.5")"#, #"get(7) → "1.5""#, #"get(z) → """#])
        XCTAssertEqual(parsed.warnings, ["Ignored fields: 'node', 'ok'."])
    }

    func testTheKeyOfARegisterIsNotAnExtraField() throws {
        let text = """
            [{"client":1,"op":"write","key":"a","value":1,"call":1,"end":2},
             {"client":1,"op":"read","key":"b","output":null,"call":3,"end":4}]
            """
        XCTAssertEqual(try ParsedHistory(text: text).isLinearizable(), true)
    }

    func testMisnamedEndFieldIsRejected() throws {
        let put = #"{"client":1,"op":"put","key":"x","value":"a","call":1,"return":2"#
        assertRefused(put + "}", at: 1, "there is 'return', but no 'end'")
        XCTAssertEqual(try ParsedHistory(text: put + #","end":null}"#).intervals, [[1, nil]])
    }

    func testAnOperationThatFailedNeverCountsAsDone() throws {
        let put = #"{"client":1,"op":"put","key":"x","value":"error","call":1,"#
        let signs = [
            #""ok":false"#, #""Success":0"#, #""error":"ErrWrongLeader""#, #""timed_out":true"#, #""status":"FAILED""#,
            #""type":"info""#, #""output":false"#, #""status":"aborted""#, #""status":503"#,
        ]
        for sign in signs {
            assertRefused(put + sign + #","end":2}"#, at: 1, "an operation with an 'end' counts as done")
        }
        XCTAssertEqual(try ParsedHistory(text: put + #""ok":false}"#).intervals, [[1, nil]])
        let harmless = #""ok":true,"error":null,"err":"OK","timeout":500,"status":"ok","end":2}"#
        let get = #"{"client":1,"op":"get","key":"x","output":"error","call":3,"end":4}"#
        XCTAssertEqual(try ParsedHistory(text: put + harmless + "\n" + get).isLinearizable(), true)
    }

    func testErrorNamesTheTruncatedLine() {
        assertRefused("\n{\"client\":1,\n{\"client\":2}", at: 2, "this is not a complete JSON object: on line 3")
    }

    func testRandomHistoriesRoundTrip() throws {
        var dice = Dice(seed: 47)
        let pieces = ["a", "\"", "\\", "\n", "\u{0}", "\u{e9}", "e\u{301}", "😀", "\u{feff}", "1"]
        func text() -> String { (0..<dice.next() % 4).map { _ in pieces.randomElement(using: &dice)! }.joined() }
        let history = (0..<1_000).map { client in
            let call = Int(truncatingIfNeeded: dice.next())
            let end = Bool.random(using: &dice) ? Int.random(in: call...Int.max, using: &dice) : nil
            let requests: [(KeyValueModel.Input, KeyValueModel.Output)] = [
                (.get(key: text()), .value(text())), (.put(key: text(), value: text()), .done),
                (.append(key: text(), value: text()), .done),
            ]
            let (input, output) = requests.randomElement(using: &dice)!
            return ClientOperation(client: client, input: input, output: end.map { _ in output }, call: call, end: end)
        }
        let lines = try history.map { operation in
            var line = Line(client: operation.client, call: operation.call, end: operation.end)
            switch operation.input {
            case .get(let key): (line.op, line.key) = ("get", key)
            case .put(let key, let value): (line.op, line.key, line.value) = ("put", key, value)
            case .append(let key, let value): (line.op, line.key, line.value) = ("append", key, value)
            }
            if case .value(let value) = operation.output { line.output = value }
            return String(decoding: try JSONEncoder().encode(line), as: UTF8.self)
        }
        let parsed = try ParsedHistory(text: lines.joined(separator: "\n"))
        guard case .keyValue(let read) = parsed.content else { return XCTFail("this is not a key/value history") }
        XCTAssertEqual(read.map(\.input), history.map(\.input))
        XCTAssertEqual(read.map(\.output), history.map(\.output))
        XCTAssertEqual(parsed.intervals, history.map { [$0.call, $0.end] })
    }

    private struct Line: Encodable {
        let client, call: Int
        let end: Int?
        var op, key, value, output: String?
    }

    /// A put, and then a get that misses it.
    private func staleRead(_ call: String, _ end: String, _ readTime: String) -> String {
        """
        {"client":1,"op":"put","key":"x","value":"a","call":\(call),"end":\(end)}
        {"client":2,"op":"get","key":"x","output":"","call":\(readTime),"end":\(readTime)}
        """
    }
}
