import CourseFile
import RunRecord
import BuildLayout
import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore

/// The steps of a lab's page: which tests they run, and what the summary says about them.
final class StepProgressTests: XCTestCase {
    private static let page = LabPage(
        lab: "Lab2Raft",
        text: """
            ### Step 1: begin
            <!-- no new test passes -->
            LAB_STEP=1 swift test --filter Lab2A

            **Tests:** `testB`
            ### Step 2: vote
            Vote once (2A.10), and in time (2A.2).
            LAB_STEP=2 swift test --filter Lab2A

            **Tests:** `testA`

            `testD` must wait (2A.3).
            ### Step 3: send `it`, twice
            LAB_STEP=3 swift test --filter Lab2A

            **Tests:** `testC`,
            `testB`
            ### Step 4: the rest
            Be quick (2A.2).
            swift test --filter Lab2A
            ### Step 5: replicate
            swift test --filter Lab2B
            ## Mistakes
            swift test --filter Lab2C
            """)
    private let tests = ["A", "B", "C", "D"].map { "Lab2ATests.T/test\($0)" }

    func testFirstFailureNamesTheStepAndItsCommand() {
        var result = sampleVerdict(failure: LabFailure(.noLeader, message: "oops"))
        func notice(_ test: Int) -> String {
            FirstFailure.lines(about: result, of: tests[test], on: Self.page).joined(separator: "\n")
        }
        XCTAssert(notice(0).contains("belongs to step 2, vote.\n"), notice(0))
        XCTAssert(notice(0).hasSuffix(SuggestedCommand.replay(tests[0], seed: 0x2a, file: nil).line), notice(0))
        XCTAssert(notice(1).contains("at an earlier step"), notice(1))
        for kind in [LabFailure.Kind.crashed, .votedTwice] {
            result = sampleVerdict(failure: LabFailure(kind, message: "oops"))
            XCTAssertFalse(notice(1).contains("earlier"), notice(1))
            XCTAssertEqual(words(progress("B", ["B": kind], step: 1)), "Next, fix this failure in step 1, begin:")
        }
    }

    func testInAlphabeticalOrderTheFirstFailureNamesNoLaterStep() {
        let verdict = sampleVerdict(failure: LabFailure(.noLeader, message: "oops"))
        let notice = FirstFailure.lines(about: verdict, of: tests[3], on: Self.page, before: [tests[0]]).joined()
        XCTAssert(notice.contains("earlier steps") && !notice.contains("step 4"), notice)
    }

    func testAnUntouchedSkeletonIsSentToTheFirstStep() {
        var verdict = sampleVerdict(failure: LabFailure(.noLeader, message: "oops"))
        verdict.beginning = .election
        var entries = tests.map { Gradebook.Entry(test: $0, points: 1) }
        for index in entries.indices { entries[index].add(verdict) }
        let progress = StepProgress(entries: entries) { _ in Self.page }
        XCTAssertEqual(progress.focus?.test, tests[1])
        XCTAssertEqual(words(progress), "Next is step 1, begin:")
    }

    func testSpecificFailurePrecedesAGeneralOneUnlessTheFirstTestFails() {
        let names = ["testFirst", "testGeneral", "testSearchAll", "testSpecific"]
        let list = names.map { "`\($0)`" }.joined(separator: ", ")
        let page = LabPage(lab: "Lab2Raft", text: "### Step 1: all\nswift test --filter Lab2A\n\n**Tests:** \(list)")
        var entries = names.map { entry("Lab2ATests.T/\($0)", .noLeader) }
        for index in 0...1 { entries[index].isUnspecific = true }
        var order: [Substring] = []
        while let focus = StepProgress(entries: entries, page: { _ in page }).focus {
            order.append(TestName(focus.test).method)
            entries.removeAll { $0.test == focus.test }
        }
        XCTAssertEqual(order, ["testFirst", "testSpecific", "testSearchAll", "testGeneral"])
    }

    private func entry(_ test: String, _ kind: LabFailure.Kind?, points: Int = 1) -> Gradebook.Entry {
        var entry = Gradebook.Entry(test: test, points: points)
        entry.add(sampleVerdict(seed: 1, failure: kind.map { LabFailure($0, message: "oops") }))
        return entry
    }

