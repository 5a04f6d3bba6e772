import Foundation
import XCTest

/// What the graders do with the `LAB_` variables.
final class VariableProcessTests: ProcessTestCase {
    func testInvalidVariableIsNamedInError() throws {
        let rows: [([String: String], String)] = [
            (["LAB_SEED": "abc"], #"LAB_SEED="abc" is not a seed"#),
            (["LAB_SEEDS": "0"], #"LAB_SEEDS="0" is not a number of seeds"#),
            (["LAB_SEED": "1", "LAB_SEEDS": "abc"], #"LAB_SEEDS="abc" is not a number of seeds"#),
            (["LAB_WATCHDOG": "abc"], #"LAB_WATCHDOG="abc" is not a number of seconds"#),
            (["LAB_WATCHDOG": "0"], #"LAB_WATCHDOG="0" is not a number of seconds"#),
            (["LAB_RESULTS": "no/such/file"], "LAB_RESULTS=no/such/file can"),
        ]
        for (environment, text) in rows {
            try expect([graders, "Lab2ATests.ElectionTests/testInitialElection"], 2, text, environment: environment)
        }
    }

    func testAProfileSelectsTestsAndPoints() throws {
        let mit = ["LAB_PROFILE": "mit", "LAB_SEEDS": "1"]
        let strict = ["LAB_PROFILE": "strict", "LAB_SEEDS": "1"]
        let part = try selection("Lab2ATests")
        try expect([graders, part], 0, "Lab2A: 76 of 76 points, 23 of 23 tests", environment: strict)
        try expect([graders, part], 0, "Lab2A: 25 of 25 points, 3 of 3 tests", environment: mit)
        try expect(file: "output", contains: "(profile mit)")
        // A test outside the profile runs only if it is named.
        let named = try selection("Lab2ATests", endingIn: "/testAVoteComesLate")
        try expect([graders, named], 0, "1 of 1 test", environment: mit)
        try expect([graders, try selection("Lab6ATests")], 2, "has none of these tests", environment: mit)
    }
}
