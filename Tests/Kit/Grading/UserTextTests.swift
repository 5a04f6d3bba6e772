import CourseFile
import Foundation
import GradePolicy
import KitSupport
import XCTest

final class UserTextTests: XCTestCase {
    func testUTF8AndMarkedUTF16GiveTheSameLinesWithAnyLineEnding() throws {
        let lines = ["0x2a # Müller €", "", "second"]
        for ending in ["\n", "\r\n", "\r"] {
            let text = lines.map { $0 + ending }.joined()
            let units = ("\u{feff}" + text).utf16.map { [UInt8($0 >> 8), UInt8($0 & 0xff)] }
            let forms = [
                Data(text.utf8), Data(("\u{feff}" + text).utf8), Data(units.joined()),
                Data(units.flatMap { $0.reversed() }),
            ]
            for data in forms { XCTAssertEqual(try UserText.lines(of: data), lines, "\(Array(data))") }
        }
        XCTAssertEqual(try UserText.lines(of: Data()), [])
    }

    func testARefusalNamesTheCause() throws {
        let expected: [[UInt8]: String] = [
            "M".utf8 + [0xfc] + "ller".utf8: "save it as UTF-8", [0x31, 0, 0x32, 0]: "save it as UTF-8",
            [0xff, 0xfe, 0x31]: "save it as UTF-8", [0xff, 0xfe, 0, 0, 0x31, 0, 0, 0]: "save it as UTF-8",
            Array("%PDF-1.4".utf8): "PDF",
        ]
        for (bytes, text) in expected {
            XCTAssertThrowsError(try UserText.lines(of: Data(bytes))) {
                XCTAssertEqual(($0 as? Problem)?.description.contains(text), true, "\($0)")
            }
        }
    }
}