    /// - Parameters:
    ///   - ran: the last letters of the tests that ran.
    ///   - failures: by the same letters.
    private func progress(_ ran: String = "ABCD", _ failures: [Character: LabFailure.Kind], step: Int? = nil)
        -> StepProgress
    {
        StepProgress(
            entries: ran.map { entry("Lab2ATests.T/test\($0)", failures[$0]) },
            unselected: tests.filter { !ran.contains($0.suffix(1)) }, chosen: step, page: { _ in Self.page })
    }

    private func words(_ progress: StepProgress) -> String {
        [progress.sentence, progress.next?.sentence].compactMap(\.self).joined(separator: " ")
    }

    func testTheEarliestStepComesBeforeAMoreSeriousFailure() {
        let progress = progress("ABCD", ["B": .noLeader, "D": .votedTwice])
        XCTAssertEqual(progress.focus?.test, tests[1])
        XCTAssertEqual(words(progress), "Steps 1 and 2 pass. Next is step 3, send `it`, twice (1 of 2 tests done):")
        let command = SuggestedCommand(variables: ["LAB_STEP=3"], filter: "Lab2A").line
        XCTAssertEqual(progress.next?.lines, ["  \(Self.page.path)#step-3-send-it-twice", command])
        XCTAssertFalse(self.progress("ABCD", ["B": .noLeader, "D": .noLeader]).needsLatestReport)
    }

    func testASolutionThatPassesMostTestsGetsItsMostSeriousFailure() {
        var progress = progress("ABCD", ["B": .noLeader, "D": .votedTwice])
        XCTAssert(progress.needsLatestReport)
        progress = StepProgress(entries: progress.entries + [entry("Lab2ATests.T/testE", nil)]) { _ in Self.page }
        XCTAssertEqual(progress.focus?.test, tests[3])
        XCTAssert(words(progress).contains("which matters most. Its test belongs to step 4"), words(progress))
    }

    func testUnsafeCodeNeverEndsOnASlip() {
        let slip = LabFailure.Kind(rawValue: "tooEager", severity: .convention)
        XCTAssertEqual(progress("ABCD", ["A": slip, "B": slip, "D": .votedTwice]).focus?.test, tests[3])
        XCTAssertEqual(progress("ABCD", ["A": slip, "B": .noLeader, "D": .votedTwice]).focus?.test, tests[1])
        XCTAssertEqual(progress("ABCD", ["A": slip, "B": .noLeader, "D": .noLeader]).focus?.test, tests[0])
    }

    func testAMuchSmallerTestOfTheStepThatTeachesTheRuleIsShown() {
        let page = LabPage(
            lab: "Lab2Raft",
            text: ["`testA`", "`testB`", "`testC`"].enumerated().map { number, test in
                "### Step \(number + 1): s\n\(number == 2 ? "2A.2" : "")\n"
                    + "swift test --filter Lab2A\n\n**Tests:** \(test)"
            }.joined(separator: "\n"))
        func progress(steps: [Int]) -> StepProgress {
            let entries = zip(tests, steps).map { test, steps in
                var verdict = sampleVerdict(failure: LabFailure(.votedTwice, message: "oops"))
                verdict.finding = Finding(
                    verdict.failure!,
                    Citation(kind: "votedTwice", severity: .safety, requirement: "2A.2", sentence: nil))
                verdict.statistics.steps = steps
                var entry = Gradebook.Entry(test: test, points: 1)
                entry.add(verdict)
                entry.report = FailureReport(test: test, seed: 1, width: 80)
                entry.report?.excerpt = .init(.evidence, "a step")
                return entry
            }
            return StepProgress(entries: entries) { _ in page }
        }
        XCTAssertEqual(progress(steps: [100, 10, 51]).focus?.test, tests[0])
        XCTAssertFalse(progress(steps: [100, 10, 51]).needsLatestReport)
        XCTAssertEqual(progress(steps: [100, 10, 50]).focus?.test, tests[2])
        XCTAssert(progress(steps: [100, 10, 50]).needsLatestReport)
        XCTAssertEqual(
            words(progress(steps: [100, 10, 50])), "A test of step 1 violates this rule too. It is taught in step 3, s:"
        )
    }

    func testWithinAStepSeverityDecidesAndThenThePage() {
        XCTAssertEqual(progress("BC", ["B": .noLeader, "C": .noLeader]).focus?.test, tests[2])
        XCTAssertEqual(progress("CB", ["B": .votedTwice, "C": .noLeader]).focus?.test, tests[1])
        XCTAssert(progress("CB", ["B": .votedTwice, "C": .noLeader]).needsLatestReport)
    }

