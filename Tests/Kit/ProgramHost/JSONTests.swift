import Foundation
import Wire
import XCTest

@testable import ProgramHost

final class JSONTests: XCTestCase {
    private func parse(_ bytes: [UInt8]) throws -> JSON {
        JSON(wire: try bytes.withUnsafeBufferPointer { try JSON.wire(ofLine: $0) })
    }

    private func foundation(_ text: String) throws -> NSObject? {
        try JSONSerialization.jsonObject(with: Data("[\(text)]".utf8)) as? NSObject
    }

    private let samples = [
        #"{"type":"vote","term":3,"data":"vote","command":"","Data":"AR==","none":null,"flags":[true,false]}"#,
        "[0,127,128,255,256,-1,-256,-257,9007199254740992,-9007199254740992,1.5,-2.5e-7,[],{}]",
        #" { "é\n" : "\"\\\/\u00e9\ud83d\ude00<" , "" : [ 1 , 2 ] } "# + "\r",
        #"["\#(String(repeating: "ab+/", count: 5000))","\#(String(repeating: "a b", count: 50))"]"#,
    ]

    func testAProgramGetsBackWhatItWrote() throws {
        for sample in samples {
            let value = try parse(Array(sample.utf8))
            let delivered = JSON(wire: value.wire).description
            XCTAssertEqual(delivered, value.description)
            XCTAssertEqual(try XCTUnwrap(foundation(delivered)), try foundation(sample), sample)
        }
    }

    /// Checks that the conversions in one pass agree with the tree.
    /// - Returns: whether the line was converted in one pass.
    @discardableResult
    private func compare(_ line: [UInt8]) -> Bool {
        guard let wire = line.withUnsafeBufferPointer(JSON.quickWire) else { return false }
        let tree = try? line.withUnsafeBufferPointer { try ProgramDialect.value(of: $0) }
        let text = String(decoding: line, as: UTF8.self)
        XCTAssertEqual(wire, tree?.wire, text)
        XCTAssertEqual(JSON(wire: wire).description, tree?.description, text)
        XCTAssertEqual(JSON(wire: wire).unfolded.description, tree?.description, text)
        return true
    }

