import BuildLayout
import Experiments
import Foundation
import GradePolicy
import PlayProtocol
import RunRecord
import Simulation

/// `labs shrink`: searches for the smallest run that fails in the same way.
/// - Returns: the exit status: 0 if a run was saved, 1 if the run passes.
func shrink(_ arguments: inout Arguments) throws -> Int32 {
    let file = try arguments.option("--to")
    if arguments.words.contains(where: MovesFile.isMeant) {
        let seconds = try arguments.number("--seconds", in: 1...86_400) ?? FailedRun.defaultSeconds
        let graders = try arguments.option("--graders")
        let path = arguments.next() ?? ""
        try arguments.finish()
        return try SavedMoves(at: path, graders: graders).shrink(to: file, seconds: seconds)
    }
    guard let failed = try FailedRun(&arguments) else { return 1 }
    defer { failed.end() }
    let shrunk = try failed.shrink()
    let path = try failed.save(shrunk.run, to: file)
    let record = try failed.record(shrunk.run, savedIn: path)
    failed.end()
    print(failed.summary(of: shrunk).joined(separator: "\n"))
    // Search the whole record, because the cause can lie long before the last events.
    for line in Causes.evidence(inWhole: Array(record)) { print(Terminal.folded(line)) }
    var setup: CommandSetup = .ofLabs
    setup.apply(GradersBuild.environment(for: failed.test))
    setup.layout = BuildLayout(of: failed.bundle).flatMap { $0.isReusable ? $0 : nil }
    // `swift test` cannot run chosen graders, and might build other code.
    let command: SuggestedCommand =
        setup.graders == nil
        ? SuggestedCommand(variables: ["LAB_REPLAY=\(path.shellQuoted)"], filter: failed.test, in: setup)
        : SuggestedCommand(labs: ["replay", path], in: .ofLabs)
    let replay: String =
        switch ChosenSolution.current {
        case .swift: "labs replay"
        case .program: "labs replay with --program"
        case .go: "labs replay with --go"
        }
    print("\n  The run is saved in \(path). Give that file to \(replay), or run it with:\n\(command.line)")
    return 0
}

extension FailedRun {
    /// Describes the failure and the result of shrinking its run.
    func summary(of shrunk: Shrunk) -> [String] {
        let outcome = shrunk.run.outcome
        let script = shrunk.run.script
        let found = outcome.failure ?? failure
        let size =
            outcome.eventCount < original.eventCount
            ? "The run was shrunk from \(original.eventCount) to \(counted(outcome.eventCount, "event"))."
            : "No smaller run was found: it has \(counted(outcome.eventCount, "event"))."
        let scope =
            script.omitsExpectations
            ? Self.omissions(in: script)
            : "This failure may depend on the whole test, so no part of the test was left out."
        let length: String? =
            outcome.eventCount > Shrinker.readableEvents
            ? "That is too many to read: filter them with labs replay, or open the timeline with its --html." : nil
        let limit = "The search gave up at its time limit. Raise the limit with --seconds \(Int(seconds) * 4)."
        var lines = ["\(name): \(failure.rule) at \(VirtualTime(nanoseconds: original.end))"]
        lines += Terminal.paragraph(failure.message) + [""]
        let sentences = [size, length, scope, shrunk.isComplete ? nil : limit].compactMap(\.self)
        lines += Terminal.paragraph(sentences.joined(separator: " "))
        guard found.message != failure.message || outcome.end != original.end else { return lines }
        return lines + ["", "  It fails with \(found.rule) at \(VirtualTime(nanoseconds: outcome.end)):"]
            + Terminal.paragraph(found.message)
    }

    private static func omissions(in script: ChoiceScript) -> String? {
        func list(_ name: String) -> [UInt64] { script["\(Spare.purpose) \(name)"] }
        let servers = list("servers").first.map { [counted(Int($0), "server")] } ?? []
        let counts = ["client", "key"].filter { !list("\($0)s").isEmpty }.map { noun in
            counted(list("\(noun)s").count { $0 > 0 }, noun)
        }
        let others = [
            ("commands", ["agreements", "commands"]), ("operations", ["operations"]),
            ("faults", ["faults", "crashes", "partitions"]), ("waiting", ["waiting"]),
        ].filter { $0.1.contains { !list($0).isEmpty } }.map { "some \($0.0)" }
        let parts = servers + counts + others
        return parts.isEmpty ? nil : "It leaves out \(parts.joined(separator: ", ")), and the test's own checks."
    }
}