    func testAStepThatMakesNoTestPassCountsWithTheNext() {
        XCTAssertEqual(
            words(progress("ABCD", ["A": .noLeader])),
            "Next are steps 1 and 2 (begin; vote), which are tested together:")
        XCTAssertEqual(words(progress("ABCD", ["A": .votedTwice])), "Next is step 2, vote (0 of 1 test done):")
        XCTAssert(words(progress("B", ["B": .noLeader], step: 1)).hasSuffix("go on with step 2, vote:"))
    }

    func testNothingIsClaimedAboutTestsThatDidNotRun() {
        XCTAssertEqual(words(progress("B", [:])), "")
        XCTAssertEqual(words(progress("BC", [:], step: 3)), "Step 3 passes. Next is step 4, the rest:")
        XCTAssertEqual(words(progress("ABCD", [:])), "Steps 1 to 4 pass. Next is step 5, replicate:")
        XCTAssert(
            words(progress("B", ["B": .noLeader])).hasPrefix("Next, fix this failure. Its test belongs to step 3"))
    }

    func testAStepIsNotDoneWhileATestLacksItsWork() {
        var result = sampleVerdict(failure: nil)
        result.missingWork = "no snapshot"
        var idle = Gradebook.Entry(test: tests[3], points: 1)
        idle.add(result)
        let progress = StepProgress(entries: tests.prefix(3).map { entry($0, nil) } + [idle]) { _ in Self.page }
        XCTAssertEqual(words(progress), "Steps 1 to 3 pass. Next is step 4, the rest (0 of 1 test done):")
    }

    private func summary(_ entries: [Gradebook.Entry], seeds: Int = 10, course: Course = Course()) -> String {
        Summary(entries: entries, seeds: seeds, course: course, page: { _ in Self.page }).text ?? ""
    }

