import CourseFile
import GradePolicy
import Foundation

/// A submission's score: the points of each test, and the reasons for them.
package struct ScoreSheet: Codable, Equatable, Sendable {
    package struct Line: Codable, Equatable, Sendable {
        package let test: Exam.Test
        /// Nil if the test has not run.
        package let verdict: TestResult?
        package let scoring: Scoring
        /// The score from before `verdict` was redacted, so that hiding a detail cannot change it.
        var fixedScore: Totals.Item?

        private enum CodingKeys: CodingKey { case test, verdict, scoring }

        var score: Totals.Item {
            fixedScore
                ?? Totals.Item(
                    part: test.part, worth: test.points, isMITs: test.isMITs == true, runs: verdict?.tally ?? Tally(),
                    scoring: scoring)
        }
        /// The points that were earned.
        package var points: Int { score.earned }
        package var outcome: TestOutcome { score.outcome }
        var losesPoints: Bool { points < score.worth }
        /// Whether no run failed. The test may still have missed its work.
        package var isPassed: Bool { verdict?.isPassed == true }
    }

    /// Why no test ran.
    package enum Obstacle: Codable, Equatable, Sendable {
        /// Intake or the static check rejected the submission, for these reasons.
        case refused([String])
        /// A summary, and the compiler's errors.
        case doesNotBuild(String, errors: [String])
        /// The submission may be correct, but the kit or this machine cannot test it. The lines end with the remedy.
        case notJudged([String])
    }

    /// Whether the submission was fully graded and, if not, why.
    package enum Status: String, Sendable {
        case graded, refused, incomplete
        case buildFailed = "build failed"
        case notJudged = "not judged"
    }

    package var name: String
    package var lines: [Line]
    package var obstacle: Obstacle?
    /// The number of seeds for each test.
    package let seeds: Int
    package let hiddenTests: HiddenTests
    /// Warnings for the instructor, such as a missing layer of the sandbox, or a run that was not reproducible.
    package var notes: [String]
    /// Notes on how the submitted files were interpreted. Nil if there are none, and in older records.
    package var intakeNotes: [String]?
    /// Nil in the oldest records, which were graded with `strict 1`.
    private let profileVersion: StoredProfile?
    package var safetyCap: Int?
    /// The version of the kit that graded the submission. Nil in older records.
    package var kit: KitVersion?
    /// The total for each part that the course scales; nil if it scales none.
    package var scales: [String: Int]?
    /// The students who receive this score, with their adjustments. Nil if there are none, or outside a class.
    package var outcomes: [Outcome]?
    /// Why this sheet gives no grade, such as a later attempt. It is computed with the grades, and never stored.
    package var exclusion: String?
    /// True if students see the command that replays each failed public test, and with it the seed.
    package var showsReplay: Bool?
    /// What each failed public test does, by its name. Nil in older records.
    package var descriptions: [String: String]?
    /// How the reference did in the hidden tests. Nil outside a class, without hidden tests, and in older records.
    package var referenceCheck: ReferenceCheck?
    /// The variables with which the student tests a program; nil for Swift.
    package var program: [String: String]?
    /// The tests that the submission's form leaves out. Their parts are scaled up, so that a class has one maximum.
    package var leftOut: [Exam.Test]?
    /// Whether all tests have a final verdict.
    package var isComplete = false

    /// The verdicts of the tests that need not run again.
    package var finalVerdicts: [String: TestResult] {
        lines.reduce(into: [:]) { $0[$1.test.name] = $1.verdict?.isUnfinished == true ? nil : $1.verdict }
    }

    /// Whether the grade of one of its students is open.
    package var isOpen: Bool { outcomes?.contains { $0.isOpen == true } == true }

    /// A sheet without results.
    /// - Parameter safetyCap: the percentage of a lab's points that an unsafe submission can get.
    package init(
        _ name: String, exam: Exam, seeds: Int, notes: [String], scoring: Scoring = .allOrNothing,
        hiddenTests: HiddenTests = .rule, profile: Profile = .standard, safetyCap: Int? = nil
    ) {
        self.name = name.capped
        lines = exam.tests.map { Line(test: $0, verdict: nil, scoring: scoring) }
        self.seeds = seeds
        self.hiddenTests = hiddenTests
        self.notes = notes
        profileVersion = StoredProfile(profile)
        self.safetyCap = safetyCap ?? Profile.defaultSafetyCap
    }

    /// Adds results, and keeps those of the other tests.
    package mutating func enter(_ verdicts: [String: TestResult]) {
        lines = lines.map { Line(test: $0.test, verdict: verdicts[$0.test.name] ?? $0.verdict, scoring: $0.scoring) }
    }

    /// Changes what the tests are worth, and keeps their results.
    /// - Parameter points: what a test is worth now; nil if it no longer counts.
    package mutating func rescore(_ points: (Exam.Test) -> Int?) {
        lines = lines.compactMap { line in
            guard let worth = points(line.test) else { return nil }
            var test = line.test
            test.points = worth
            return Line(test: test, verdict: line.verdict, scoring: line.scoring)
        }
        leftOut = leftOut?.compactMap { test in
            var changed: Exam.Test = test
            changed.points = points(test) ?? 0
            return changed
        }
    }

    /// Adds the descriptions of the public tests that failed.
    package mutating func describeFailures(from catalogue: @autoclosure () -> [TestCatalogue.Test]) {
        let failed = lines.filter { !$0.test.isHidden && $0.verdict?.failure != nil }.map(\.test)
        guard !failed.isEmpty else { return }
        let summaries = Dictionary(catalogue().filter { !$0.isHidden }.map { ($0.key, $0.summary) }) { $1 }
        descriptions = failed.reduce(into: [:]) { $0[$1.name] = summaries["\($1.part)/\(TestName($1.name).method)"] }
    }

    package var storedProfile: StoredProfile { profileVersion ?? StoredProfile(.strict, version: 1) }
    package var profile: Profile { storedProfile.profile }
    /// Such as `standard`, or `standard 6` on a sheet of a kit before 2.0.
    package var profileLabel: String { storedProfile.label }

    package var status: Status {
        switch obstacle {
        case .refused: .refused
        case .doesNotBuild: .buildFailed
        case .notJudged: .notJudged
        case nil: !isComplete ? .incomplete : unjudgedLines.isEmpty ? .graded : .notJudged
        }
    }

    /// False if grading has failed through no known fault of the submission. No format then shows a total.
    package var hasScore: Bool { ![.incomplete, .notJudged].contains(status) }

    package var unjudgedLines: [Line] { lines.filter { $0.outcome == .notJudged } }

    /// The points for each part and in total, after the safety cap. The maximum includes the tests that were not
    /// judged, because an instructor's score for such work is on the class's scale.
    package var totals: Totals {
        totals(
            of: lines.map { line in
                guard line.outcome == .notJudged else { return line.score }
                return Totals.Item(part: line.test.part, worth: line.test.points, runs: Tally())
            })
    }

    /// The same without the tests that were not judged, as the student sees it at home.
    var judgedTotals: Totals { totals(of: lines.map(\.score)) }

    private func totals(of items: [Totals.Item]) -> Totals {
        Totals(
            items, profile: profile,
            safetyCap: safetyCap ?? storedProfile.defaultSafetyCap, capsAllParts: storedProfile.capsAllParts,
            scales: (scales ?? [:]).merging(wholeParts) { own, _ in own })
    }

    /// What the parts that have lost a test are worth with it.
    private var wholeParts: [String: Int] {
        guard let leftOut else { return [:] }
        let all: [Exam.Test] = leftOut + lines.map(\.test).filter { test in leftOut.contains { $0.part == test.part } }
        return Dictionary(all.map { ($0.part, $0.points) }, uniquingKeysWith: +)
    }

    /// The points that were earned.
    package var points: Int { totals.total.earned }
    package var maximum: Int { totals.total.worth }
    /// Such as `22 of 30`, or `refused`.
    package var score: String { status == .graded ? "\(points) of \(maximum)" : status.rawValue }
    /// Whether no test has lost points. Each test is checked, because rounding a scaled total may hide a small loss.
    package var hasAllPoints: Bool { points == maximum && lines.allSatisfy { $0.points == $0.test.points } }
    /// Whether `--strict` accepts it. A test of 0 points has none to lose, so it must pass.
    package var passesStrictly: Bool { hasAllPoints && !failedLines.contains { $0.test.points == 0 } }

    /// The tests that lost points, and then the other failed ones. In each group, the most serious failure is first.
    package var failedLines: [Line] {
        // Of equal failures, only the first is explained in full, so prefer a major test that the student can run.
        let judged: [(Line, (Citation, Int, Int))] = lines.compactMap { line in
            line.verdict?.failure.map { (line, ($0.citation, line.test.isHidden ? 1 : 0, -line.test.points)) }
        }
        let all: [Line] =
            judged.sorted { $0.1 < $1.1 }.map(\.0)
            + lines.filter { $0.outcome != .earned && $0.verdict?.failure == nil }
        return all.filter(\.losesPoints) + all.filter { !$0.losesPoints }
    }

    /// The severity of the most serious failure; nil if none is known.
    package var worstSeverity: Severity? {
        lines.compactMap { $0.verdict?.failure }.filter { !$0.citation.isNotJudged }.compactMap(\.severity).min()
    }

    /// The warnings of all tests, one for each requirement.
    package var warnings: [TestResult.Warning] {
        TestResult.Warning.merged(lines.flatMap { $0.verdict?.warnings ?? [] })
    }

    /// One statement in the reason for a test's result.
    struct Statement: Hashable {
        let label: Label
        let text: String
    }

    enum Label: String {
        case plain = ""
        case test = "Test: "
        case requirement = "Requirement "
        case paper = "Paper: "
        case see = "See: "
        case check = "Check: "
        case afterwards = "Afterwards: "
        case replay = "Replay: "
    }

    /// Why a test failed or lost its points; nil if it did neither.
    package func reason(for line: Line) -> String? {
        let statements: [Statement] = statements(about: line)
        return statements.isEmpty ? nil : statements.text
    }

    func statements(about line: Line) -> [Statement] {
        func say(_ all: (Label, String?)...) -> [Statement] {
            all.compactMap { label, text in text.map { Statement(label: label, text: $0) } }
        }
        if line.isPassed { return say((.plain, line.explanation)) }
        switch obstacle {
        case .refused(let reasons): return say((.plain, "The submission was refused: \(reasons.first ?? "")"))
        case .doesNotBuild(let sentence, _): return say((.plain, "The submission was not run: \(sentence)"))
        case .notJudged(let lines): return say((.plain, "The submission was not judged: \(lines.first ?? "")"))
        case nil: break
        }
        guard let failure = line.verdict?.failure else { return say((.plain, "The test has not run yet.")) }
        let seed: UInt64? = showsReplay == true && !line.test.isHidden ? line.verdict?.seed : nil
        let title: String = failure.severity == nil && failure.isJudged ? failure.kind : failure.citation.title
        return say(
            (.plain, "\(title): \(failure.message)"),
            (.test, descriptions?[line.test.name]),
            (.requirement, failure.requirement.map { "\($0): \(failure.requirementText ?? "")" }),
            (failure.section?.hasPrefix("step") == true ? .see : .paper, failure.section),
            (.check, failure.question), (.afterwards, failure.afterwards), (.plain, line.explanation),
            (.replay, seed.map { command(running: line.test, with: "LAB_SEED=0x\(String($0, radix: 16))") }))
    }
}