    func testOnePassGivesWhatTheTreeGives() {
        let long = String(repeating: "ab+/", count: 16)
        let lines = [
            samples[0], samples[1], #" { "a" : "\"\\\/\u00e9\ud83d<é" , "b" : [ 007 , -0 , +1 , 1e2 , 0.5 ] } "#,
            #"{"data":"AQ==","Data":"A\/8=","command":["AQ=="],"Command":{"a":"AQ==","b":{"a":1},"c":"AQID"}}"#,
            #"{"\#(long)":"\#(long)","b":"\#(long.dropFirst(4))","c":"\#(long)AR==","d":999999999999999}"#,
            String(repeating: "[", count: 32) + "0.5" + String(repeating: "]", count: 32),
            "[false,false,false,0.5,0.5,-1.2345678901234567e-300]",
        ]
        let replacements = Array(#"{}[]",:\ =-+.019abeu<"#.utf8) + [0, 9, 0x0b, 0x1f, 0x7f, 0xc3]
        for line in lines.map({ Array($0.utf8) }) {
            XCTAssert(compare(line), String(decoding: line, as: UTF8.self))
            for index in line.indices {
                let (before, after) = (Array(line[..<index]), Array(line[(index + 1)...]))
                compare(before)
                compare(before + after)
                for byte in replacements {
                    compare(before + [byte] + after)
                    compare(before + [byte, line[index]] + after)
                }
            }
        }
    }

    func testEachKindOfValueHasItsBytesInSwift() throws {
        struct Sample: Encodable {
            let flags: [Bool?] = [true, false, nil]
            let numbers = [0, 127, 128, -1, -257, 1 << 53]
            let fraction = 0.5
            let texts = [63, 64, 200].map { String(repeating: "-", count: $0) }
            let data: [UInt8] = [1, 2]
        }
        let texts = Sample().texts.map { #""\#($0)""# }.joined(separator: ",")
        let line =
            #"{"flags":[true,false,null],"numbers":[0,127,128,-1,-257,9007199254740992],"fraction":0.5,"#
            + #""texts":[\#(texts)],"data":"AQI="}"#
        let wire = try WireEncoder().encode(Sample())
        XCTAssertEqual(try parse(Array(line.utf8)).wire, wire)
        XCTAssertEqual(JSON(wire: wire).description, line)
    }

    func testAFieldIsFoundRemovedAndAddedInPlace() throws {
        let value = try parse(Array(#"{"a":[{"type":1},0.5,-300],"type":"vote","b":{"c":"d"}}"#.utf8))
        XCTAssertEqual(value["type"]?.text, "vote")
        XCTAssertEqual(value["b"]?["c"]?.text, "d")
        XCTAssertEqual(value["a"]?.list?.last?.integer, -300)
        XCTAssertNil(value["c"] ?? value["a"]?["type"])
        XCTAssertEqual(value["b"]?.wire(without: "type"), value["b"]?.wire)
        XCTAssertEqual(
            JSON(("type", .text("call")), followedByFieldsOf: value.wire(without: "type")).description,
            #"{"type":"call","a":[{"type":1},0.5,-300],"b":{"c":"d"}}"#)
    }

    func testBase64IsFoundationsWithOneSpelling() {
        for count in [0, 1, 2, 3, 4, 5, 256] {
            let bytes = (0..<count).map { UInt8(255 - $0) }
            XCTAssertEqual(Base64.text(of: bytes), Data(bytes).base64EncodedString())
            XCTAssertEqual(Base64.bytes(in: Data(bytes).base64EncodedString()), bytes)
        }
        for text in ["A", "AQ", "AQ=", "AR==", "AQJ=", "A===", "====", "AQ=A", "AQ==AQID", "AQ-_", "AQI\n", "AQé"] {
            XCTAssertNil(Base64.bytes(in: text), text)
        }
    }

    func testAMessageHasTheBytesOfTheSameStructInSwift() throws {
        struct Entry: Encodable {
            let term: Int
            let command: [UInt8]
        }
        let entries = [Entry(term: 300, command: [UInt8](repeating: 7, count: 5000)), Entry(term: -5, command: [1])]
        let text = entries.map { #"{"term":\#($0.term),"command":"\#(Data($0.command).base64EncodedString())"}"# }
        XCTAssertEqual(
            try parse(Array("[\(text.joined(separator: ","))]".utf8)).wire, try WireEncoder().encode(entries))
    }

    func testSpellingsOfOneValueAreEqual() throws {
        let spellings = [
            "[100000.0,1.0E8,-2e0,250e-1,-0.0]": "[100000,100000000,-2,25,0]",
            #""a\ud83d""#: "\"a\u{fffd}\"", #""\ude00\ud83d\n""#: "\"\u{fffd}\u{fffd}\\n\"",
            #""\ud83d\ud83d\ude00\ud83d\u0041""#: "\"\u{fffd}😀\u{fffd}A\"",
        ]
        for (text, usual) in spellings {
            XCTAssertEqual(try parse(Array(text.utf8)).wire, try parse(Array(usual.utf8)).wire, text)
        }
        for text in ["1.5", "9007199254740993.0", "1e300"] { XCTAssertNil(try parse(Array(text.utf8)).integer, text) }
    }

    func testARepeatedKeyIsRefusedInAnObjectOfAnySize() throws {
        for count in [1, 15, 16, 17, 1000] {
            let fields = (0..<count).map { #""k\#($0)":{"k0":0}"# }.joined(separator: ",")
            XCTAssertNoThrow(try parse(Array(#"{\#(fields),"\u00e9":1,"e\u0301":2}"#.utf8)))
            for key in [0, count - 1] {
                XCTAssertThrowsError(try parse(Array(#"{"a":[1,{\#(fields),"\u006b\#(key)":1}]}"#.utf8))) {
                    XCTAssertEqual(($0 as? ProgramDialect.Mistake)?.clause, #"repeats the key "k\#(key)""#)
                }
            }
        }
    }

    func testAMistakeIsReportedWithItsColumn() throws {
        let nested = String(repeating: "[", count: 33) + String(repeating: "]", count: 33)
        XCTAssertNoThrow(try parse(Array(nested.utf8)))
        let clauses = [
            "got an event": "is not JSON", "[1 2]": #"at column 4 (expected ',' or ']', found "2]")"#,
            "[9007199254740993]": "at column 2 (an integer needs more than 53 bits)",
            "[\(nested)]": "at column 34 (values are nested deeper than the limit of 32 levels)",
            #"[1,"a"#: "at column 4 (a string is never closed)", "[0x1e]": #"at column 2 ("0x1e" is not a JSON value)"#,
            "[\"a\tb\"]": "at column 4 (a string has a control character)",
        ]
        for (line, clause) in clauses {
            XCTAssertThrowsError(try parse(Array(line.utf8)), line) {
                XCTAssert(($0 as? ProgramDialect.Mistake)?.clause.hasSuffix(clause) == true, "\($0)")
            }
        }
    }

    func testDamagedLinesAreRefusedWithoutATrap() throws {
        let wrong = [
            "", "hello", "{", #"{"a":1,}"#, "[1 2]", "{} {}", #"{'a':1}"#, #""\x""#, #""\ud83d\u12""#, "NaN", "1e999",
            "-",
            "9007199254740993", "18446744073709551616", String(repeating: "[", count: 100_000), "\"a\tb\"",
        ]
        for line in wrong.map({ Array($0.utf8) }) + [[0x22, 0xff, 0x22]] {
            XCTAssertThrowsError(try parse(line), String(decoding: line.prefix(40), as: UTF8.self))
        }
        for sample in samples.prefix(3).map({ Array($0.trimmingCharacters(in: .whitespacesAndNewlines).utf8) }) {
            for length in 0..<sample.count { XCTAssertThrowsError(try parse(Array(sample.prefix(length)))) }
        }
    }
}
