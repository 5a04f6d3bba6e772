import XCTest

@testable import StudentCommands

/// How a command learns which solution to test, and how much of one in Go to build.
final class ChosenSolutionTests: XCTestCase {
    private func choose(_ line: String, _ environment: [String: String] = [:]) throws -> (ChosenSolution, [String]) {
        let words = line.components(separatedBy: " ")
        var arguments = Arguments(words.dropFirst())
        return (try ChosenSolution(from: &arguments, for: .named(words[0]), in: environment), arguments.words)
    }

    func testOptionsAreTakenAndOverrideTheVariable() throws {
        let (solution, rest) = try choose("soak --go mine Lab2 --inspect view.go --seeds 3", ["LAB_PROGRAM": "old"])
        XCTAssertEqual(solution.go?.folder, "mine")
        XCTAssertEqual(solution.go?.view, "view.go")
        XCTAssertEqual(rest, ["Lab2", "--seeds", "3"])
        XCTAssertTrue(try choose("soak Lab2", ["LAB_PROGRAM": "old"]).0.isProgram)
        XCTAssertFalse(try choose("soak Lab2", ["LAB_PROGRAM": ""]).0.isProgram)
        XCTAssertFalse(try choose("grade Lab2", ["LAB_PROGRAM": "old"]).0.isProgram)
    }

    func testContradictionsAreRefused() {
        let rows: [(String, [String: String], String)] = [
            ("test Lab2 --go a --program b", [:], "both name a solution"),
            ("test Lab2 --program b --inspect c", [:], "--inspect needs --go"),
            ("soak Lab2 --go a --graders b", [:], "leave out --graders"),
            ("soak Lab2 --go a", ["LAB_SOLUTION": "reference"], "unset LAB_SOLUTION"),
            ("play Lab2", ["LAB_PROGRAM": "a"], "only with solutions in Swift"),
        ]
        for (line, environment, text) in rows {
            XCTAssertThrowsError(try choose(line, environment), line) {
                XCTAssertEqual(($0 as? CommandError)?.message.contains(text), true, "\($0)")
            }
        }
    }

    func testTheSelectedTestsDecideWhichServicesAreBuilt() {
        let (raft, store) = ("Lab2ATests.ElectionTests/testReElection", "Lab3BTests.SnapshotTests/testSnapshotBasic")
        XCTAssertEqual(GoSolution.parts(for: [raft], named: "Lab2A"), ["Lab2A"])
        XCTAssertEqual(GoSolution.parts(for: [store], named: "Lab3B"), ["Lab3B"])
        // This test may need only Raft, so a missing store is no error.
        XCTAssertEqual(GoSolution.parts(for: [store], named: "testSnapshotBasic"), ["Lab3B", "MIT3D"])
        XCTAssertEqual(GoSolution.parts(for: [raft, "HiddenTests.Exam/testAll"], named: nil), [])
    }
}
