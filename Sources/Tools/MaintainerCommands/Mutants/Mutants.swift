import Foundation

/// `labs mutants`: applies the standard mutation operators to the reference, and runs the graders against
/// each mutant.
func mutants(_ arguments: inout Arguments) throws {
    do { try runMutants(&arguments) } catch is Interruption.Notice {
        throw CommandError("interrupted. Run the same command again to continue.", status: 130)
    }
}

private func runMutants(_ arguments: inout Arguments) throws {
    let isList = arguments.flag("--list")
    let only = try arguments.option("--only")
    let isUnexplainedOnly = arguments.flag("--unexplained")
    let seeds = try arguments.option("--seeds") ?? "10"
    guard let seedCount = Int(seeds), (1...1000).contains(seedCount) else {
        throw CommandError("--seeds \(seeds) is not a number of seeds: write one from 1 to 1000.", status: 2)
    }
    let graders = try arguments.option("--graders")
    let json = try arguments.option("--json")
    guard let name = arguments.next() else { throw CommandError("a lab is missing. Run labs help mutants.", status: 2) }
    try arguments.finish()
    var lab = try MutantLab(name)
    if let graders { lab.graders = [graders] }
    var maker = MutantMaker(lab: lab)
    if isList {
        for mutant in try maker.list() { print("\(mutant.place)  \(mutant.kind)  \(mutant.change)") }
        return
    }
    Interruption.watch()
    let bundle = try maker.build()
    var wanted = maker.compiled.filter { mutant in
        only.map { mutant.file.hasSuffix($0) || mutant.identity.contains($0) } ?? true
    }
    guard !wanted.isEmpty else { throw CommandError("there is no such mutant: \(only ?? "").", status: 2) }
    let survivors = try ExplainedSurvivors(
        files: lab.labs.flatMap { ["\($0.tests)/MUTANTS.md", "\($0.folder)/MUTANTS.md"] })
    let unexplained = wanted.filter { !survivors.explains($0) }
    if isUnexplainedOnly { wanted = unexplained }
    let runner = try MutantRunner(lab: lab, bundle: bundle, mutants: maker.compiled, fingerprint: maker.fingerprint())
    // Most mutants are killed by the first seed. Only the unexplained survivors get more.
    for (mutants, seeds) in [(wanted, 1), (unexplained, seedCount)] {
        try runner.run(mutants, seeds: seeds) {
            print(MutantTable.row($0))
            fflush(nil)
        }
    }
    let verdicts = runner.verdicts(wanted)
    for verdict in verdicts where verdict.killer == nil { print(MutantTable.row(verdict)) }
    print(MutantTable.summary(verdicts, dropped: maker.dropped, survivors, runner))
    fflush(nil)
    try writeJSON(verdicts.map { Row($0, isExplained: survivors.explains($0.mutant)) }, to: json)
    try survivors.check(verdicts, isWhole: only == nil && !isUnexplainedOnly && graders == nil)
}

/// One mutant, as `Sources/Tools/Mutator` finds it.
struct Mutant: Codable {
    /// The value of `LAB_MUTANT`. It changes whenever the source does.
    let id: Int
    let file: String
    let line: Int
    let function: String
    /// The operator.
    let kind: String
    let original: String
    let mutated: String
    /// Its index among the mutants with the same description.
    var occurrence: Int?

    var place: String { "\(file):\(line)" }
    var change: String { "\(original) => \(mutated)" }

    /// A key that still identifies the mutant after unrelated changes to the source.
    var identity: String {
        "\(file) [\(kind)] \(change)" + (occurrence.map { $0 > 1 ? " (\($0))" : "" } ?? "")
    }
}

/// One line of the table, as JSON.
private struct Row: Encodable {
    let file: String
    let line: Int
    let function: String
    let `operator`: String
    let original: String
    let mutated: String
    let test: String?
    let seed: UInt64?
    let property: String?
    let isReached: Bool
    let isExplained: Bool

    init(_ verdict: MutantResult, isExplained: Bool) {
        file = verdict.mutant.file
        line = verdict.mutant.line
        function = verdict.mutant.function
        self.operator = verdict.mutant.kind
        original = verdict.mutant.original
        mutated = verdict.mutant.mutated
        test = verdict.killer?.test
        seed = verdict.killer?.seed
        property = verdict.killer?.property
        isReached = verdict.isReached
        self.isExplained = verdict.killer == nil && isExplained
    }
}
