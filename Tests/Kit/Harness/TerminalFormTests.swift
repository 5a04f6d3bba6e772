import CPlatform
import KitSupport
import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// The terminal's form. Tests/Project/Students/terminal.sh tries it on a real terminal.
final class TerminalFormTests: XCTestCase {
    private let test = "Lab2ATests.A/testSomething"

    private func row(_ verdicts: [RunVerdict], width: Int = 100, name: String? = nil) -> String {
        var entry = Gradebook.Entry(test: name ?? test, points: 1)
        for verdict in verdicts { entry.add(verdict) }
        let shown = verdicts.first { $0.failure != nil } ?? verdicts[0]
        let finished = FinishedTest(
            entry: entry, source: SourceLine(file: "", line: 1), verdicts: verdicts, shown: shown)
        return TestRow(finished).line(in: TerminalStyle(width: width), nameWidth: 20)
    }

    func testARowSaysWithoutColourHowItsTestEnded() {
        var (warned, unpaid) = (sampleVerdict(), sampleVerdict())
        warned.warnings = [Judge.strict.cite(LabFailure(.tooSoon, message: "early"))]
        unpaid.missingWork = "no server took a snapshot"
        let failed = sampleVerdict(failure: LabFailure(.noLeader, message: "oops"))
        XCTAssertEqual(
            [[sampleVerdict()], [sampleVerdict(), failed], [warned], [unpaid]].map { row($0) },
            [
                "  ✓ testSomething           12.5 s virtual    1200 RPCs    45.7 kB     7 committed",
                "  ✗ testSomething         noLeader, 1 of 2 seeds", "  ! testSomething         warning: tooSoon",
                "  ! testSomething         passes, but earns no points, because no server took a snapshot",
            ])
    }

    func testARowFitsEveryWidthAndKeepsItsCause() {
        let failed = sampleVerdict(failure: LabFailure(.applyMismatch, message: "oops"))
        for width in 44...120 {
            for name in [test, "T.C/test" + String(repeating: "x", count: 34)] {
                XCTAssertLessThanOrEqual(row([sampleVerdict()], width: width, name: name).columns, width)
                let lines = row([failed], width: width, name: name).split(separator: "\n")
                XCTAssert(lines.allSatisfy { $0.columns <= width } && lines.last?.hasSuffix("applyMismatch") == true)
            }
        }
    }

    func testOnlyTheViolatingStepIsColoured() {
        let style = TerminalStyle(width: 40, isColoured: true)
        let events = [
            "    1.0 s  S0 starts", "  > 2.0 s  S1 votes for a server whose log is behind", "    3.0 s  S2 starts",
        ]
        let lines = style.highlighted(events.flatMap(style.foldedEvent))
        XCTAssertEqual(lines.map { $0.hasPrefix("\u{1b}[31m") }, [false, true, true, false])
    }

    func testACapTakesOneLine() throws {
        var entries = [10, 1].map { Gradebook.Entry(test: "Lab2ATests.A/test\($0)", points: $0) }
        entries[0].add(sampleVerdict())
        entries[1].add(sampleVerdict(failure: LabFailure(.applyMismatch, message: "oops")))
        let text = try XCTUnwrap(Summary(entries: entries, seeds: 1, style: TerminalStyle(width: 80)).text)
        XCTAssertEqual(
            text.split(separator: "\n").filter { $0.contains("cap") },
            ["  Lab2 is capped at 85 % because a run violated safety: 9 points, not 10."])
    }

    #if !canImport(ObjectiveC)
        func testAnUnfamiliarXCTestHasNoPrinterToSilence() {
            XCTAssertNotNil(XCTestOutput.printer(in: XCTestObservationCenter.shared))
            XCTAssertNil(XCTestOutput.printer(in: ["observers": [XCTestOutput()]]))
        }

        func testOtherTestsLoseNoOutput() throws {
            try XCTSkipIf(quorum_is_portable(), "The portable path has only the plain form.")
            let tests = ["TerminalSampleTests", "TerminalUnitSampleTests"].map { "HarnessTests.\($0)" }
            let variables = ["TERM": "xterm", "NO_COLOR": "1", "LAB_SEEDS": "1", GraderMessage.terminalVariable: "1"]
            let process = try Subprocess(
                .path(CommandLine.arguments[0]), arguments: [tests.joined(separator: ",")], environment: variables,
                inheriting: { !$0.hasPrefix("LAB_") && !["CI", "QUORUM_EDITOR"].contains($0) }, output: .pipe)
            let output = try process.collectOutput()
            XCTAssertEqual(process.wait(), 1)
            for piece in [
                "a print", "TerminalFormTests.swift:", "in a unit test", "in tearDown", "not today",
                "after the scenario",
                "in the first scenario", "in the second scenario", "✗ testAssertion", "- testSkip", "✓ testFine",
                "printed above: testAfter, testAssertion",
            ] {
                XCTAssert(output.contains(piece), "\(piece) is not in \(output)")
            }
            XCTAssertFalse(output.contains("Test Case") || output.contains("Test Suite"), output)
        }
    #endif
}

/// These tests fail only in the process of `testOtherTestsLoseNoOutput`.
private let isSample = ProcessInfo.processInfo.environment[GraderMessage.terminalVariable] == "1"

final class TerminalSampleTests: LabTestCase {
    func testAfter() throws {
        guard isSample else { return }
        simulate { _ in }
        XCTFail("after the scenario")
    }

    func testFirst() { if isSample { simulate { _ in XCTFail("in the first scenario") } } }
    func testSecond() { if isSample { simulate { _ in XCTFail("in the second scenario") } } }
}

final class TerminalUnitSampleTests: XCTestCase {
    override func tearDown() { if isSample, name.hasSuffix("testAssertion") { XCTFail("in tearDown") } }

    func testFine() { if isSample { print("a print") } }
    func testAssertion() { XCTAssertFalse(isSample, "in a unit test") }
    func testSkip() throws { try XCTSkipIf(isSample, "not today") }
}
