import CourseFile
import Experiments
import Foundation
import Simulation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// LAB_SEED, LAB_SEEDS, LAB_REPLAY, LAB_RESULTS, LAB_WATCHDOG and LAB_EVENTS.
final class EnvironmentTests: XCTestCase {
    func testProfileAndSafetyCapAreValidated() throws {
        XCTAssertEqual(try LabEnvironment(["LAB_PROFILE": ""]).profile, .standard)
        XCTAssertEqual(try LabEnvironment(["LAB_PROFILE": "mit"]).profile, .mit)
        XCTAssertEqual(try LabEnvironment(["LAB_SAFETY_CAP": "0"]).safetyCap, 0)
        XCTAssertEqual(try LabEnvironment([:]).safetyCap, 85)
        var course = Course()
        course.safetyCap = 60
        XCTAssertEqual(try LabEnvironment([:], course: course).safetyCap, 60)
        for variables in [["LAB_PROFILE": "MIT"], ["LAB_SAFETY_CAP": "101"], ["LAB_SAFETY_CAP": "75%"]] {
            XCTAssertThrowsError(try LabEnvironment(variables))
        }
    }

    func testOnlyTheLastVersionOfAProfileCanBeNamed() throws {
        let profiles = try ["mit 7", "strict-7"].map { try LabEnvironment(["LAB_PROFILE": $0]).profile }
        XCTAssertEqual(profiles, [.mit, .strict])
        for version in 1...6 {
            XCTAssertThrowsError(try LabEnvironment(["LAB_PROFILE": "mit \(version)"])) {
                XCTAssert("\($0)".contains("Write mit for") && "\($0)".contains("2e2deecd"), "\($0)")
            }
        }
        for name in ["standard 0", "standard 99", "standard 1 1", "1"] {
            XCTAssertThrowsError(try LabEnvironment(["LAB_PROFILE": name]), name)
        }
    }

