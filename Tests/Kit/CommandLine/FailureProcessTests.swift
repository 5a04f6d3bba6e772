import GraderProcesses
import Foundation
import Harness
import RunRecord
import XCTest

/// A scenario that fails on purpose, so that the debugging commands can be tested without building a buggy solution.
final class FailingScenario: LabTestCase {
    /// The name does not begin with `LAB_`, because `labs shrink` removes those variables.
    static let variable = "RUN_FAILING_SCENARIO"

    override func setUpWithError() throws {
        guard ProcessInfo.processInfo.environment[Self.variable] != nil else {
            throw XCTSkip("run by FailureProcessTests")
        }
    }

    func testFails() {
        simulate { cluster in
            try await cluster.world.sleep(for: .seconds(1))
            throw LabFailure(.init(rawValue: "planted"), message: "This scenario always fails.")
        }
    }

    func testDeparts() {
        simulate { cluster in
            let departure = Departure(
                time: 0, machine: "S0", fact: "S0 overslept.", rule: "Wake up.", details: [], isInvolved: true)
            cluster.world.recorder?.validators?.append { _ in Conformance(departures: [departure], gaps: []) }
            try await cluster.world.sleep(for: .seconds(1))
            throw LabFailure(.init(rawValue: "planted"), message: "This scenario always fails.")
        }
    }
}

/// The students' commands, with a test that fails.
final class FailureProcessTests: ProcessTestCase {
    private let test = "CommandLineTests.FailingScenario/testFails"
    private let enabled = [FailingScenario.variable: "1"]

    private func expect(command words: [String], _ status: Int32, _ text: String, line: UInt = #line) throws {
        let words = [labs] + words + ["--graders", graders]
        try expect(words, status, text, environment: enabled, file: #filePath, line: line)
    }

    private func expectFailure(replaying file: String, line: UInt = #line) throws {
        let environment = enabled.merging(["LAB_REPLAY": file]) { $1 }
        try expect([graders, test], 1, "testFails failed: planted", environment: environment, line: line)
    }

    func testReplayShowsTheDeparture() throws {
        let run = ["CommandLineTests.FailingScenario/testDeparts", "--seed", "1"]
        try expect(command: ["replay"] + run, 1, "S0 overslept.")
    }

    func testAShrunkRunFailsAgain() throws {
        let replay = "labs replay smallest.json --graders "
        try expect(command: ["shrink", test, "--seed", "1", "--to", "smallest.json"], 0, replay)
        try expectFailure(replaying: "smallest.json")
        try expect(command: ["replay", "smallest.json"], 1, "testFails, smallest.json, failed: planted")
        try expect(command: ["shrink", "smallest.json"], 0, "No smaller run was found")
    }

    func testSuggestedCommandsRepeatTheFailure() throws {
        // Stands in for `swift run`, which would wait for the lock of the build that runs this test.
        let swift = #"swift() { while [ "$1" != labs ]; do shift; done; shift; "$0" "$@"; }; "#
        let run = [test, "--seed", "1", "--to", "it's small.json"]
        for (words, status) in [(["shrink"] + run, 0), (["soak", test, "--seeds", "1"], 1)] {
            try expect(command: words, Int32(status), "swift run")
            let line = try XCTUnwrap(contents(of: "output").split(separator: "\n").last { $0.contains("swift run") })
            try expect(["bash", "-c", swift + line, labs], 1, "failed: planted", environment: enabled)
        }
    }

    func testAToolReceivesTheReportThatIsPrinted() throws {
        let environment = enabled.merging(["LAB_SEED": "1", "COLUMNS": "100"]) { $1 }
        let report = try XCTUnwrap(Grader(bundle: graders).summary(of: test, environment: environment)?.report)
        XCTAssertEqual(report.first(.problem)?.text, "This scenario always fails.")
        try expect([graders, test], 1, report.lines[0], environment: environment)
        XCTAssert(try contents(of: "output").contains(report.evidence.joined(separator: "\n")))
        XCTAssertNil(try Grader(bundle: "/usr/bin/true").summary(of: test, environment: [:]))
    }

    func testSoakSavesFailureAndRetriesItFirst() throws {
        try expect(command: ["soak", test, "--seeds", "5"], 1, "planted")
        let kept = try FileManager.default.contentsOfDirectory(atPath: "\(folder)/.labs/failures")
        let file = try XCTUnwrap(kept.first { $0.hasSuffix("testFails-planted.json") }, "\(kept)")
        try expect(command: ["soak", test, "--seeds", "5"], 1, "1 still fails")
        try expectFailure(replaying: ".labs/failures/\(file)")
    }

    func testTheSummaryOfALogShowsTheReport() throws {
        let script = "\(repository)/Sources/Tools/Scripts/summarize.sh"
        try expect([script, "whole.log", graders, test], 1, "This scenario always fails.", environment: enabled)
        try expect(file: "whole.log", contains: "Test Suite")
    }
}
