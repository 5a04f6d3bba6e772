import Foundation
import XCTest

@testable import Wire

/// Converts encoded values to JSON without knowing their types.
final class WireToJSONTests: XCTestCase {
    private func json(_ value: some Encodable) throws -> String {
        let text = JSONText()
        text.append(wire: try WireEncoder().encode(value))
        return String(decoding: text.bytes, as: UTF8.self)
    }

    private struct Entry: Codable {
        var term: Int
        var command: [UInt8]
    }

    private struct Request: Codable {
        var term = 3
        var vote: Int?
        var isHeld = true
        var share = 0.5
        var entries: [Entry] = []
    }

    func testFieldsKeepTheirNamesAndOrder() throws {
        let request = Request(vote: 2, entries: [Entry(term: 1, command: Array("x <1>".utf8))])
        XCTAssertEqual(
            try json(request),
            #"{"term":3,"vote":2,"isHeld":true,"share":0.5,"entries":[{"term":1,"command":"x \u003c1>"}]}"#)
    }

    func testIntegersAreDecimalUnlessTooLarge() throws {
        XCTAssertEqual(try json([0, 127, 128, -1, -129, 1 << 52]), "[0,127,128,-1,-129,4503599627370496]")
        XCTAssertEqual(try json([UInt64.max]), #"["0xffffffffffffffff"]"#)
    }

    func testEncodedCommandIsShownAsNestedJSON() throws {
        let command = try WireEncoder().encode(Request())
        XCTAssertTrue(try json(Entry(term: 1, command: command)).contains(#""command":{"term":3,"#))
        XCTAssertEqual(try json(Entry(term: 1, command: [0, 255])), #"{"term":1,"command":"2 bytes"}"#)
    }

    func testLongValuesAreAbridged() throws {
        XCTAssertEqual(try json(Array(1...13)), #"[1,2,3,4,5,6,"… 2 more …",9,10,11,12,13]"#)
        XCTAssertEqual(try json(Array(1...12)), "[1,2,3,4,5,6,7,8,9,10,11,12]")
        XCTAssertEqual(
            try json(String(repeating: "a", count: 100)), "\"\(String(repeating: "a", count: 24))… (100 bytes)\"")
    }

    func testCorruptBytesStillGiveValidJSON() throws {
        var generator = SystemRandomNumberGenerator()
        let request = try WireEncoder().encode(Request(vote: 2, entries: [Entry(term: 1, command: [1])]))
        for place in 0..<request.count {
            for _ in 0..<20 {
                var bytes = request
                bytes[place] = generator.next()
                let text = JSONText()
                text.append(wire: bytes)
                XCTAssertNoThrow(
                    try JSONSerialization.jsonObject(with: Data(text.bytes), options: .fragmentsAllowed), "\(bytes)")
            }
        }
    }
}
