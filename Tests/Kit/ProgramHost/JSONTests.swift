import Foundation
import Wire
import XCTest

@testable import ProgramHost

final class JSONTests: XCTestCase {
    private func parse(_ bytes: [UInt8]) throws -> JSON {
        try bytes.withUnsafeBufferPointer { try ProgramDialect.value(of: $0) }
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
