import Foundation
import Lab2Raft
import LabKit
import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import SimulatedWorld

/// The comparison of a run's steps with Figures 2 and 13.
final class ConformanceTests: XCTestCase {
    override func tearDown() { (SwitchedRaft.mistake, SwitchedRaft.habit) = (nil, nil) }

    /// A deposed leader with a long log, a snapshot for a follower, and then late messages and restarts.
    private func scenario<Peer: RaftPeer>(_ type: Peer.Type) -> Scenario<RaftCluster<Peer>> {
        Scenario(
            RaftCluster<Peer>.self, .init(servers: 3, stage: .persistence), timeLimit: .seconds(120),
            judge: Judge(test: "T.C/m", rubric: .raft, profile: .standard)
        ) { cluster in
            try await cluster.agree(on: "first", servers: 3, retry: true)
            let old = try await cluster.checkOneLeader()
            cluster.disconnect(old)
            for number in 0..<5 { _ = cluster.submit("lost \(number)", to: old) }
            try await cluster.agree(on: "second", servers: 2, retry: true)
            let new = try await cluster.checkOneLeader()
            cluster.crash(new)
            cluster.connect(old)
            try await cluster.agree(on: "third", servers: 2, retry: true)
            cluster.snapshotInterval = 4
            for number in 0..<3 { try await cluster.agree(on: "more \(number)", servers: 2, retry: true) }
            cluster.conditions.requestDelay = .zero ... .milliseconds(250)
            cluster.conditions.duplication = 0.5
            cluster.conditions.replyHold = 0.3
            cluster.start(new)
            try await cluster.sleep(for: .seconds(1))
            for round in 0..<60 {
                for server in 0..<3 { _ = cluster.submit("late \(round) \(server)", to: server) }
                if round % 10 == 0 { cluster.restart(cluster.random(below: 3)) }
                if round % 10 == 1 { cluster.disconnect(cluster.random(below: 3)) }
                if round % 10 == 7 { cluster.startAll() }
                try await cluster.sleep(for: .milliseconds(100))
            }
        }
    }

    private func validated(_ scenario: any Runnable, seed: UInt64 = 1) -> RunResult {
        var scenario = scenario
        scenario.context.validatesSteps = true
        return scenario.run(seed: seed, isRecorded: true, choices: nil)
    }

    private func report(of mistake: SwitchedRaft.Mistake) -> FailureReport {
        SwitchedRaft.mistake = mistake
        let scenario = scenario(SwitchedRaft.self)
        let run = scenario.run(seed: 1)
        return FailureReport(of: run, test: "T.C/m", explanation: Explainer(of: scenario).explain(run))
    }

    func testEachMistakeIsTheFirstDeparture() {
        for mistake in SwitchedRaft.Mistake.allCases {
            SwitchedRaft.mistake = mistake
            var scenario = scenario(SwitchedRaft.self)
            // An invariant would find these before any restart.
            if [.restoresNoVote, .savesNoCommands].contains(mistake) { scenario.checks = .harmOnly }
            var fact: String?
            for seed in 1...40 as ClosedRange<UInt64> where fact == nil {
                fact = validated(scenario, seed: seed).recording?.conformance?.departures.first?.fact
            }
            XCTAssert(fact?.contains(mistake.rawValue) == true, "\(mistake): \(fact ?? "none")")
        }
    }

    func testAHarmlessDepartureDoesNotDisplaceTheCause() {
        SwitchedRaft.habit = .omitsTermInVotes
        let harmless = validated(scenario(SwitchedRaft.self))
        XCTAssertNil(harmless.failure)
        XCTAssertEqual(harmless.recording?.conformance?.departures.first?.fact.contains("with term 0"), true)
        for mistake: SwitchedRaft.Mistake in [.ignoresPrevLogTerm, .matchesItsOwnLog, .neverGoesBack] {
            let report = report(of: mistake)
            XCTAssertEqual(report.first(.departure)?.text.contains(mistake.rawValue), true, report.text)
            XCTAssertFalse(report.text.contains("with term 0, although"), report.text)
        }
    }

