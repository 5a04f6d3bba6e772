import Foundation
import GradePolicy
import RunRecord

/// Runs the learner's tests in the order of the lab's steps, and explains each requirement when it is first violated.
struct ViolationSearch {
    private let grader: Grader
    private let finder: LinkFinder
    private let progress: ProgressNote
    private(set) var results: [ResultLine] = []
    /// After `run`, failures come before warnings, and the most serious first.
    private(set) var violations: [ViolatedRequirement] = []

    init(_ grader: Grader, _ progress: ProgressNote) {
        self.grader = grader
        self.progress = progress
        finder = LinkFinder(grader)
    }

    /// Runs each test until a seed fails.
    mutating func run(seeds: Int) throws {
        let tests: [String] = try grader.tests()
        var environment: [String: String] = Grader.untilFailure(seeds: seeds)
        // A single process keeps the order, and its workers use the other cores.
        environment["LAB_JOBS"] = ProcessInfo.processInfo.environment["LAB_JOBS"] ?? ""
        let run: Grader.Run = try grader.start(tests, environment: environment)
        defer { run.kill() }
        var offset: Int = 0
        var isOver: Bool = false
        while !isOver {
            progress.sayAndLog("running your tests: \(Set(results.map(\.test)).count) of \(tests.count)")
            usleep(100_000)
            isOver = run.isOver
            try Interruption.check()
            for result in run.results(from: &offset) {
                results.append(result)
                if !result.passed { try explain(ViolatedRequirement.all(in: [result])[0]) }
            }
        }
        let missing: Int = Set(tests).subtracting(results.map(\.test)).count
        if missing > 0 { note("note: the graders ended with \(missing) of \(tests.count) tests without a result.") }
        let all: [ViolatedRequirement] = ViolatedRequirement.all(in: results)
        for violation in all { try explain(violation) }
        violations = all.compactMap { final in
            var explained: ViolatedRequirement? = violations.first { $0.citation.subject == final.citation.subject }
            explained?.failedTests = final.failedTests
            return explained
        }
    }

    /// Prints a violation, unless its requirement has been explained.
    private mutating func explain(_ violation: ViolatedRequirement) throws {
        guard !violations.contains(where: { $0.citation.subject == violation.citation.subject }) else { return }
        var violation: ViolatedRequirement = violation
        if !violation.failedTests.isEmpty, let report = try report(of: violation) {
            violation.addEvidence(from: report)
        }
        if let number = violation.citation.requirement, try CourseLab.hasReference(),
            let found = try finder.find(number, in: record(of: violation))
        {
            violation.links = found.links
            if !violations.contains(where: { $0.design == found.design }) { violation.design = found.design }
        }
        violations.append(violation)
        progress.print([""] + violation.lines)
    }

    private func report(of violation: ViolatedRequirement) throws -> FailureReport? {
        progress.say("explaining \(TestName(violation.test).method)")
        let environment: [String: String] = ["LAB_SEED": "\(violation.seed)", "LAB_EVENTS": ""]
        return try grader.summary(of: violation.test, environment: environment)?.report
    }

    /// Only a safety violation has a violating step to look at.
    private func record(of violation: ViolatedRequirement) throws -> RecordedRun? {
        guard violation.citation.severity == .safety, !violation.failedTests.isEmpty,
            !Citation.fatalKinds.contains(violation.citation.kind)
        else { return nil }
        let bytes: Data = try recordRun(of: violation.test, seed: "\(violation.seed)", in: grader.bundle, progress)
        return try RecordedRun(reading: Array(bytes))
    }
}

extension ProgressNote {
    /// Prints lines at once, in place of the note.
    func print(_ lines: [String]) {
        guard !lines.isEmpty else { return }
        end()
        Swift.print(lines.joined(separator: "\n"))
        fflush(nil)
    }
}
