import Foundation
import GradePolicy
import KitSupport
import XCTest

final class UserTextTests: XCTestCase {
    func testEveryEncodingAndLineEndingGivesTheSameLines() throws {
        let lines = ["0x2a # Müller €", "", "second"]
        for ending in ["\n", "\r\n", "\r"] {
            let text = lines.map { $0 + ending }.joined()
            var forms = [Data(text.unicodeScalars.map { $0 == "€" ? 0x80 : UInt8($0.value) })]
            for marked in [text, "\u{feff}" + text] {
                let units = marked.utf16.map { [UInt8($0 >> 8), UInt8($0 & 0xff)] }
                forms += [Data(marked.utf8), Data(units.joined()), Data(units.flatMap { $0.reversed() })]
            }
            for data in forms { XCTAssertEqual(try UserText.lines(of: data), lines, "\(Array(data))") }
        }
        XCTAssertEqual(try UserText.lines(of: Data()), [])
    }

    func testARefusalNamesTheCause() throws {
        let cyrillic: [UInt8] = [0x31, 0x0a, 0xc8, 0xe2, 0xe0, 0xed]
        let expected: [[UInt8]: String] = [
            cyrillic: "unknown encoding in line 2", "a\rM".utf8 + [0x9f] + "ller".utf8: "unknown encoding in line 2",
            "Zo".utf8 + [0x91]: "unknown encoding", [0xff, 0xfe, 0x31]: "cut off",
            [1, 2, 3, 0, 4, 5]: "not a text file",
            Array("%PDF-1.4".utf8): "PDF", [0xff, 0xfe, 0, 0, 0x31, 0, 0, 0]: "UTF-32",
        ]
        for (bytes, text) in expected {
            XCTAssertThrowsError(try UserText.lines(of: Data(bytes))) {
                XCTAssertEqual(($0 as? Problem)?.description.contains(text), true, "\($0)")
            }
        }
        XCTAssertEqual(try UserText.text(of: Data([0x8a] + "imon O".utf8 + [0x92] + "Neil".utf8)), "Šimon O’Neil")
        XCTAssertNoThrow(try UserText.text(of: Data(cyrillic), fallback: .always))
    }
}
