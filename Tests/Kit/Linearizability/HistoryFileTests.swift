import Foundation
import Linearizability
import Sampling
import XCTest

/// History files are read exactly, and invalid input is rejected with its line number.
final class HistoryFileTests: XCTestCase {
    func testKeyValueLinesKeepEveryField() throws {
        let text = #"""
            {"client":1,"op":"get","key":"k \"\\/\n\u2028é","output":"","call":-9223372036854775808,"end":0}
            {"client":2,"op":"put","key":"","value":"</a>\r\n\u0000","call":3,"end":3}
            {"client":3,"op":"append","key":"x","value":"b","call":4}
            {"client":-4,"op":"get","key":"x","call":9223372036854775807}
            """#
        guard case .keyValue(let read) = try ParsedHistory(text: text).content else { return XCTFail("no store") }
        XCTAssertEqual(
            read.map(\.input),
            [
                .get(key: "k \"\\/\n\u{2028}é"), .put(key: "", value: "</a>\r\n\u{0}"), .append(key: "x", value: "b"),
                .get(key: "x"),
            ])
        XCTAssertEqual(read.map(\.output), [.value(""), .done, nil, nil])
        XCTAssertEqual(read.map(\.call), [.min, 3, 4, .max])
        XCTAssertEqual(read.map(\.end), [0, 3, nil, nil])
        XCTAssertEqual(read.map(\.client), [1, 2, 3, -4])
    }

    func testRegisterLinesKeepEveryField() throws {
        let text = """
            {"client":1,"op":"read","output":null,"call":1,"end":2}
            {"client":1,"op":"read","output":9223372036854775807,"call":3,"end":4}
            {"client":1,"op":"write","value":-9223372036854775808,"call":5,"end":6}
            {"client":1,"op":"cas","old":0,"new":1,"output":false,"call":7,"end":8}
            {"client":1,"op":"cas","old":1,"new":0,"call":9}
            {"client":2,"op":"read","call":9}
            """
        guard case .registers(let read, let model) = try ParsedHistory(text: text).content else {
            return XCTFail("no register")
        }
        func index(_ value: Int) throws -> Int { try XCTUnwrap(model.values.firstIndex(of: "\(value)")) }
        XCTAssertEqual(
            read.map(\.input.request),
            try [
                .read, .read, .write(index(.min)), .compareAndSet(old: index(0), new: index(1)),
                .compareAndSet(old: index(1), new: index(0)), .read,
            ])
        XCTAssertEqual(read.map(\.output), try [.value(0), .value(index(.max)), .done, .matched(false), nil, nil])
    }

    func testCRLFAndBlankLinesAreAccepted() throws {
        let lines = [
            "", #"{"client": 1, "op": "write", "value": 3, "call": 1, "end": null}"#, "  ",
            #"{"client":2,"op":"read","output":3,"call":2,"end":4}"#, "",
        ]
        XCTAssertEqual(try ParsedHistory(text: lines.joined(separator: "\r\n")).intervals, [[1, nil], [2, 4]])
        let log = "INFO  jepsen.util - 0\t:invoke\t:write\t4\r\nINFO  jepsen.util - 0\t:ok\t:write\t4\r\n"
        XCTAssertEqual(try ParsedHistory(text: log).intervals, [[1, 2]])
    }

    func testJepsenProcessNumbersBecomeClientIDs() throws {
        let log = """
            {:process 3, :type :invoke, :f :put, :key "x", :value "a"}
            {:process 3, :type :info, :f :put, :key "x", :value "a"}
            {:process 3, :type :invoke, :f :get, :key "x", :value nil}
            {:process 0, :type :invoke, :f :get, :key "x", :value nil}
            """
        guard case .keyValue(let history) = try ParsedHistory(text: log).content else { return XCTFail("no store") }
        XCTAssertEqual(history.map(\.client), [3, 1, 0])
    }

    func testErrorsReportReasonAndLine() {
        let good = #"{"client":1,"op":"get","key":"x","output":"","call":1,"end":2}"#
        let cases: [(text: String, line: Int, reason: String)] = [
            ("\n\nhello", 3, "this is not a history"),
            (good + "\n" + good.dropLast(9), 2, "not a complete JSON object"),
            (good + "\n[1]", 2, "not a complete JSON object"),
            (good + "\n" + String(repeating: "[", count: 100_000), 2, "not a complete JSON object"),
            ("{}", 1, "'client' is missing"),
            (good.replacing("\"call\":1", with: "\"call\":1e99"), 1, "'call'"),
            (good.replacing("\"call\":1", with: "\"call\":9223372036854775808"), 1, "'call'"),
            (good.replacing("\"call\":1", with: "\"call\":\"1\""), 1, "without quotes"),
            (good.replacing("\"call\":1", with: "\"call\":{}"), 1, "'call'"),
            (good.replacing("\"end\"", with: "\"ende\""), 1, "there is 'ende', but no 'end'"),
            (good.replacing(",\"end\":2", with: "").replacing("\"\"", with: "\"a\""), 1, "but no 'end'"),
            (good.replacing("\"output\":\"\",", with: ""), 1, "'output' is missing"),
            (good.replacing("\"get\"", with: "\"cat\""), 1, "'cat' is not an operation"),
            (
                good + "\n" + #"{"client":2,"op":"read","output":1,"call":1,"end":2}"#, 2,
                "the earlier ones are of key-value"
            ),
            (good.replacing("\"end\":2", with: "\"end\":0"), 1, "ends before its call"),
            (good + "\n\n" + good, 3, "while an earlier one of its own is open"),
            ("{:process 1, :type :ok, :f :get, :key \"x\", :value \"\"}", 1, "has not invoked"),
            (
                """
                INFO jepsen.util - 1 :invoke :read nil
                INFO jepsen.util - 1 :ok :write 3
                """, 2, "completes write, but invoked read on line 1"
            ),
        ]
        for (text, line, reason) in cases { assertRefused(Data(text.utf8), line, reason) }
        assertRefused(Data(good.utf8) + [10, 0xff, 0xfe, 10], 2, "not valid UTF-8")
        assertRefused(Data(good.utf8), 1, "a history of key-value, not of cas-register", model: .compareAndSetRegister)
    }

    func testAnEmptyFileIsAnEmptyHistoryOfAnyModel() throws {
        for text in ["", "\n \r\n"] {
            for model in [nil] + FileModel.allCases {
                let parsed = try ParsedHistory(text: text) { $0.model = model }
                guard case .empty = parsed.content else { return XCTFail(text) }
            }
        }
    }

    /// Truncated or mutated input must be parsed or rejected, and must never crash the reader.
    func testCorruptFilesDoNotCrashReader() {
        let files = [
            #"{"client":1,"op":"append","key":"x","value":"a","call":10,"end":25}"# + "\n"
                + #"{"client":2,"op":"get","key":"x","output":"a","call":10,"end":25}"#,
            #"{"client":1,"op":"cas","old":1,"new":-2,"output":true,"call":10,"end":25}"# + "\n"
                + #"{"client":2,"op":"read","output":null,"call":10,"end":25}"#,
            "{:process 1, :type :invoke, :f :put, :key \"x\", :value \"a\"}\n"
                + "{:process 1, :type :ok, :f :put, :key \"x\", :value \"a\"}",
            "INFO  jepsen.util - 1 :invoke :cas [1 2]\nINFO  jepsen.util - 1 :fail :cas [1 2]",
            ##"[#a.Op{:process 1 :type :invoke :f :write :value #{1.5 \a "\u00e9" #_ 2}} ; why"## + "\n]",
            #"[{"process":1,"type":"invoke","f":"cas","value":[0,[null,2.5e3]]}]"#,
        ].map { Array($0.utf8) }
        let bytes = Array("\"{}[]:,\\0-9e.\n\r\t \u{0}é".utf8)
        var dice = Dice(seed: 1)
        for file in files {
            for length in file.indices { assertReadOrRefused(Array(file[..<length])) }
            for _ in 0..<sampleSize(500, of: 5_000) {
                var damaged = file
                for _ in 0..<Int.random(in: 1...3, using: &dice) {
                    let place = Int.random(in: damaged.indices, using: &dice)
                    switch Int.random(in: 0..<3, using: &dice) {
                    case 0: damaged[place] = bytes.randomElement(using: &dice)!
                    case 1: damaged.insert(bytes.randomElement(using: &dice)!, at: place)
                    default: damaged.remove(at: place)
                    }
                }
                assertReadOrRefused(damaged)
            }
        }
    }

    private func assertReadOrRefused(_ bytes: [UInt8]) {
        do {
            _ = try ParsedHistory(bytes)
        } catch {
            let lines = 1 + bytes.count { $0 == 10 || $0 == 13 }
            XCTAssertTrue((1...lines).contains(error.line), "\(error)")
            XCTAssertFalse(error.reason.utf8.contains { $0 < 0x20 }, "\(error)")
        }
    }

    private func assertRefused(_ data: Data, _ line: Int, _ reason: String, model: FileModel? = nil) {
        let text = String(decoding: data.prefix(200), as: UTF8.self)
        XCTAssertThrowsError(try ParsedHistory(Array(data), options: ReadingOptions(model: model)), text) { error in
            guard let error = error as? HistoryFileError else { return XCTFail("\(error): \(text)") }
            XCTAssertEqual(error.line, line, text)
            XCTAssertTrue(error.reason.contains(reason), "\(error.reason): \(text)")
        }
    }
}