    func testAFailureThatNoDepartureLedToGetsItsCheck() {
        SwitchedRaft.habit = .omitsTermInVotes
        for kind: LabFailure.Kind in [.applyOrder, .tooSlow, .misuse] {
            let scenario = Scenario(
                RaftCluster<SwitchedRaft>.self, .init(servers: 3, stage: .replication), timeLimit: .seconds(9)
            ) {
                try await $0.agree(on: "first", servers: 3, retry: true)
                try await $0.sleep(for: .seconds(3))
                throw LabFailure(kind, nodes: [0, 1, 2], index: 1, message: "planted", question: "Why?")
            }
            let run = scenario.run(seed: 1)
            let report = FailureReport(of: run, test: "T.C/m", explanation: Explainer(of: scenario).explain(run))
            XCTAssertNil(report.first(.departure), report.text)
            XCTAssertEqual(report.mainFacts.last?.text, "Why?")
        }
    }

    func testAViolationOfSafetyKeepsItsCheckBesideADeparture() {
        XCTAssertEqual(
            report(of: .ignoresPrevLogTerm).mainFacts.map(\.kind), [.problem, .departure, .rule, .evidence, .check])
    }

    func testARoleThatWasNeverSeenSupportsNoStatement() {
        SwitchedRaft.habit = .hasNoCandidateRole
        let report = report(of: .needsTermAndLength)
        XCTAssertEqual(report.first(.departure)?.text.contains("refused its vote"), true, report.text)
        XCTAssertFalse(report.text.contains("not been a candidate"), report.text)

        SwitchedRaft.mistake = .needsAllVotes
        let scenario = Scenario(
            RaftCluster<SwitchedRaft>.self, .init(servers: 3, stage: .election), timeLimit: .seconds(20)
        ) {
            $0.disconnect(2)
            _ = try await $0.checkOneLeader()
        }
        let stall = validated(scenario).recording?.conformance?.stall?.fact
        XCTAssertEqual(stall?.contains(/has started [1-9]/), true, stall ?? "none")
    }

    func testASnapshotMayBeInstalledAfterTheReply() {
        SwitchedRaft.habit = .installsSnapshotsLater
        let run = validated(scenario(SwitchedRaft.self))
        XCTAssertNil(run.failure)
        XCTAssertEqual(run.recording?.conformance?.departures.map(\.fact), [])
    }

    func testCorrectRaftsAreFullyCheckedAndTheirRunsDoNotChange() {
        for scenario in [scenario(SwitchedRaft.self), scenario(Raft.self)] as [any Runnable] {
            for seed in 1...3 as ClosedRange<UInt64> {
                let run = validated(scenario, seed: seed)
                XCTAssertNil(run.failure)
                XCTAssertEqual(run.recording?.conformance?.departures.map(\.fact), [])
                XCTAssertEqual(run.recording?.conformance?.gaps, [])
                XCTAssertEqual(run.digest, scenario.run(seed: seed, isRecorded: false, choices: nil).digest)
            }
        }
    }

    func testAStallShowsTheStuckServerAndItsExchangeInAShortReport() {
        let report = report(of: .neverGoesBack)
        XCTAssertEqual(report.mainFacts.map(\.kind), [.problem, .departure, .stuck, .exchange])
        let text = report.mainFacts.map(\.text).joined()
        for words in [
            "has lacked entry 2 of the present leader", "its entry 2 has term 1", "success: false, granted: false), ",
            "times in all",
        ] {
            XCTAssert(text.contains(words), text)
        }
        XCTAssertLessThanOrEqual(report.lines.count, 70 * LineWidth.widestStory / report.width)
        XCTAssertFalse(report.text.contains("Check:"))
    }

    func testASilenceIsNotCalledAStep() {
        let text: String = report(of: .hasNoTimer).text
        XCTAssert(text.contains("the time of the departure:"), text)
        XCTAssertFalse(text.contains("'s step at"), text)
    }

    func testAStudentWhoHasNotBegunIsToldWhereToBegin() {
        SwitchedRaft.mistake = .hasNoTimer
        let scenario = scenario(SwitchedRaft.self)
        var run = scenario.run(seed: 1)
        run.verdict.beginning = Beginning(part: "Lab 2A", fact: "nothing happens", place: "run()", advice: "Begin.")
        let report = FailureReport(of: run, test: "T.C/m", explanation: Explainer(of: scenario).explain(run))
        XCTAssertEqual(report.mainFacts.map(\.kind), [.problem, .check])
    }

