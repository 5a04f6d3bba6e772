import Foundation
import RunRecord

/// A few lines about the first failed run, which let a student stop without waiting for the other tests.
enum FirstFailure {
    /// Whether a failure of this test would be the first. A test that runs alone gets its report soon enough.
    static func isDue(in entry: Gradebook.Entry) -> Bool {
        Report.isDeferred && !SelectedTests.isAlone && entry.failures.isEmpty
            && Gradebook.current.withLock { $0.entries.allSatisfy(\.failures.isEmpty) }
    }

    static func announce(_ result: RunResult, of test: String) {
        PromptOutput.write(
            ([""] + lines(about: result, of: test, on: LabPage.of(test)) + ["", ""]).joined(separator: "\n"))
    }

    static func lines(about result: RunResult, of test: String, on page: LabPage?) -> [String] {
        guard let finding = result.finding else { return [] }
        var facts: [(String, String)] = [("Problem", result.beginning?.sentence ?? finding.failure.message)]
        if result.beginning == nil, let question = finding.failure.question { facts.append(("Check", question)) }
        var (subject, command): (String, TestCommand) = ("seed", .replay(test, seed: result.seed))
        if let page, let step = page.step(of: test), let own = page.command(for: step) {
            let requirement: String? = result.beginning == nil ? finding.citation.requirement : nil
            let reminder: String = page.reminder(of: requirement, violatedIn: test) ?? ""
            facts.append(("Step", "This test belongs to step \(step.number), \(step.title). \(reminder)"))
            if StepSelection.number == nil { (subject, command) = ("step", own) }
        }
        return ["First failure: \(TestName(test).method), with seed \(LabEnvironment.name(ofSeed: result.seed))"]
            + facts.flatMap { Report.paragraph($0.0, $0.1.plain) }
            + [
                "  A report follows the last test. To get it sooner, press Ctrl-C and run only this \(subject):",
                command.line,
            ]
    }
}
