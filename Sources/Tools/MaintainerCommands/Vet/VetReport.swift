import Foundation
import GradePolicy

/// What `labs vet` prints: the evidence for each test, and then a table.
struct VetReport {
    /// The folders that are not in the kit.
    let outside: [HiddenFolder]
    var rows: [String: VetRow] = [:]
    /// A sentence for each test that cannot be scored.
    var unscored: Set<String> = []
    /// The variants that could not be run, each with the reason.
    var notRun: [String] = []
    /// How many variants have no result.
    var untried: Int = 0
    /// The labs with no alternative that comes close to the bounds on their page.
    var labsWithoutLimits: Set<String> = []

    var status: Int32 {
        guard unscored.isEmpty, rows.values.allSatisfy(\.isFair) else { return 1 }
        return notRun.isEmpty ? 0 : 2
    }

    var text: String {
        let sorted: [VetRow] = rows.values.sorted { $0.test < $1.test }
        var lines: [String] = []
        for row in sorted where !row.details.isEmpty { lines += ["", row.name] + row.details.map { "  \($0)" } }
        if !sorted.allSatisfy(\.isFair) { lines += preparation }
        if !sorted.isEmpty { lines += [""] + TextLayout.table([VetRow.header] + sorted.map(\.cells)) }
        lines += unscored.sorted()
        lines += labsWithoutLimits.sorted().map {
            "No alternative of \($0) is written to reach the bounds on its page. Compare your test's bounds yourself."
        }
        lines += notRun.map { "NOT RUN: \($0)" }
        if untried > notRun.count {
            lines.append("This sample leaves out \(counted(untried - notRun.count, "variant")). --all takes them too.")
        }
        return lines.joined(separator: "\n")
    }

    /// The commands to run before replaying a failure.
    private var preparation: [String] {
        var commands: [String] = outside.map { "  (umask 077; cp -R \($0.path.shellQuoted) Tests/Hidden)" }
        if Kit.root != FileManager.default.currentDirectoryPath {
            commands.insert("  cd \(Kit.root.shellQuoted)", at: 0)
        }
        let removals: [String] = outside.map { "  rm -r \($0.pathInKit.shellQuoted)" }
        return (commands.isEmpty ? [] : ["", "Before a replay, run:"] + commands)
            + (removals.isEmpty ? [] : ["Afterwards, run:"] + removals)
    }
}
