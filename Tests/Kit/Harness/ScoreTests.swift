import CourseFile
import Foundation
import RunRecord
import XCTest

@testable import Grading
@testable import Harness
@testable import HarnessCore

/// Properties of the score, on generated results.
final class ScoreTests: XCTestCase {
    private typealias Run = (test: String, result: RunVerdict)

    private static let tests = ["2A", "2A", "2B", "2B", "2C", "3A"].enumerated().map { "Lab\($1)Tests.T/test\($0)" }
    private static let seeds: [UInt64] = [1, 2, 3]
    private static let profiles = [Profile.standard, .standard, .mit, .strict]

    private static func worth(_ test: String) -> Int { 3 + 7 * (tests.firstIndex(of: test) ?? 0) }

    /// The ways in which a run can get worse. None removes a finding.
    private let findings: [(inout RunVerdict) -> Void] = [
        { $0.missingWork = "no work" },
        { result in
            guard result.failure == nil else { return }
            result.finding = Judge.strict.cite(LabFailure(.init(precursor: "votedTwice"), message: ""))
            result.restOfTest = RestOfTest(cost: .cap, digest: "")
        },
        { ScoreTests.end(&$0, with: .noLeader) },
        { ScoreTests.end(&$0, with: .applyMismatch) },
    ]

    private static func end(_ result: inout RunVerdict, with kind: LabFailure.Kind) {
        let failure = LabFailure(kind, message: "")
        result.restOfTest?.finding = Judge.strict.cite(failure)
        result.finding = result.finding ?? Judge.strict.cite(failure)
    }

    private func check(_ property: ([Run], Profile, inout SeededGenerator) throws -> Void) rethrows {
        for seed in 1...UInt64(150) {
            var random = SeededGenerator(seed: seed, purpose: "results")
            var runs = Self.tests.flatMap { test in Self.seeds.map { (test: test, result: sampleVerdict(seed: $0)) } }
            let idle = Self.tests.randomElement(using: &random)
            for index in runs.indices where runs[index].test == idle && Int.random(in: 0..<4, using: &random) > 0 {
                runs[index].result.missingWork = "no work"
            }
            for _ in 0..<Int.random(in: 0..<6, using: &random) { worsen(&runs, &random) }
            try property(runs, Self.profiles[Int(seed) % Self.profiles.count], &random)
        }
    }

    private func worsen(_ runs: inout [Run], _ random: inout SeededGenerator) {
        let index = Int.random(in: runs.indices, using: &random)
        findings[Int.random(in: findings.indices, using: &random)](&runs[index].result)
    }

    // MARK: - The three sources of runs

    private func ofSwiftTest(_ runs: [Run], _ profile: Profile, scales: [String: Int] = [:]) -> Totals {
        let entries = runs.map(\.test).uniqued().map { test in
            var entry = Gradebook.Entry(test: test, points: Self.worth(test))
            for run in runs where run.test == test { entry.add(run.result) }
            return entry
        }
        var course = Course()
        course.partPoints = scales
        return Summary(
            entries: entries, seeds: 3, profile: profile, safetyCap: Profile.defaultSafetyCap, course: course
        )
        .totals
    }

    private func line(of run: Run) throws -> Data {
        try ResultsFile.line(for: run.result, test: run.test, points: Self.worth(run.test))
    }

    private func ofWatch(_ runs: [Run], _ profile: Profile) throws -> Totals {
        let lines = try runs.map { try JSONDecoder().decode(ResultLine.self, from: line(of: $0)) }
        return Totals(lines.scoreItems(seeds: 3), profile: profile, safetyCap: Profile.defaultSafetyCap)
    }

    /// Each seed has a process of its own, and the sheet is stored and read again.
    private func ofGrade(_ runs: [Run], _ profile: Profile) throws -> Totals {
        var results: [String: TestResult] = [:]
        for run in runs {
            let seeds = [run.result.seed]
            var ledger = Ledger(tests: [run.test], seeds: seeds)
            let order = try JSONDecoder().decode(RunOrder.self, from: ledger.order(tests: [run.test], seeds: seeds))
            let proof = run.result.earnsPoints ? order.proof(of: run.test, seed: seeds[0]) : nil
            _ = try ledger.accept(
                Data("{\(proof.map { #""proof":"\#($0)","# } ?? "")".utf8) + line(of: run).dropFirst())
            let result = TestResult(run.test, seeds: seeds, ledger, nil)
            results[run.test] = results[run.test].map { $0 + result } ?? result
        }
        let exam = Exam(tests: Self.tests.map { Exam.Test(name: $0, points: Self.worth($0)) })
        var sheet = ScoreSheet("alice", exam: exam, seeds: 3, notes: [], profile: profile)
        sheet.enter(results)
        return try JSONDecoder().decode(ScoreSheet.self, from: JSONEncoder().encode(sheet)).totals
    }

    private func points(_ totals: Totals) -> [String] { (totals.parts + [totals.total]).map(\.line) + totals.caps }

    // MARK: - Properties

    func testStrictGradingRejectsAFailedTestWithoutPoints() {
        let test = Exam.Test(name: "Lab2BTests.T/testCommandRates", points: 0)
        let stall = Ledger.Failure(kind: "noLeader", message: "", question: nil, section: nil)
        for failure in [nil, stall] {
            var sheet = ScoreSheet("ann", exam: Exam(tests: [test]), seeds: 1, notes: [])
            sheet.enter([test.name: TestResult(passes: failure == nil ? 1 : 0, seeds: 1, failure, seed: 1)])
            XCTAssert(sheet.hasAllPoints)
            XCTAssertEqual(sheet.passesStrictly, failure == nil)
        }
    }

