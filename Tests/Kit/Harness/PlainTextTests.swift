import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore

final class PlainTextTests: XCTestCase {
    func testLettersStayAndControlCharactersAreEscaped() {
        XCTAssertEqual("第\n\u{202e}…".escaped, "第\\n\\u{202E}…")
        XCTAssertEqual("get(x) → \"ab\", 3 more … ±1 %".plain, "get(x) -> \"ab\", 3 more ... +-1 %")
        XCTAssertEqual("\u{1b}[2J\r\u{9b}\u{202e}\n".plain, "\\u{1B}[2J\\r\\u{009B}\\u{202E}\n")
        #if canImport(Glibc)
            for text in ["größer", "第1次，选举", "می\u{200c}شود", "नेता 🙂"] { XCTAssertEqual(text.plain, text) }
        #endif
    }

    func testWideCharactersTakeTwoColumns() {
        XCTAssertEqual(ColumnText.wrapped("第1次选举 ab", to: 6), ["第1次", "选举", "ab"])
    }

    func testReportsHaveNoControlCharacters() {
        let failure = LabFailure(.wrongValue, message: "\u{1b}[2J", question: "Why\u{7}?")
        let world = World(seed: 1, timeLimit: .seconds(1))
        let result = RunResult(
            seed: 1, finding: Judge.strict.cite(failure), world: world, Figures(servers: 3, commits: 0, paper: ""),
            wall: .zero
        )
        let report = FailureReport(of: result, test: "Lab2ATests.ElectionTests/testInitialElection").text
        XCTAssert(report.utf8.allSatisfy { $0 >= 0x20 || $0 == 0x0a }, report)
    }
}
