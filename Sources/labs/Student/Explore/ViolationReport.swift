import Experiments
import Foundation
import Simulation

/// Shrinks a run that a search found, saves it, and prints the graders' own report of it.
struct ViolationReport {
    let bundle: String
    /// Whether the user named the graders, so that later commands must name them too.
    let isChosen: Bool
    let store: ExploreFolder
    let note: ProgressNote

    func print(_ violation: Explorer.Violation) throws {
        let (run, remark) = try smallestRun(of: violation)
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
        let command =
            (isChosen ? nil : replay) ?? "swift run labs replay \(file)\(isChosen ? " --graders \(bundle)" : "")"
        Swift.print(
            """

            \((report.isEmpty ? usual : Array(report)).joined(separator: "\n"))
              The run\(remark) is saved in \(file). Open its timeline with:
            \(command) --html timeline.html

            """)
    }

    private func smallestRun(of violation: Explorer.Violation) throws -> (RunFile, remark: String) {
        let (test, experiment, rule) = (violation.test, violation.experiment, violation.failure.rule)
        func file(seed: UInt64, choices: ChoiceScript?) -> RunFile {
            RunFile(test: test, rule: rule, seed: seed, choices: choices, profile: violation.profile, kit: .current)
        }
        // A process that dies cannot report its choices.
        guard violation.steps > 0,
            let failed = try FailedRun(
                of: test, seed: experiment.seed, plan: experiment.plan, profile: violation.profile, in: bundle, note)
        else {
            return (file(seed: experiment.seed, choices: nil), "")
        }
        let (smallest, outcome) = try failed.shrink()
        let remark = ", shrunk from \(failed.original.eventCount) to \(outcome.eventCount) events,"
        return (file(seed: smallest.seed, choices: smallest.script), remark)
    }
}