    func testAFollowerDoesNotLackAnEntryBeforeTheLeaderHasIt() throws {
        let run = runOnce(Good.self) { cluster in
            let group = ObservedGroup(
                names: ["S0", "S1"], numbers: [0, 1], rules: cluster.rules, world: cluster.world)
            for (id, role, term) in [(1, Role.follower, 1), (0, .leader, 1), (0, .leader, 2)] {
                let state = RaftState(
                    role: role, term: term, votedFor: 0, lastIndex: 1, lastTerm: term, commitIndex: 0, snapshotIndex: 0)
                group.add(ServerState(state, log: [term]), of: id)
                try await cluster.sleep(for: .seconds(1))
            }
            var failure = LabFailure(.noAgreement, message: "")
            failure.virtualTime = 3
            XCTAssertEqual(StallFinder(group: group, failure: failure).found?.stall.since, 2_000_000_000)
        }
        XCTAssertNil(run.failure)
    }

    func testAnEntryThatIsOverwrittenInTheMiddleHasItsTrueTerm() {
        let text = report(of: .overwritesInPlace).text
        XCTAssert(text.contains("overwrote its entry of term 1 at index 2"), text)
        XCTAssert(text.contains("entries 1 (term 1), 2 (term 2), "), text)
    }

    func testOnlyTheRecordOfAFailedRunIsCompared() throws {
        for (mistake, isCompared) in [
            (SwitchedRaft.Mistake.startsFromTheFirstEntry, false), (.needsTermAndLength, true),
        ] {
            SwitchedRaft.mistake = mistake
            let run = Explainer(of: scenario(SwitchedRaft.self)).record(seed: 1)
            let record = try RecordedRun(reading: XCTUnwrap(run.fullRecord(of: "T.C/m")))
            let found = Conformance(verdict: record.verdict?.fields)
            XCTAssertEqual(found?.departures.first?.fact.contains(mistake.rawValue), isCompared ? true : nil)
        }
    }

    func testAChangedClockIsNotReadAfterTheRun() {
        let scenario = Scenario(RaftCluster<Good>.self, .init(servers: 3, stage: .election), timeLimit: .seconds(9)) {
            try await $0.sleep(for: .seconds(1))
            $0.setClockRate(0.5, of: 1)
            throw LabFailure(.noLeader, message: "planted")
        }
        XCTAssertNotNil(validated(scenario).recording?.conformance)
    }

    func testUnknownNamesAreAdmitted() {
        var scenario = Scenario(RaftCluster<Good>.self, .init(servers: 1, stage: .election), timeLimit: .seconds(9)) {
            _ = $0.submit("a", to: 0)
            try await $0.sleep(for: .seconds(1))
        }
        scenario.checks = .harmOnly
        XCTAssertEqual(
            validated(scenario).recording?.conformance?.gaps,
            ["The rules that need these missing or unreadable names of the paper: RequestVote, AppendEntries."])
    }

    func testOddFieldsAndVariablesAreSkipped() throws {
        let fields = MessageFields(try WireEncoder().encode(["term": 2, "prevLogIndex": Int.max, "entries": 3]))
        XCTAssertEqual(try fields[.term], 2)
        XCTAssertThrowsError(try fields[.prevLogIndex])
        XCTAssertThrowsError(try fields.entries)
        XCTAssertEqual(MessageFields(try WireEncoder().encode(["ok": true])).flag, true)
        XCTAssertNil(MessageFields([0xff, 0x06]).flag)

        final class Holder {
            unowned var other: Holder?
            var match = [4, 5]
        }
        let holder = Holder()
        XCTAssertEqual(PeerVariable.find(["match"], in: holder, peers: 2)?.read(in: holder), [4, 5])
        XCTAssertNil(PeerVariable.find(["match"], in: holder, peers: 3))
        withExtendedLifetime(Holder()) { holder.other = $0 }
        XCTAssertNil(PeerVariable.find(["match"], in: holder, peers: 2))
    }

    func testTheManualListsEverySpelling() throws {
        let page = try String(contentsOfFile: LabEnvironment.kit + "/Sources/Docs/debugging.md", encoding: .utf8)
        for name in PaperName.allCases {
            let others = name.spellings.dropFirst().filter { !$0.hasSuffix("Idx") }.map { "`\($0)`" }.joined(
                separator: ", ")
            XCTAssert(page.contains("`\(name.rawValue)`" + (others.isEmpty ? "" : " (\(others))")), name.rawValue)
        }
    }

    func testAWaitThatContinuesAfterAWarningKeepsItsStart() {
        let run = runOnce(Good.self) { cluster in
            cluster.world.findings.ruling = { failure, _ in failure.kind == .tooSlow ? .warning : .fatal }
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectCatchUp(of: 1, to: 5, within: .seconds(4), after: "nothing")
        }
        XCTAssertEqual(run.failure?.kind, .noAgreement)
        XCTAssertEqual(run.failure?.since?.seconds, 1)
    }
}