    func testARequirementOfAnEarlierStepIsPointedOut() {
        var result = sampleVerdict(failure: LabFailure(.votedTwice, message: "oops"))
        result.finding?.citation = Citation(kind: "votedTwice", severity: .safety, requirement: "2A.10", sentence: nil)
        var failed = Gradebook.Entry(test: tests[3], points: 1)
        failed.add(result)
        let text = summary([failed])
        XCTAssertEqual(text.matches(of: /#step-\d/).map(\.0), ["#step-2"], text)
        XCTAssert(
            text.contains("failure of step 4") && text.hasSuffix("testD$'"), text)
        func taught(_ requirement: String, _ severity: Severity = .safety, in test: Int = 3) -> Int? {
            let citation = Citation(kind: "", severity: severity, requirement: requirement, sentence: nil)
            return Self.page.step(teaching: citation, violatedIn: tests[test])?.number
        }
        XCTAssertNil(taught("2A.10", in: 0))
        XCTAssertNil(taught("2A.10", .liveness), "step 4 may be unwritten")
        for other in ["2A.1", "2A.2", "2A.3"] { XCTAssertNil(taught(other)) }
    }

    func testALessonIsFoundOnTheStudentsTrack() {
        func place(_ lab: String, _ step: Int, from page: String) -> String? {
            LabPage(lab: page, text: "").place(of: Lesson(lab: lab, step: step)).map { "\($0.lab) \($1.number)" }
        }
        XCTAssertEqual(place("Lab3", 6, from: "Lab4ShardKV"), "Lab3KVRaft 6")
        XCTAssertEqual(place("Lab3", 6, from: "MIT3Raft"), "MIT3Raft 5")
        XCTAssertEqual(place("Lab2", 10, from: "MIT5ShardKV"), "MIT3Raft 3")
    }

    func testAmongEqualFailuresOneWithEvidenceIsShown() {
        var entries = [entry(tests[2], .noLeader), entry(tests[1], .noLeader), entry(tests[3], .noLeader)]
        for index in 0..<3 { entries[index].report = FailureReport(test: entries[index].test, seed: 1, width: 80) }
        for (index, shown) in [(2, tests[2]), (1, tests[1])] {
            entries[index].report?.excerpt = .init(.evidence, "S0 votes")
            XCTAssertEqual(StepProgress(entries: entries) { _ in Self.page }.focus?.test, shown)
        }
    }

    func testAPassWithFewSeedsNamesTheNextStep() {
        let ending = """
            Steps 1 to 4 pass. Next, run more seeds than 1:
            \(SuggestedCommand(variables: ["LAB_SEEDS=10"], filter: "Lab2A").line)
            Then go on with step 5, replicate:
              \(Self.page.path)#step-5-replicate
            \(SuggestedCommand(filter: "Lab2B").line)
            """
        XCTAssert(summary(tests.map { entry($0, nil) }, seeds: 1).hasSuffix(ending))
    }

    func testAStepOutsideTheCourseIsNotOffered() {
        var unreleased = progress("ABCD", [:])
        unreleased.isReleased = { $0 == "Lab2A" }
        XCTAssertEqual(words(unreleased), "Steps 1 to 4 pass.")
        var course = Course()
        course.labs = ["Lab2A"]
        XCTAssert(summary(tests.map { entry($0, nil) }, course: course).contains("pass. Next, run many seeds"))
        var shortened = progress("A", [:])
        shortened.course.testsOff = ["Lab2A/testB", "Lab2A/testC"]
        XCTAssertEqual(shortened.upcoming?.number, 4)
    }

    func testAPartWhoseFirstStepPassesHasBeenStarted() {
        var result = sampleVerdict(failure: LabFailure(.noLeader, message: "oops"))
        result.beginning = Beginning(part: "Lab 2A", fact: "nothing is sent", place: "", advice: "")
        var unwritten = Gradebook.Entry(test: tests[1], points: 1)
        unwritten.add(result)
        let text = summary([entry(tests[0], nil), unwritten])
        XCTAssert(text.hasPrefix("\nFailures, most serious first\n  nothing is sent: 1 test\nScore"), text)
        XCTAssert(summary([entry(tests[0], .noLeader), unwritten]).contains("Not started yet"))
    }

    func testTheWarmUpWaitsOnceAGradedTestPasses() {
        let failures = [entry("Lab1ATests.T/testA", .noLeader, points: 0), entry(tests[1], .noLeader)]
        XCTAssertEqual(StepProgress(entries: failures).focus?.part, "Lab1A")
        XCTAssertEqual(StepProgress(entries: failures + [entry(tests[0], nil)]).focus?.part, "Lab2A")
    }

    func testTheVariableSelectsOneStepOrSaysWhyNot() throws {
        XCTAssertEqual(try StepSelection.tests(ofStep: "3", among: tests) { _ in Self.page }, Array(tests[1...2]))
        let rows = [
            ("15", tests, "write a number from 1 to 14"), ("three", tests, "is not a step"),
            ("7", tests, "--filter Lab2B"), ("1", tests + ["Lab3ATests.T/testA"], "can mean several labs"),
            ("1", ["HiddenTests.T/testA"], "names no step"),
        ]
        for (step, tests, text) in rows {
            XCTAssertThrowsError(try StepSelection.tests(ofStep: step, among: tests)) {
                XCTAssert("\($0)".contains(text), "\($0)")
            }
        }
    }

    func testEveryTestOfEveryLabBelongsToAStep() throws {
        let tests = TestCatalogue(kit: LabEnvironment.kit).tests().filter { !$0.isHidden }
        XCTAssertFalse(tests.isEmpty)
        for (part, tests) in Dictionary(grouping: tests, by: \.part) {
            let names = tests.map { "\(part)Tests.T/\($0.method)" }
            let page = try XCTUnwrap(LabPage.of(names[0]))
            XCTAssertEqual(names.filter { page.step(of: $0) == nil }, [])
            XCTAssertEqual(names.compactMap(page.step).min { $0.number < $1.number }.flatMap(page.part), part)
            for name in names {
                let filter = page.step(of: name).flatMap { page.command(for: $0, including: name) }?.subject
                XCTAssertEqual(filter ?? part, part, name)
            }
            XCTAssertEqual(page.steps.map(\.number), Array(1...page.steps.count))
            let text = try String(contentsOfFile: "\(LabEnvironment.kit)/\(page.path)", encoding: .utf8)
            for step in page.steps where !step.names.isEmpty {
                let filter = try XCTUnwrap(page.command(for: step)).subject
                XCTAssert(
                    text.contains("\nLAB_STEP=\(step.number) swift test --filter \(filter)\n"), page.link(to: step))
            }
        }
    }
}
