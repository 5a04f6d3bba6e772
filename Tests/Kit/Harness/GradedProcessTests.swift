import CPlatform
import Foundation
import XCTest

@testable import Grading
@testable import Harness
@testable import HarnessCore

/// What `labs grade` concludes from a process of the graders: its proofs, and its assertions inside and outside a
/// scenario. Each test starts itself in such a process.
final class GradedProcessTests: LabTestCase {
    private static let seeds: [UInt64] = [5, 6, 7]
    private static let precursor = LabFailure(.init(precursor: "votedTwice"), message: "two votes")

    /// In the graded process, runs `test`. Otherwise, starts that process and passes its result to `check`.
    private func grading(_ test: () -> Void, check: (TestResult) -> Void) throws {
        guard LabEnvironment.current.order == nil else { return test() }
        try XCTSkipIf(quorum_is_portable(), "Only Linux passes proofs to the graders.")
        let name = SelectedTests.name(of: self)
        var ledger = Ledger(tests: [name], seeds: Self.seeds)
        let (order, results) = (temporaryPath(), temporaryPath())
        defer { for path in [order, results] { try? FileManager.default.removeItem(atPath: path) } }
        try ledger.order(tests: [name], seeds: Self.seeds).write(to: URL(fileURLWithPath: order))

        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/bin/sh")
        process.arguments = ["-c", #"exec "$0" "$1" 3<"$2""#, CommandLine.arguments[0], name, order]
        process.environment = ProcessInfo.processInfo.environment.filter { !$0.key.hasPrefix("LAB_") }
            .merging(["LAB_ORDER": "1", "LAB_RESULTS": results, "SWIFT_DETERMINISTIC_HASHING": "1"]) { $1 }
        process.standardOutput = FileHandle.nullDevice
        process.standardError = FileHandle.nullDevice
        try process.run()
        process.waitUntilExit()

        for line in try Data(contentsOf: URL(fileURLWithPath: results)).split(separator: UInt8(ascii: "\n")) {
            _ = ledger.accept(line)
        }
        let result = TestResult(name, seeds: Self.seeds, ledger, nil)
        XCTAssertEqual(process.terminationStatus, result.isPassed ? 0 : 1)
        check(result)
    }

    func testEachPassCarriesItsProof() throws {
        try grading {
            simulate { _ in }
        } check: {
            XCTAssertNil($0.failure)
            XCTAssertEqual([$0.passes, $0.earningSeeds], [3, 3])
        }
    }

    func testARunThatKeepsItsPointsCarriesItsProof() throws {
        try grading {
            simulate { if $0.world.seed != 5 { $0.world.violate(Self.precursor) } }
        } check: {
            XCTAssertEqual($0.failure?.kind, "votedTwice")
            XCTAssertEqual([$0.passes, $0.earningSeeds], [1, 3])
        }
    }

    func testAnAssertionInsideAScenarioFailsOnlyItsRun() throws {
        try grading {
            simulate { XCTAssert($0.world.seed != 6, "It is six.") }
        } check: {
            XCTAssertEqual($0.failure?.kind, "assertionFailed")
            XCTAssertEqual(
                $0.failure?.message, "GradedProcessTests.swift:\(#line - 4): XCTAssertTrue failed - It is six.")
            XCTAssertEqual($0.seed, 6)
            XCTAssertEqual($0.earningSeeds, 2)
        }
    }

    func testTheFirstAssertionBeforeAScenarioFailsEveryRun() throws {
        try grading {
            XCTAssert(Self.seeds.isEmpty)
            XCTFail("the second")
            simulate { _ in }
        } check: {
            XCTAssertEqual($0.failure?.message, "GradedProcessTests.swift:\(#line - 4): XCTAssertTrue failed")
            XCTAssertEqual($0.earningSeeds, 0)
        }
    }

    func testAnAssertionAfterAScenarioFailsEveryRun() throws {
        try grading {
            simulate { _ in }
            XCTFail("afterwards")
        } check: {
            XCTAssertEqual($0.failure?.kind, "assertionFailed")
            XCTAssertEqual($0.earningSeeds, 0)
        }
    }

    func testAnAssertionAfterAScenarioForfeitsKeptPointsButHidesNoViolation() throws {
        try grading {
            simulate { $0.world.violate(Self.precursor) }
            XCTFail("afterwards")
        } check: {
            XCTAssertEqual($0.failure?.kind, "votedTwice")
            XCTAssertEqual($0.failure?.afterwards?.contains("assertionFailed"), true)
            XCTAssertEqual($0.earningSeeds, 0)
        }
    }
}