    func testAllToolsBlameTheFindingThatCostThePoints() throws {
        // The stall follows a harmless precursor, in the same run or in another.
        for stalled in 0...1 {
            var runs = Self.tests.flatMap { test in Self.seeds.map { (test: test, result: sampleVerdict(seed: $0)) } }
            findings[1](&runs[0].result)
            Self.end(&runs[stalled].result, with: .noLeader)
            for totals in [ofSwiftTest(runs, .standard), try ofWatch(runs, .standard), try ofGrade(runs, .standard)] {
                XCTAssertEqual(totals.consequences, ["Lab2A loses 3 points in 1 test: noLeader."])
            }
        }
    }

    func testAllToolsAgreeInAnyOrderOfRuns() throws {
        try check { runs, profile, random in
            let expected = ofSwiftTest(runs, profile)
            let shuffled = runs.shuffled(using: &random)
            for totals in [ofSwiftTest(shuffled, profile), try ofWatch(shuffled, profile)] {
                XCTAssertEqual(points(totals) + totals.consequences, points(expected) + expected.consequences)
                XCTAssertNil(totals.reservation)
            }
            XCTAssertEqual(points(try ofGrade(shuffled, profile)), points(expected))
        }
    }

    func testAnotherFindingNeverRaisesTheTotal() {
        check { runs, profile, random in
            var runs = runs
            let scales = ["Lab2B": Int.random(in: 1...90, using: &random)]
            for _ in 0..<5 {
                let before = ofSwiftTest(runs, profile, scales: scales).total.earned
                worsen(&runs, &random)
                XCTAssertLessThanOrEqual(ofSwiftTest(runs, profile, scales: scales).total.earned, before)
            }
        }
    }

    func testScoreIsFinalOrSaysThatItIsProvisional() throws {
        var provisional = 0
        try check { runs, profile, _ in
            let firstFailures = runs.filter { run in
                !runs.contains { $0.test == run.test && $0.result.seed < run.result.seed && $0.result.failure != nil }
            }
            let early = try ofWatch(firstFailures, profile)
            let final = ofSwiftTest(runs, profile).total.earned
            guard early.reservation != nil else { return XCTAssertEqual(early.total.earned, final) }
            provisional += 1
        }
        XCTAssert((1..<150).contains(provisional))
    }

    func testEachPartOfVersion5CanBeRecomputedFromTheOutput() {
        check { runs, _, _ in
            let totals = ofSwiftTest(runs, .standard)
            let text = (totals.consequences + totals.caps).joined(separator: "\n")
            for part in totals.parts {
                let lost = text.matches(of: /(\w+) loses (\d+) point/).filter { $0.1 == part.name }.map(\.2)
                let capped = text.matches(of: /(\d+) from (\w+)/).filter { $0.2 == part.name }.map(\.1)
                XCTAssertEqual((lost + capped).reduce(part.worth) { $0 - (Int($1) ?? 0) }, part.earned, text)
            }
            XCTAssertEqual(totals.parts.reduce(0) { $0 + $1.earned }, totals.total.earned)
        }
    }

    // MARK: - Examples

    func testARunOfASearchThatNeededNoWorkDoesNotStandInForIt() {
        var (missing, shown) = (sampleResult(), sampleResult())
        missing.verdict.missingWork = "no work"
        shown.hasShownWork = true
        var search = sampleResult()
        for other in [missing, sampleResult()] { search.addCoverage(of: other) }
        XCTAssertEqual(search.missingWork, "no work")
        for other in [shown, missing] { search.addCoverage(of: other) }
        XCTAssertNil(search.missingWork)
    }

    func testTestThatStoppedAtHarmlessPrecursorKeepsItsPointsProvisionally() throws {
        var result = sampleVerdict()
        findings[1](&result)
        let totals = try ofWatch([(Self.tests[1], result)], .standard)
        XCTAssertEqual(totals.total.earned, 8)
        XCTAssertEqual(totals.reservation, "This score is provisional: 1 test skipped seeds that could change it.")
    }

    func testCapComesFirstFromUnsafeParts() {
        func parts(unsafeWorth: Int, capsAllParts: Bool = false) -> [Int] {
            let items = [("Lab2A", 100), ("Lab2B", unsafeWorth), ("Lab2C", 100 - unsafeWorth)].map {
                Totals.Item(part: $0, earned: $1, worth: $1, isPassed: true, isUnsafe: $0 == "Lab2B", isMITs: false)
            }
            return Totals(items, profile: .standard, safetyCap: 85, capsAllParts: capsAllParts).parts.map(\.earned)
        }
        XCTAssertEqual(parts(unsafeWorth: 60, capsAllParts: true), [85, 51, 34])
        XCTAssertEqual(parts(unsafeWorth: 60), [100, 30, 40])
        XCTAssertEqual(parts(unsafeWorth: 11), [89, 0, 81])
    }

    func testTestEarnsNothingOnlyIfNoSeedShowsItsWork() throws {
        var runs = Self.seeds.map { (test: Self.tests[0], result: sampleVerdict(seed: $0)) }
        let profile = Profile.standard
        for index in 0..<2 { runs[index].result.missingWork = "no server took a snapshot" }
        XCTAssertEqual(ofSwiftTest(runs, profile).total.earned, 3)
        XCTAssertFalse(Report.passed(runs.map(\.result), test: "T").contains("no points"))
        runs[2].result.missingWork = "no server took a snapshot"
        XCTAssertEqual(
            ofSwiftTest(runs, profile).consequences, ["Lab2A loses 3 points in 1 test: no server took a snapshot."])
        XCTAssert(Report.passed(runs.map(\.result), test: "T").contains("no points, because no server took a snapshot"))
    }
}
