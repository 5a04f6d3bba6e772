import JSONSyntax
import XCTest

@testable import Linearizability
@testable import LinearizabilityCore

/// The parsers of EDN and JSON.
final class SyntaxTests: XCTestCase {
    func testEveryEDNElementIsParsed() throws {
        let spellings: [(text: String, value: String)] = [
            ("[nil true false a/b -x + :k :a.b/c?]", "[nil true false a/b -x + :k :a.b/c?]"),
            ("(+1 -0 7N -9223372036854775808 9223372036854775808N)", "[1 0 7 \(Int.min) 9223372036854775808]"),
            ("[1.0 1.50M -2e3 1E-2 1e99]", "[1.0 1.5 -2000.0 0.01 1e99]"),
            (#"[\a \newline \u00e9 \( \é]"#, #"[\u0061 \u000a \u00e9 \u0028 \u00e9]"#),
            (#""a\"\\\t;\ud83d\ude00""#, #""a\"\\\u0009;😀""#),
            ("\"two\nlines\"", #""two\u000alines""#),
            ("{:b 1,,, :a #{3 2}}", "{:a #{2 3}, :b 1}"),
            ("[1; ] comment\n #_ 2 #_ #_ [3] 4 5 #_6]", "[1 5]"),
            (#"#inst "2020-01-01""#, #"#inst "2020-01-01""#),
            ("#a.B{:c[1]}", "#a.B {:c [1]}"),
            // Clojure's extensions to EDN.
            (#"#object[java.lang.Object 0x1f "x"]"#, #"#object [java.lang.Object 31 "x"]"#),
            (###"[3/2 ##-Inf #'a/b #"\d\"" #:n{:a 1}]"###, ###"[3/2 ##-Inf #var a/b #regex "\\d\\\"" {:n/a 1}]"###),
        ]
        for (text, value) in spellings { XCTAssertEqual(try edn(text).edn, value) }
    }

    func testMalformedEDNNamesItsLine() {
        let cases: [(text: String, line: Int, reason: String)] = [
            ("{:a\n[1 2}", 2, "missing ']'"), ("\n[{:a 1\n", 2, "missing '}'"), ("{:a 1\n:b}", 2, "odd number"),
            ("{:a\n\"b\n}", 2, "never closed"), (#"{:a "\q"}"#, 1, "after a backslash"),
            (#"{:a "\ud83d"}"#, 1, "surrogate"), (#"{:a "\u12"}"#, 1, "hexadecimal"), ("{:a 1x}", 1, "not a number"),
            (#"{:a \ab}"#, 1, "not a character"), ("{:a #<x>}", 1, "a tag"), ("{: 1}", 1, "keyword"),
            ("{:a #_}", 1, "expected a value"), ("[\n", 1, "missing ']'"),
            ("[{:process :nemesis :type :info :f :x}\n3]", 2, "operation in braces"),
        ]
        for (text, line, reason) in cases { assertRefused(text, at: line, reason) }
    }

    func testInputBeyondLimitsIsRejected() {
        for opener in ["[", "{:a ", "#{", "#t ", "#_"] {
            assertRefused("{:a " + String(repeating: opener, count: 100_000), at: 1, "limit of 128 levels")
        }
        assertRefused("{\"a\":" + String(repeating: "[", count: 100_000), at: 1, "limit of 128 levels")
        for start in ["{:a ", "{\"a\":"] {
            assertRefused(start + String(repeating: "1", count: 1001), at: 1, "limit of 1000 characters")
            assertRefused("\n" + start + "\"0123456789\"}", at: 2, "limit of 12 bytes") {
                $0.limits.operationBytes = 12
            }
        }
        let two = "0 :invoke :read nil\n1 :invoke :read nil"
        assertRefused(two, at: 2, "limit of 1;") { $0.limits.operations = 1 }
        assertRefused(two, at: 1, "limit of 10 bytes") { $0.limits.fileBytes = 10 }
    }

    func testPrintedValuesAreReadBack() throws {
        var dice = Dice(seed: 44)
        for _ in 0..<2_000 {
            let value = randomDatum(depth: 3, isJSON: false, &dice)
            // Compare the values by reflection, so that a bug in the printer cannot hide a bug in the parser.
            XCTAssertEqual(Array("\(try edn(value.edn))".utf8), Array("\(value)".utf8))
        }
    }

    func testJSONWrittenByFoundationIsParsed() throws {
        var dice = Dice(seed: 45)
        for round in 0..<2_000 {
            let value = randomDatum(depth: 3, isJSON: true, &dice)
            let encoder = JSONEncoder()
            encoder.outputFormatting = round.isMultiple(of: 2) ? [.prettyPrinted] : []
            var parser = JSONParser(HistoryScanner(Array(try encoder.encode(JSON(datum: value)))))
            XCTAssertEqual(Array("\(try parser.value(depth: 0))".utf8), Array("\(value)".utf8))
        }
    }

    func testDecimalsAreOrderedLikeTheirValues() throws {
        var dice = Dice(seed: 46)
        func random() throws -> (exact: DecimalNumber, approximate: Double) {
            let text =
                "\(Int.random(in: -30...30, using: &dice)).\(dice.next() % 20)e\(Int.random(in: -2...2, using: &dice))"
            return (try XCTUnwrap(DecimalNumber(Array(text.utf8)[...])), try XCTUnwrap(Double(text)))
        }
        for _ in 0..<5_000 {
            let a = try random()
            let b = try random()
            XCTAssertEqual(a.exact < b.exact, a.approximate < b.approximate)
            XCTAssertEqual(a.exact == b.exact, a.approximate == b.approximate)
            XCTAssertEqual(Double(a.exact.text), a.approximate)
        }
    }

    private func edn(_ text: String) throws -> Datum {
        var parser = EDNParser(HistoryScanner(Array(text.utf8)))
        return try parser.element()
    }

    /// Sets and maps get at most one entry, because the printer sorts them.
    private func randomDatum(depth: Int, isJSON: Bool, _ dice: inout Dice) -> Datum {
        let scalars = Array("a \"\\/\n\r\t\u{0}\u{7f};,#{]ée\u{301}\u{2028}😀".unicodeScalars)
        func scalar() -> Unicode.Scalar { scalars.randomElement(using: &dice)! }
        func text() -> Datum { .string((0..<dice.next() % 6).map { _ in String(scalar()) }.joined()) }
        func child() -> Datum { randomDatum(depth: depth - 1, isJSON: isJSON, &dice) }
        switch Int.random(in: (depth > 0 ? 0 : 2)..<(isJSON ? 7 : depth > 0 ? 12 : 10), using: &dice) {
        case 0: return .sequence((0..<dice.next() % 4).map { _ in child() })
        case 1: return .map((0..<dice.next() % 2).map { _ in (isJSON ? text() : child(), child()) })
        case 2: return .null
        case 3: return .bool(Bool.random(using: &dice))
        case 4: return .integer(Int(truncatingIfNeeded: dice.next()) >> (dice.next() % 64))
        case 5: return .number("\(Int.random(in: -99...99, using: &dice)).25")
        case 6: return text()
        case 7: return .keyword(["a", "a/b", "ok?", "é"].randomElement(using: &dice)!)
        case 8: return .symbol(["nile", "-", "a.b", "<="].randomElement(using: &dice)!)
        case 9: return .character(scalar())
        case 10: return .set([child()])
        default: return .tagged("my/tag", child())
        }
    }
}

private struct JSON: Encodable {
    let datum: Datum

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch datum {
        case .bool(let value): try container.encode(value)
        case .integer(let value): try container.encode(value)
        case .number(let text): try container.encode(Double(text))
        case .string(let text): try container.encode(text)
        case .sequence(let items): try container.encode(items.map(JSON.init))
        case .map(let entries):
            try container.encode(Dictionary(uniqueKeysWithValues: entries.map { ($0.scalarText!, JSON(datum: $1)) }))
        default: try container.encodeNil()
        }
    }
}