extension [ScoreSheet.Statement] {
    var text: String {
        let lines: [String] = map { $0.label.rawValue + $0.text }
        guard last?.label == .replay, count > 1 else { return lines.joined(separator: "\n").capped }
        // Leave room for the command, so that a later truncation cannot cut it.
        return "\(lines.dropLast().joined(separator: "\n").capped.prefix(3000))\n\(lines[count - 1])"
    }
}

extension ScoreSheet.Line {
    /// What became of the points, unless that is plain from a pass or from the failure itself.
    fileprivate var explanation: String? {
        switch outcome {
        case .earned, .notRun: return nil
        case .missingWork(let absence): return "The test earns no points, because \(absence)."
        case .kept: return "The test keeps its points."
        case .notJudged:
            return verdict?.failure?.citation.isNotJudged == true ? nil : "The test's points were not judged."
        case .lost(let cause):
            var sentences: [String] = verdict?.failure?.cause == nil ? [] : ["The points are lost for \(cause)."]
            if scoring == .byRate, let verdict {
                let runs: String = verdict.harmless == nil ? "runs passed" : "runs count"
                sentences.append(
                    "\(verdict.earningSeeds) of \(verdict.seeds) \(runs): \(points) of \(test.points) points.")
            }
            return sentences.isEmpty ? nil : sentences.joined(separator: " ")
        }
    }
}