    func testARunFileKeepsItsProfile() throws {
        let path = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID()).json").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        let labels = try [#""version": 1"#, #""version": 2, "profile": "strict 1""#].map { head in
            let text = #"{\#(head), "test": "A/b", "rule": "r", "seed": "0x1"}"#
            try text.write(toFile: path, atomically: false, encoding: .utf8)
            return try LabEnvironment(["LAB_REPLAY": path, "LAB_PROFILE": "mit"]).profile.rawValue
        }
        XCTAssertEqual(labels, ["mit", "strict"])
    }

    func testUnsetVariablesUseDefaults() throws {
        let environment = try LabEnvironment([:])
        XCTAssertEqual(environment.seeds, Array(1...10))
        XCTAssertNil(environment.results)
        XCTAssertEqual(environment.patience, Watchdog.defaultPatience)
    }

    func testEmptyVariableCountsAsUnset() throws {
        let environment = try LabEnvironment(["LAB_SEED": "", "LAB_SEEDS": "", "LAB_RESULTS": "", "LAB_WATCHDOG": ""])
        XCTAssertEqual(environment.seeds.count, 10)
        XCTAssertNil(environment.results)
        XCTAssertEqual(environment.patience, Watchdog.defaultPatience)
    }

    func testSingleSeedOverridesSeedCount() throws {
        let seeds = [
            "0": 0, "42": 42, "0x2a": 42, "0x2A": 42, "18446744073709551615": UInt64.max, "0xffffffffffffffff": .max,
        ]
        for (text, seed) in seeds {
            XCTAssertEqual(try LabEnvironment(["LAB_SEED": text, "LAB_SEEDS": "7"]).seeds, [seed], text)
        }
    }

    func testSeedCountIsParsed() throws {
        XCTAssertEqual(try LabEnvironment(["LAB_SEEDS": "1"]).seeds, [1])
        XCTAssertEqual(try LabEnvironment(["LAB_SEEDS": "1000000"]).seeds.count, 1_000_000)
    }

    func testReplayFileSuppliesSeedAndTest() throws {
        let path = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID()).json").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        let run = RunFile(test: "Lab2ATests.A/testB", rule: "twoLeaders", seed: 42, choices: ChoiceScript())
        try run.write(to: path)
        let environment = try LabEnvironment(["LAB_REPLAY": path, "LAB_SEEDS": "7"])
        XCTAssertEqual(environment.seeds, [42])
        XCTAssertEqual(environment.replay?.run.test, "Lab2ATests.A/testB")
        XCTAssertNil(try LabEnvironment(["LAB_REPLAY": ""]).replay)
        assertProblem(
            ["LAB_REPLAY": path + "x"],
            "LAB_REPLAY: \(path)x can't be read: check the path, or save a run with LAB_SHRINK=1 or 'labs shrink'.")
    }

    func testJobCountIsParsedAndValidated() throws {
        XCTAssertEqual(try LabEnvironment([:]).jobs, ProcessInfo.processInfo.activeProcessorCount)
        XCTAssertEqual(try LabEnvironment(["LAB_JOBS": "3"]).jobs, 3)
        let order = try JSONDecoder().decode(RunOrder.self, from: Data(#"{"seeds":[5,6],"proofs":{}}"#.utf8))
        XCTAssertEqual(try LabEnvironment(["LAB_JOBS": "3"], order: order).jobs, 1)
        assertProblem(
            ["LAB_JOBS": "0"],
            "LAB_JOBS=\"0\" is not a number of processes: write a number from 1 to 1000, such as LAB_JOBS=1 for a "
                + "single process.")
    }

    func testEventCountIsParsedAndValidated() throws {
        XCTAssertNil(try LabEnvironment([:]).events)
        for (text, lines) in ["1": 30, "2": 2, "1000": 1000] {
            XCTAssertEqual(try LabEnvironment(["LAB_EVENTS": text]).events, lines)
        }
        for text in ["0", "1001", "all"] {
            assertProblem(
                ["LAB_EVENTS": text],
                "LAB_EVENTS=\"\(text)\" is not a number of events: write a number from 1 to 1000, such as "
                    + "LAB_EVENTS=50 (1 means the default).")
        }
    }

    func testFormattedSeedsRoundTrip() throws {
        for seed in [0, 1, 42, UInt64.max] {
            let name = LabEnvironment.name(ofSeed: seed)
            XCTAssertEqual(try LabEnvironment(["LAB_SEED": name]).seeds, [seed])
        }
        XCTAssertEqual(LabEnvironment.name(ofSeed: 42), "0x2a")
    }

    func testMalformedSeedIsRejected() {
        let seeds = [
            "abc", "0x", "0xg", "0x-1", "0x+1", "x2a", "-1", "-0", "+1", " 5", "5 ", "1e3", "1.5", "٣", "1 2",
            "18446744073709551616", "0x10000000000000000",
        ]
        for text in seeds {
            assertProblem(
                ["LAB_SEED": text],
                "LAB_SEED=\(text.debugDescription) is not a seed: write a number from 0 to 2^64 - 1, such as "
                    + "LAB_SEED=42 or LAB_SEED=0x2a.")
        }
    }

    func testMalformedSeedCountIsRejected() {
        for text in ["abc", "0", "-1", "+1", " 5", "1e3", "0x10", "1000001", "18446744073709551616"] {
            assertProblem(
                ["LAB_SEEDS": text],
                "LAB_SEEDS=\"\(text)\" is not a number of seeds: write a number from 1 to 1000000, such as "
                    + "LAB_SEEDS=100."
            )
        }
    }

    func testMalformedSeedCountIsRejectedDespiteValidSeed() {
        assertProblem(
            ["LAB_SEED": "1", "LAB_SEEDS": "abc"],
            "LAB_SEEDS=\"abc\" is not a number of seeds: write a number from 1 to 1000000, such as LAB_SEEDS=100.")
    }

    func testWatchdogTimeoutIsParsed() throws {
        for (text, seconds) in ["1": 1, "30": 30, "86400": 86_400] {
            XCTAssertEqual(try LabEnvironment(["LAB_WATCHDOG": text]).patience, seconds)
        }
    }

    func testMalformedWatchdogTimeoutIsRejected() {
        for text in ["abc", "0", "-1", "+1", " 5", "1.5", "10s", "0x10", "86401", "18446744073709551616"] {
            assertProblem(
                ["LAB_WATCHDOG": text],
                "LAB_WATCHDOG=\"\(text)\" is not a number of seconds: write a number from 1 to 86400, such as "
                    + "LAB_WATCHDOG=30.")
        }
    }

    func testFailureLimitIsParsedAndValidated() throws {
        XCTAssertNil(try LabEnvironment([:]).failures)
        XCTAssertEqual(try LabEnvironment(["LAB_FAILURES": "3"]).failures, 3)
        XCTAssertThrowsError(try LabEnvironment(["LAB_FAILURES": "no"])) { error in
            XCTAssertEqual(
                "\(error)",
                "LAB_FAILURES=\"no\" is not a number of failures: write a number from 1 to 1000000, such as "
                    + "LAB_FAILURES=1.")
        }
    }

    func testRerunCountIsParsedAndValidated() throws {
        XCTAssertEqual(try LabEnvironment([:]).reruns, 1)
        XCTAssertEqual(try LabEnvironment(["LAB_RERUNS": "0"]).reruns, 0)
        XCTAssertThrowsError(try LabEnvironment(["LAB_RERUNS": "-1"]))
    }

    func testMissingDeterministicHashingProducesNote() {
        XCTAssertNil(LabEnvironment.remark(onDeterministicHashing: true))
        XCTAssertEqual(
            LabEnvironment.remark(onDeterministicHashing: false),
            "note: SWIFT_DETERMINISTIC_HASHING=1 is not set, so the order of a Dictionary or a Set differs from "
                + "process "
                + "to process and a seed may not replay. Set it in the scheme or in the shell.")
    }

    func testErrorMessageIsOneLine() {
        XCTAssertThrowsError(try LabEnvironment(["LAB_SEED": "1\n2"])) { XCTAssertFalse("\($0)".contains("\n")) }
    }

    func testUnwritableResultsFileIsRejected() {
        for path in ["/nowhere/results.jsonl", "/tmp"] {
            XCTAssertThrowsError(try ResultsFile.prepare(path)) { error in
                XCTAssert("\(error)".hasPrefix("LAB_RESULTS=\(path) can't be written ("), "\(error)")
                XCTAssert("\(error)".hasSuffix("name a file in an existing, writable directory."))
            }
        }
        XCTAssertNoThrow(try ResultsFile.prepare(nil))
    }

    private func assertProblem(_ variables: [String: String], _ line: String, callerLine: UInt = #line) {
        XCTAssertThrowsError(try LabEnvironment(variables), "\(variables)", line: callerLine) {
            XCTAssertEqual("\($0)", line, line: callerLine)
        }
    }
}
