import XCTest

@testable import StudentCommands

/// The commands that `labs` prints for the user to copy.
final class SuggestedCommandTests: XCTestCase {
    func testAReplayBuildsTheTestsLabAndKeepsTheProfile() {
        let settings = ["LAB_SOLUTION": "Old", "LAB_ONLY": "Lab2", "LAB_PROFILE": "strict 2"]
        XCTAssertEqual(
            SuggestedCommand.replay("Lab3ATests.A/testOne", seed: 42, environment: settings),
            "LAB_SOLUTION=Old LAB_ONLY=Lab3 LAB_PROFILE='strict 2' "
                + "swift run labs replay Lab3ATests.A/testOne --seed 0x2a")
    }

    func testAReplayQuotesPathsThatTheShellWouldSplit() {
        let command = SuggestedCommand.replay(file: "my runs/a.json", graders: "week 3/$old.xctest")
        XCTAssertTrue(command.hasSuffix("labs replay 'my runs/a.json' --graders 'week 3/$old.xctest'"), command)
    }
}
