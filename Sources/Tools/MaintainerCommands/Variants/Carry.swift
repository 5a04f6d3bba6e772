import Foundation

/// `labs zoo --carry`: rewrites the kit's variants so that they follow the changes since a commit.
func carry(from commit: String, renames: [Rename]) throws {
    let temporary: TemporaryFolder = try TemporaryFolder()
    defer { temporary.remove() }
    let scratch: String = temporary.path
    try FileManager.default.createDirectory(atPath: "\(scratch)/old", withIntermediateDirectories: true)
    Interruption.watch()
    for words in [
        ["git", "archive", "--output", "\(scratch)/old.tar", "--end-of-options", commit],
        ["tar", "-xf", "\(scratch)/old.tar", "-C", "\(scratch)/old"],
    ] {
        let run: (status: Int32, output: String) = try Shell.run(words, in: Kit.root)
        guard run.status == 0 else {
            throw CommandError(
                "\(commit) cannot be read (\(run.output.prefix { $0 != "\n" })): name a commit of the kit.", status: 2)
        }
    }
    let carrier = Carrier(from: "\(scratch)/old", to: Kit.root, renames: renames, scratch: scratch) { lab in
        try CourseLab.references(for: lab.map { [$0] }).mapValues { String($0.trimmingPrefix("\(Kit.root)/")) }
    }
    let outcomes: [(path: String, outcome: Carrier.Outcome)] = try carrier.outcomes()
    var problems: [String] = []
    var rewritten: Int = 0
    var edited: Int = 0
    for (path, outcome) in outcomes {
        switch outcome {
        case .fits: break
        case .stale: note("note: \(path) is left alone, because it did not apply at \(commit) either.")
        case .edited: edited += 1
        case .needsHand(let reason): problems.append("\(path) needs a hand: \(reason)")
        case .rewritten(let text):
            try Data(text.utf8).write(to: URL(fileURLWithPath: Kit.path(path)), options: .atomic)
            rewritten += 1
        }
    }
    print(
        "Of \(outcomes.count) variants: \(outcomes.count - rewritten - edited - problems.count) left alone, "
            + "\(rewritten) rewritten, \(edited) changed since \(commit) and only checked to apply, "
            + "\(problems.count) in need of a hand.")
    fflush(nil)
    guard problems.isEmpty else { throw CommandError(problems.joined(separator: "\nerror: ")) }
}
