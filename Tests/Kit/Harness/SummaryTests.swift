import RunRecord
import BuildLayout
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// The final score summary, and the suppression of repeated explanations.
final class SummaryTests: XCTestCase {
    private let setup = CommandSetup(layout: CommandSetup.ofTests.layout)
    private var book = Gradebook()

    func testACrashIsNamedEvenIfTheReportIsAboutAnotherTest() {
        record("Lab2BTests.B/testCrashes", points: 1, failed: [1], kind: .init(rawValue: "crashed"))
        XCTAssertEqual(summary().text?.contains("Also, in"), false)
        record("Lab2ATests.A/testStalls", points: 1, failed: [1])
        XCTAssertEqual(summary().text?.contains("\nAlso, in testCrashes: oops\n"), true)
    }

    func testAnUnclearCapIsNamedWhereItApplies() {
        record("Lab2ATests.A/testGood", points: 99, failed: [])
        func text() -> String? {
            var summary = summary()
            (summary.safetyCap, summary.course.safetyCap, summary.course.safetyCapDoubt) = (75, 75, "Name a format.")
            return summary.text
        }
        XCTAssertEqual(text()?.contains("Name a format."), false)
        record("Lab2ATests.A/testUnsafe", points: 1, failed: [1], kind: .votedTwice)
        XCTAssertEqual(text()?.contains("Name a format."), true)
    }

    func testEveryFailedSeedIsCounted() {
        var entry = Gradebook.Entry(test: "Lab2ATests.A/testMixed", points: 1)
        for kind in [LabFailure.Kind.votedTwice, .noLeader, .noLeader, nil] {
            entry.add(sampleVerdict(failure: kind.map { LabFailure($0, message: "oops") }))
        }
        book.entries.append(entry)
        XCTAssertEqual(summary().text?.contains("testMixed (1 of 4; 2 more failed otherwise)"), true)
    }

    func testTheLastScreenHoldsTheProblemAndNothingIsLost() throws {
        for (parts, words) in [(1, 3), (1, 400), (3, 60), (20, 3), (20, 400)] {
            book = Gradebook()
            record("Lab2ATests.B/testNew", points: 1, failed: [2], kind: .votedTwice)
            for part in 0..<parts { record("Part\(part).A/testOne", points: 1, failed: [1], kind: .crashed) }
            let texts = ["problem", "question", "hint"].map { name in (0..<words).map { "\(name)\($0)." } }
            let joined = texts.map { $0.joined(separator: " ") }
            let run = sampleResult(
                seed: 2, failure: LabFailure(.votedTwice, message: joined[0], question: joined[1]), hints: [joined[2]],
                events: (0..<80).map { "event\($0)." })
            book.entries[0].report = FailureReport(of: run, test: book.entries[0].test)
            book.entries[1].report = FailureReport(test: "the lesser report", seed: 1, width: 100)
            let text = try XCTUnwrap(summary().text)
            var rows = 0
            let screen = text.components(separatedBy: "\n").reversed().prefix {
                rows += max(1, ($0.count + 99) / 100)
                return rows <= 22
            }.joined()
            for piece in [
                "testNew, with seed 0x2", "problem0.", "question0.", "Lab2A: 0 of 1", "LAB_SEED=0x2",
            ] {
                XCTAssert(screen.contains(piece), "\(piece) is not at the end of \(text)")
            }
            for piece in texts.compactMap(\.last) + ["event0."] + (0..<parts).map({ "Part\($0): 0 of" }) {
                XCTAssertEqual(text.components(separatedBy: piece).count, 2, piece)
            }
            XCTAssertEqual(text.components(separatedBy: "event79.").count, 2, "the last event is no evidence")
            XCTAssertFalse(text.contains("lesser"))
        }
    }

    func testACrowdedScreenShortensTheDepartureAndTheExchangeLast() {
        var report = FailureReport(test: "T.C/m", seed: 1, width: 100)
        report.facts = [FailureReport.Fact.Kind.problem, .departure, .stuck, .exchange, .hint].map {
            .init($0, String(repeating: "word ", count: 60) + "end of \($0)")
        }
        for (room, whole) in [(14, [FailureReport.Fact.Kind.departure, .exchange]), (8, [])] {
            let next = Array(repeating: "next", count: LastScreen.height - 1 - room)
            let lines = LastScreen(report: report, scoreHeading: "", score: [], next: next, width: 100).summary.lines
            let screen = Array(lines.suffix(LastScreen.height))
            XCTAssert(screen[1].contains("Problem:") && screen[3].contains("Departure:"), "\(screen)")
            XCTAssertEqual(report.facts.map(\.kind).filter { screen.joined().contains("end of \($0)") }, whole)
        }
    }

    func testAStallIsNotSummedUpByItsLastEvent() {
        let run = sampleResult(failure: LabFailure(.noLeader, message: "oops"), events: ["S2 is connected"])
        XCTAssertEqual(FailureReport(of: run, test: "T.C/m").mainFacts.map(\.kind), [.problem])
    }

