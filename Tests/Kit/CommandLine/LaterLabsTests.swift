import BuildLayout
import XCTest

@testable import StudentCommands

/// A plain build leaves out Labs 5 to 8, so every command about one of them must ask for it.
final class LaterLabsTests: XCTestCase {
    func testASuggestedCommandNamesALaterLab() {
        XCTAssertEqual(SuggestedCommand(filter: "Lab5A", in: .init()).line, "LAB_ONLY=Lab5 swift test --filter Lab5A")
        XCTAssertEqual(SuggestedCommand(filter: "Lab4B", in: .init()).line, "swift test --filter Lab4B")
    }

    func testLabsBuildsThemUnlessItIsAskedAboutAnEarlierLab() {
        func asks(_ name: String?) -> Bool { LabSelection.request(for: name)["QUORUM_LATER_LABS"] == "1" }
        for name in [nil, "Lab6", "Lab8BTests.SearchTests/testSearchRecovery", "testSearchPaxos"] {
            XCTAssert(asks(name), name ?? "all labs")
        }
        for name in ["Lab2", "Lab4B", "testInitialElection"] { XCTAssertFalse(asks(name), name) }
    }
}
