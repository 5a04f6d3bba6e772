import Foundation
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import SimulatedWorld

/// A report names the line of an accident, and no accident costs the report or the score.
final class AccidentTests: XCTestCase {
    private func run(_ accident: String, _ method: String = "testAccident", _ variables: [String: String] = [:]) throws
        -> Child
    {
        try XCTSkipIf(Symbolizer.program == nil, "llvm-symbolizer is missing")
        return try Child(method, ["ACCIDENT": accident, "LAB_SEED": "1"].merging(variables) { $1 })
    }

    /// The place of the line that causes an accident.
    private func place(of accident: String) throws -> String {
        let lines = try String(contentsOfFile: #filePath, encoding: .utf8).components(separatedBy: "\n")
        return "AccidentTests.swift:\(try XCTUnwrap(lines.lastIndex { $0.hasSuffix("// \(accident)") }) + 1)"
    }

    private func assert(_ child: Child, says texts: String..., line: UInt = #line) {
        let output = child.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        for text in texts { XCTAssert(output.contains(text), "\(text) is not in \(child.output)", line: line) }
    }

    func testACrashNamesItsLineAndItsCause() throws {
        for (accident, cause) in [
            ("index", ": Index out of range."), ("overflow", ": arithmetic overflow."), ("exit", " by calling exit."),
            ("recursion", ", because its stack overflowed."), ("memory", ", because it ran out of memory."),
        ] {
            let child = try run(accident)
            assert(child, says: "S1 crashed the whole process at \(try place(of: accident))\(cause)", "0 of 4 points")
            XCTAssertLessThan((child.output + child.errors).split(separator: "\n").count, 70, child.errors)
        }
    }

    func testOnlyTheFileHasTheCallsOfTheKit() throws {
        let child = try run("index")
        let path = try XCTUnwrap(child.output.split(separator: "\n").first { $0.hasSuffix("-0x1.txt") })
        let file = path.hasPrefix("/") ? String(path) : "\(LabEnvironment.kit)/\(path)"
        XCTAssert(try String(contentsOfFile: file, encoding: .utf8).contains("Simulation.Simulator"))
        XCTAssertFalse((child.output + child.errors).contains("Simulator"), child.output + child.errors)
    }

    func testALoopNamesItsLine() throws {
        for accident in ["spin", "await", "sleep"] {
            assert(
                try run(accident, "testAccident", ["LAB_WATCHDOG": "1"]),
                says: "S1 has blocked the thread for 1 real second at \(try place(of: accident)).")
        }
        assert(try run("yield"), says: "livelock", "was last suspended here:", try place(of: "yield"))
    }

    func testAStallNamesTheAwaitOfAServerWithoutATimer() throws {
        assert(
            try run("continuation"), says: "Your code: S1 has no timer and no pending call.",
            try place(of: "continuation"))
    }

    func testOnlyTheFirstBlockedTestGetsTheFullTime() throws {
        let both = "testAccident,GradingRaftTests.ChildFixtures/testAccidentAgain"
        assert(try run("sleep", both), says: "for 10 real seconds", "This score is provisional: 1 test got only 1 s")
        XCTAssertFalse(try run("sleep", both, ["LAB_WATCHDOG": "1"]).output.contains("provisional"))
    }

    func testADanglingUnownedReferenceCostsOnlyTheVariables() throws {
        assert(try run("unowned"), says: "failed: noLeader", "S1: reading its variables failed.", "0 of 4 points")
    }

    func testACrashDuringTheReportLeavesTheScore() throws {
        let child = try run("rerun", "testAccident,GradingRaftTests.ChildFixtures/testPasses", ["LAB_RERUNS": "0"])
        assert(child, says: "while the test's report was being made", "4 of 8 points, 1 of 2 tests")
    }

    func testNondeterminismShowsTheFirstEventThatDiffers() throws {
        assert(
            try run("note"),
            says: "The first event that differs: first run: 1.000000 s S1 notes: run 1",
            "second run: 1.000000 s S1 notes: run 2")
    }
}

extension ChildFixtures {
    func testAccident() {
        unchecked(HasAnAccident.self) {
            try await $0.sleep(for: .seconds(2))
            throw LabFailure(.noLeader, nodes: [1], message: "made up.")
        }
    }

    func testAccidentAgain() { testAccident() }
}

/// After a second, S1 has the accident that the variable `ACCIDENT` names.
private actor HasAnAccident: Stub {
    private final class Settings {}
    private struct Helper { unowned let settings: Settings }

    nonisolated(unsafe) private static var runs = 0
    let site: Site
    private var helper: Helper?
    private var waiter: CheckedContinuation<Void, Never>?
    private var isSpinning = true
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try await node.clock.sleep(for: .seconds(1))
        guard site.me == 1 else { return }
        Self.runs += 1
        switch ProcessInfo.processInfo.environment["ACCIDENT"] {
        case "index": _ = site.log[site.me]  // index
        case "overflow": site.applied = Int.max - 1 + 2 * site.me  // overflow
        case "exit": exit(1)  // exit
        case "recursion": _ = depth(below: 0)
        case "memory": _ = [UInt8](repeating: 0, count: site.me << 46)  // memory
        case "spin": while isSpinning { site.applied = site.log.count }  // spin
        case "await": while isSpinning { await returnAtOnce() }  // await
        case "sleep": sleep(1000)  // sleep
        case "yield": while isSpinning { await Task.yield() }  // yield
        case "continuation": await withCheckedContinuation { waiter = $0 }  // continuation
        case "unowned":
            let settings = Settings()
            helper = Helper(settings: settings)
        case "rerun": precondition(Self.runs == 1)
        default: node.log("run \(Self.runs)")
        }
    }

    private func depth(below level: Int) -> Int {
        level < 0 ? 0 : depth(below: level + 1) + 1  // recursion
    }
}

private func returnAtOnce() async {}
