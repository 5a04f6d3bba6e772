import RunRecord
import XCTest

@testable import Harness

final class PlainTextTests: XCTestCase {
    func testNonASCIICharactersAreReplaced() {
        XCTAssertEqual("get(x) → \"ab\", 3 more … ±1 %".plain, "get(x) -> \"ab\", 3 more ... +-1 %")
        XCTAssertEqual("größer\n\t'1' \\ 🙂".plain, "gr\\u{00F6}\\u{00DF}er\n\t'1' \\ \\u{0001F642}")
        XCTAssertEqual("plain \"text\"\n".plain, "plain \"text\"\n")
    }

    func testReportsAreASCII() {
        let failure = LabFailure(.wrongValue, message: "größer → kleiner", question: "Why …?")
        let world = World(seed: 1, timeLimit: .seconds(1))
        let result = RunResult(
            seed: 1, finding: Judge.strict.cite(failure), world: world, Figures(servers: 3, commits: 0, paper: ""),
            wall: .zero
        )
        let report = FailureReport(of: result, test: "Lab2ATests.ElectionTests/testInitialElection").text
        XCTAssert(report.utf8.allSatisfy { $0 < 0x80 }, report)
    }
}
