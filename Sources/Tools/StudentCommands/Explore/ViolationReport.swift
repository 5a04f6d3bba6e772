import Experiments
import Foundation
import Simulation

/// Shrinks a run that a search found, saves it, and prints the graders' own report of it.
struct ViolationReport {
    let bundle: String
    /// Whether the user passed `--graders`, in which case the suggested commands must include it too.
    let isChosen: Bool
    let store: ExploreFolder
    let note: ProgressNote

    /// - Parameter seconds: the limit in processor seconds.
    func print(_ violation: Explorer.Violation, shrinkingFor seconds: Double) throws {
        let (run, remark) = try smallestRun(of: violation, seconds: seconds)
        note.end()
        let file = try store.save(run)
        let variables = [
            "LAB_REPLAY": file, "LAB_RESULTS": "", "LAB_TRACE": "", "LAB_PICTURES": "", "SWIFT_BACKTRACE": "enable=no",
        ]
        let lines = try Shell.run([bundle, run.test], environment: variables).output.components(separatedBy: "\n")
        let report = lines.drop { !$0.hasPrefix("\(run.test) failed") }
            .prefix { !["  Show the whole run:", "  Replay it with:"].contains($0) && !$0.hasPrefix("Test Case '") }
        let usual = ["\(run.test) failed: \(run.rule)", Terminal.folded("  \(violation.failure.message)"), ""]
        let replay = lines.drop { $0 != "  Show the whole run:" }.dropFirst().first
        let command: String =
            (isChosen ? nil : replay) ?? SuggestedCommand.replay(file: file, graders: isChosen ? bundle : nil)
        Swift.print(
            """

            \((report.isEmpty ? usual : Array(report)).joined(separator: "\n"))
              The run\(remark) is saved in \(file). Open its timeline with:
            \(command) --html timeline.html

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
