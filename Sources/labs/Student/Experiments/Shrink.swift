import GradePolicy
import Experiments
import Foundation
import Simulation

/// `labs shrink`: the smallest run that breaks the same rule.
/// - Returns: the status to exit with: 0 if it is written, 1 if the run passes.
func shrink(_ arguments: inout Arguments) throws -> Int32 {
    let file = try arguments.option("--to")
    guard let failed = try FailedRun(&arguments) else { return 1 }
    defer { failed.end() }
    let (smallest, outcome) = try failed.shrink()
    failed.end()
    // It breaks the same rule, for it is the same run.
    let found = outcome.failure ?? failed.failure
    let path = file ?? ".labs/runs/\(failed.test.split(separator: "/").last ?? "run").json"
    let result = RunFile(
        test: failed.test, rule: found.rule, seed: smallest.seed, choices: smallest.script, profile: .chosen,
        kit: .current)
    try write(result, to: path)
    print(
        """
        \(failed.name): \(failed.failure.rule) at \(VirtualTime(nanoseconds: failed.original.end))
        \(Terminal.folded("  \(failed.failure.message)"))

          The smallest run that was found fails in the same way at \(VirtualTime(nanoseconds: outcome.end)):
        \(Terminal.folded("  \(found.message)"))
                         before  after
            steps      \(column(failed.original.steps))\(column(outcome.steps))
            events     \(column(failed.original.eventCount))\(column(outcome.eventCount))
            non-default\(column(failed.original.script?.oddChoices ?? 0))\(column(smallest.script.oddChoices))
        \(leftOut(by: smallest.script))
        """)
    for event in outcome.events.suffix(30) { print(Terminal.folded("    \(event)")) }
    print("\n  The run is saved in \(path). Run it with:\nLAB_REPLAY=\(path) swift test --filter '\(failed.test)$'")
    return 0
}

/// Describes the parts of the test that were omitted. Returns an empty line if there are none.
private func leftOut(by script: ChoiceScript) -> String {
    let words = ["servers", "agreements", "commands", "operations", "faults", "waiting"].compactMap { thing in
        let list = script["\(Spare.purpose) \(thing)"]
        let count = thing == "servers" ? Int(list.first ?? 0) : list.count { $0 > 0 }
        guard count > 0 else { return String?.none }
        return thing == "waiting" ? "part of \(counted(count, "pause"))" : counted(count, String(thing.dropLast()))
    }
    return words.isEmpty ? "" : "\n  The smaller run omits \(words.joined(separator: ", ")).\n"
}

private func column(_ number: Int) -> String { column("\(number)", 8) }

private func write(_ run: RunFile, to path: String) throws {
    let folder = URL(fileURLWithPath: path).deletingLastPathComponent()
    do {
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try run.write(to: path)
    } catch {
        throw CommandError("\(path) can't be written: name another file with --to.", status: 2)
    }
}