    func testTheAdviceOnBuildingIncludesTheLabOfTheNextCommand() {
        func advises(_ labs: String, seeds: Int) -> Bool? {
            Summary(entries: book.entries, seeds: seeds, linksAllParts: true).text?.contains("LAB_ONLY=\(labs)\n")
        }
        record("Lab2CTests.C/testOne", points: 1, failed: [])
        record("Lab2CTests.C/testTwo", points: 1, failed: [])
        XCTAssertEqual(advises("Lab2", seeds: 10), true)
        XCTAssertEqual(advises("Lab2,Lab3", seeds: 100), true)
        record("Lab1ATests.A/testThree", points: 1, failed: [3])
        XCTAssertEqual(advises("Lab1", seeds: 100), true)
    }

    func testFullPointsLeadToTheStaticCheck() {
        func mentionsCheck(isHandedIn: Bool = true, isPicked: Bool = false) -> Bool? {
            Summary(entries: book.entries, seeds: 10, isPicked: isPicked, isHandedIn: isHandedIn).text?
                .contains("\n\(SuggestedCommand(labs: ["pack", "Lab2"], in: setup).line)\n")
        }
        record("Lab2ATests.A/testOne", points: 1, failed: [])
        record("Lab2BTests.B/testTwo", points: 1, failed: [])
        XCTAssertEqual(mentionsCheck(), true)
        XCTAssertEqual(mentionsCheck(isHandedIn: false), false)
        XCTAssertEqual(mentionsCheck(isPicked: true), false)
        record("Lab2BTests.B/testThree", points: 1, failed: [3])
        XCTAssertEqual(mentionsCheck(), false)
    }

    func testNoSummaryIfNoTestRan() {
        XCTAssertNil(summary().text)
    }

    func testFailuresAreSortedBySeverityThenHandoutOrder() {
        record("Lab9ATests.A/testTimers", points: 1, failed: Array(1...10), kind: .tooSoon)
        record("Lab9ATests.A/testOwn", points: 4, failed: [3, 7])
        record("Lab9ATests.B/testPlain", points: 6, failed: Array(1...10))
        record("Lab9ATests.B/testNew", points: 1, failed: [2], kind: .votedTwice)
        record("Lab9ATests.B/testSpeed", points: 5, failed: [], warned: [4, 5])
        XCTAssertEqual(
            summary().text,
            """

            Failures, most serious first
              safety, 9A.10 (votedTwice): testNew (1 of 10)
              liveness, 9A.1 (noLeader): testPlain and 1 more
              convention, 9A.2 (tooSoon): testTimers
            Score, with 10 seeds for each test (profile standard)
              Lab9A: 5 of 17 points, 1 of 5 tests
              MIT's tests: 0 of 6 points, 0 of 1 test
              Lab9A loses 10 points in 2 tests: 9A.1 (noLeader).
              Lab9A loses 1 point in 1 test: 9A.10 (votedTwice).
              Lab9A loses 1 point in 1 test: 9A.2 (tooSoon).
            Next, fix it and replay testNew:
            \(SuggestedCommand.replay("Lab9ATests.B/testNew", seed: 2, file: nil).line)
            """)
    }

    func testPartsThatAreNotStartedQuoteNoRequirements() throws {
        record("Lab9ATests.A/testTimers", points: 1, failed: Array(1...10), kind: .tooSoon, beginning: .election)
        record("Lab9ATests.B/testPlain", points: 6, failed: Array(1...10), warned: [1], beginning: .election)
        let section = "\nNot started yet\n  Lab 2A (2 tests): see Sources/Lab2Raft/HANDOUT.md#steps\nScore"
        XCTAssertEqual(summary().text?.hasPrefix(section), true, summary().text ?? "")
        XCTAssertEqual(next(seeds: 10)?.contains("swift test"), true)
        record("Lab9ATests.B/testNew", points: 1, failed: [2], kind: .votedTwice)
        let text = try XCTUnwrap(summary().text)
        XCTAssert(text.contains("(votedTwice): testNew (1 of 10)" + section), text)
        XCTAssertEqual(next(seeds: 10), SuggestedCommand.replay("Lab9ATests.B/testNew", seed: 2, file: nil).line)
    }

    func testWarningsAreExplainedOnceAllTestsPass() throws {
        record("Lab9ATests.B/testSpeed", points: 5, failed: [], warned: [4, 5])
        let section = """
            Warnings, which cost these tests no points
              convention, 9A.2 (tooSoon): Nobody is early.
                  in 2 runs of 1 test. For a report, run:
            \(SuggestedCommand.replay("Lab9ATests.B/testSpeed", seed: 4, file: nil).line)
            """
        XCTAssertEqual(summary().text?.contains(section), true)
    }

