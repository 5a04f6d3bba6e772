import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// Values as traces show them.
final class OneLineTests: XCTestCase {
    private struct Entry {
        var term: Int
        var command: [UInt8]
    }

    private enum Answer {
        case yes
        case number(Int)
        case both(Int, text: String)
        case entry(Entry)
        case labelled(term: Int)
    }

    private final class Box { let value = 1.5 }

    func testScalarsAreFormattedAsLiterals() {
        XCTAssertEqual(oneLine(42), "42")
        XCTAssertEqual(oneLine(true), "true")
        XCTAssertEqual(oneLine("abc"), "\"abc\"")
        XCTAssertEqual(oneLine("a\nb"), "\"a\\nb\"")
    }

    func testBytesAreShownAsTextOrCount() {
        XCTAssertEqual(oneLine(Array("x = 1".utf8)), "'x = 1'")
        XCTAssertEqual(oneLine([0, 255] as [UInt8]), "2 bytes")
        XCTAssertEqual(oneLine([] as [UInt8]), "0 bytes")
        XCTAssertEqual(oneLine(Data("abc".utf8)), "'abc'")
        XCTAssertEqual(oneLine(Data()), "0 bytes")
    }

    func testLongTextIsClipped() {
        let text = String(repeating: "a", count: 41)
        let start = String(repeating: "a", count: 30)
        XCTAssertEqual(oneLine(text), "\"\(start)… (41 characters)\"")
        XCTAssertEqual(oneLine(Array(text.utf8)), "'\(start)… (41 characters)'")
        XCTAssertEqual(oneLine(String(text.dropLast())), "\"\(text.dropLast())\"")
    }

    func testCollectionsAreFormattedAndAbbreviated() {
        XCTAssertEqual(oneLine([] as [Int]), "[]")
        XCTAssertEqual(oneLine([] as [Entry]), "[]")
        XCTAssertEqual(oneLine([1, 2, 3]), "[1, 2, 3]")
        XCTAssertEqual(oneLine(Array(1...9)), "[1, … 7 more …, 9]")
        XCTAssertEqual(oneLine(["b": 2, "a": 1]), "[\"a\": 1, \"b\": 2]")
        XCTAssertEqual(oneLine(Set([5])), "[5]")
    }

    func testOptionalsAreUnwrapped() {
        XCTAssertEqual(oneLine(nil as Int? as Any), "nil")
        XCTAssertEqual(oneLine(7 as Int? as Any), "7")
        XCTAssertEqual(oneLine([] as [Int]? as Any), "[]")
        XCTAssertEqual(oneLine(Array("abc".utf8) as [UInt8]? as Any), "'abc'")
    }

    func testStructsClassesAndTuplesShowTheirFields() {
        XCTAssertEqual(oneLine(Entry(term: 2, command: Array("go".utf8))), "Entry(term: 2, command: 'go')")
        XCTAssertEqual(oneLine([Entry(term: 2, command: [])]), "[Entry(term: 2, command: 0 bytes)]")
        XCTAssertEqual(oneLine(Box()), "Box(value: 1.5)")
        XCTAssertEqual(oneLine((1, name: "a")), "(1, name: \"a\")")
    }

    func testEnumsShowAssociatedValues() {
        XCTAssertEqual(oneLine(Answer.yes), "yes")
        XCTAssertEqual(oneLine(Answer.number(3)), "number(3)")
        XCTAssertEqual(oneLine(Answer.both(3, text: "a")), "both(3, text: \"a\")")
        XCTAssertEqual(oneLine(Answer.entry(Entry(term: 1, command: []))), "entry(Entry(term: 1, command: 0 bytes))")
        XCTAssertEqual(oneLine(Answer.labelled(term: 3)), "labelled(term: 3)")
    }
}
