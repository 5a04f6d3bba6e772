import RunRecord
import BuildLayout
import Experiments
import Foundation
import Simulation

/// Shrinks a run that a search found, saves it, and prints the graders' own report of it.
struct ViolationReport {
    let bundle: String
    let store: ExploreFolder
    let note: ProgressNote

    /// - Parameter seconds: the limit in processor seconds.
    func print(_ violation: Explorer.Violation, shrinkingFor seconds: Double) throws {
        let (run, remark) = try smallestRun(of: violation, seconds: seconds)
        note.end()
        let file = try store.save(run)
        let grader: Grader = Grader(bundle: bundle)
        let summary: TestSummary? = try grader.summary(
            of: run.test, environment: ["LAB_REPLAY": file, "SWIFT_BACKTRACE": "enable=no"])
        var report: FailureReport? = summary?.report
        report?.commands = []
        let problem: [String] = violation.failure.message.components(separatedBy: "\n").flatMap(Terminal.paragraph)
        let brief: String = (["\(run.test) failed: \(run.rule)"] + problem).joined(separator: "\n")
        let command: String = SuggestedCommand(
            labs: ["replay", file, "--html", "timeline.html"], about: run.test, in: .ofLabs
        ).line
        Swift.print(
            """

            \(report?.text ?? brief)

              The run\(remark) is saved in \(file). Open its timeline with:
            \(command)

            """)
    }

    private func smallestRun(of violation: Explorer.Violation, seconds: Double) throws -> (RunFile, remark: String) {
        let test = violation.test
        let experiment = violation.experiment
        let profile = violation.profile
        // A run that crashed its process reported no steps or choices, so it is saved without shrinking.
        guard violation.steps > 0,
            let failed = try FailedRun(of: test, experiment, profile: profile, seconds: seconds, in: bundle, note)
        else {
            let file = RunFile(
                test: test, rule: violation.failure.rule, seed: experiment.seed, choices: experiment.plan.script,
                profile: profile, kit: .current)
            return (file, "")
        }
        let shrunk = try failed.shrink()
        let before = failed.original.eventCount
        let after = shrunk.run.outcome.eventCount
        let size = after < before ? "shrunk from \(before) to \(after) events" : "with \(after) events"
        return (failed.file(of: shrunk.run), ", \(size)\(shrunk.isComplete ? "" : " (labs shrink may remove more)"),")
    }
}