    func testSafetyViolationCapsScoreOfItsLabOnly() throws {
        record("Lab2BTests.T/testA", points: 60, failed: [])
        record("Lab2ATests.T/testB", points: 38, failed: [])
        record("HiddenTests.Lab2AHiddenTests/testC", points: 2, failed: [1], kind: .votedTwice)
        record("Lab3ATests.T/testD", points: 10, failed: [])
        var summary = summary()
        summary.isOver = false
        let score = """
            Score so far, with 10 seeds for each test (profile standard)
              Lab2A: 25 of 40 points, 1 of 2 tests (capped, because a run violated safety)
              Lab2B: 60 of 60 points, 1 of 1 test
              Lab3A: 10 of 10 points, 1 of 1 test
              all: 95 of 110 points, 3 of 4 tests (capped, because a run violated safety)
              Lab2A loses 2 points in 1 test: 9A.10 (votedTwice).
              Lab2 is capped at 85 % because a run violated safety: 85 points, not 98. That takes 13 from Lab2A.
            """
        XCTAssertEqual(summary.text?.hasSuffix(score), true, summary.text ?? "")
        summary.safetyCap = 10
        XCTAssertEqual(summary.text?.contains("all: 20 of 110"), true)
        for profile in [Profile.strict, .mit] {
            summary.profile = profile
            XCTAssertEqual(summary.text?.contains("all: 108 of 110 points, 3 of 4 tests\n"), true)
        }
    }

    func testPassingRunSuggestsNextCommand() {
        record("Lab2BTests.ReplicationTests/testA", points: 5, failed: [])
        XCTAssertEqual(
            next(seeds: 1),
            SuggestedCommand(variables: ["LAB_SEEDS=10"], filter: "Lab2BTests.ReplicationTests/testA").line)
        XCTAssertEqual(next(seeds: 10), SuggestedCommand(filter: "Lab2B").line)
        record("Lab2BTests.ReplicationTests/testB", points: 5, failed: [])
        XCTAssertEqual(next(seeds: 10), SuggestedCommand(variables: ["LAB_SEEDS=100"], filter: "Lab2B").line)
        XCTAssertEqual(next(seeds: 100), SuggestedCommand(filter: "Lab2C").line)
        record("Lab2ATests.ElectionTests/testC", points: 5, failed: [])
        XCTAssertEqual(next(seeds: 10), SuggestedCommand(variables: ["LAB_SEEDS=100"], filter: "Lab2").line)
        record("Lab3ATests.KeyValueTests/testD", points: 5, failed: [])
        XCTAssertEqual(next(seeds: 10)?.hasSuffix("--filter 'Lab[0-9]'"), true)
    }

    func testSuggestedPartStaysOnSameCourseTrack() {
        for name in ["A", "B"] { record("Lab8BTests.T/test\(name)", points: 5, failed: []) }
        XCTAssertEqual(summary(seeds: 100).text?.contains("Next"), false)
        record("MIT3ATests.T/testA", points: 5, failed: [])
        XCTAssertEqual(next(seeds: 10)?.hasSuffix("--filter '(Lab|MIT)[0-9]'"), true)
        XCTAssertEqual(next(seeds: 100), SuggestedCommand(filter: "MIT3B").line)
    }

    func testLab9CIsSuggestedAfterLab9B() {
        for name in ["A", "B"] { record("Lab9BTests.T/test\(name)", points: 5, failed: []) }
        XCTAssertEqual(next(seeds: 100), SuggestedCommand(filter: "Lab9C").line)
    }

    func testNothingIsSuggestedAfterLastPart() {
        for name in ["A", "B"] { record("Lab0BTests.CounterTests/test\(name)", points: 5, failed: []) }
        XCTAssertEqual(summary(seeds: 100).text?.contains("Next"), false)
    }

    private func record(
        _ test: String, points: Int, failed: [UInt64], kind: LabFailure.Kind = .noLeader, warned: [UInt64] = [],
        beginning: Beginning? = nil
    ) {
        let judge = Judge(test: test, rubric: .sample, profile: .standard)
        var entry = Gradebook.Entry(test: test, points: points, isMITs: judge.isMITs, position: judge.position)
        for seed in UInt64(1)...10 {
            var result = sampleVerdict(
                seed: seed, failure: failed.contains(seed) ? LabFailure(kind, message: "oops") : nil)
            result.finding = result.failure.map(judge.cite)
            if warned.contains(seed) { result.warnings = [judge.cite(LabFailure(.tooSoon, message: "oops"))] }
            result.beginning = beginning
            entry.add(result)
        }
        book.entries.append(entry)
    }

    private func summary(seeds: Int = 10) -> Summary { Summary(entries: book.entries, seeds: seeds) }

    private func next(seeds: Int) -> String? {
        summary(seeds: seeds).text?.split(separator: "\n").last.map(String.init)
    }
}
