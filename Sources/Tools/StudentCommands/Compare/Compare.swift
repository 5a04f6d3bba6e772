import Experiments
import Foundation
import GradePolicy
import RunRecord

/// `labs compare`: explains the failures of the learner's solution, and compares its costs with another's. It
/// prints each answer at once, and builds the other solution last.
/// - Returns: the status to exit with: 0 if nothing is notably worse, 1 if something is.
func compare(_ arguments: inout Arguments) throws -> Int32 {
    let options = try CompareOptions(&arguments)
    let note = ProgressNote()
    defer { note.end() }
    if options.graders == nil || !options.other.hasSuffix(".xctest") { try TestLookup.check(options.name) }
    if options.shown != nil, try !CourseLab.hasReference() {
        throw CommandError("--show needs the reference, which student releases omit.", status: 2)
    }
    try OtherSolution.check(options.other)
    if let number = options.shown { return try show(number, options, note) }
    if let seed = options.seed {
        let bundles: (String, String) = (try buildOwn(options, note), try buildOther(options, note))
        Interruption.watch()
        return try compareRuns(options, bundles, seed: seed, note)
    }

    let grader: Grader = Grader(bundle: try buildOwn(options, note), lab: options.name)
    var search: ViolationSearch = ViolationSearch(grader, note)
    Interruption.watch()
    note.print(["\(options.name), \(counted(options.seeds, "seed")) for each test (profile \(Profile.chosen.rawValue))"]
    )
    try search.run(seeds: options.seeds)
    var violations: [ViolatedRequirement] = search.violations
    note.print(CompareReport.overview(of: violations))
    note.say("comparing some runs with the paper")
    let departures: DepartureSearch? = try DepartureSearch(grader, part: options.part, after: search.results)
    note.print(departures?.lines ?? [])
    try addLayers(to: &violations, of: grader, options, note)

    let other: Grader = Grader(bundle: try buildOther(options, note), lab: options.name)
    let kept: KeptResults = KeptResults(of: other.bundle, options)
    var isKept: Bool = true
    let theirs: [ResultLine] = try kept.value("results") {
        isKept = false
        note.say("running the tests of \(options.otherName)")
        let tests: [String] = try other.tests()
        let results: [ResultLine] = try other.results(of: tests, seeds: options.seeds)
        // A process can die, or seem blocked, because the machine is busy.
        return (results, Set(results.map(\.test)).isSuperset(of: tests) && !results.contains(where: \.endedProcess))
    }
    let scores: (Score, Score) = (Score(search.results, seeds: options.seeds), Score(theirs, seeds: options.seeds))
    var report: CompareReport = CompareReport(options: options, scores: scores, violations: violations)
    report.departures = departures
    if isKept { note.print(["", "The figures of \(options.otherName) are kept from an earlier comparison."]) }
    note.print(report.points)
    report.comparisons = try Measuring(grader.bundle, other.bundle, options, note).comparisons(kept) { [report] in
        note.print(["", $0.subject] + report.text(of: $0))
    }
    note.print([""] + ColumnText.wrapped(report.footnote, to: 100))
    try writeJSON(report, to: options.json)
    try options.writePage { ComparePage(report).html }
    note.print(CompareReport.ending(with: violations, page: options.html))
    return report.isWorse ? 1 : 0
}

private func buildOwn(_ options: CompareOptions, _ note: ProgressNote) throws -> String {
    let limit: [String: String] = LabSelection.limit(to: LabSelection.labs(of: options.name))
    return options.seed == nil
        ? try PreparedSolution(forLab: options.name, graders: options.graders, with: limit, note).bundle
        : try PreparedSolution(forTest: options.name, graders: options.graders, with: limit, note).bundle
}

/// Builds the other solution's graders. If that has replaced the learner's, it builds those again for `--skip-build`.
private func buildOther(_ options: CompareOptions, _ note: ProgressNote) throws -> String {
    let other: String = try OtherSolution.build(options.other, for: LabSelection.labs(of: options.name), note)
    if !OtherSolution.isBuiltAside { _ = try buildOwn(options, note) }
    return other
}

/// Prints the code with which the reference meets a requirement.
private func show(_ number: String, _ options: CompareOptions, _ note: ProgressNote) throws -> Int32 {
    // Any graders know the requirements, and the learner's are usually built already.
    let bundle: String
    do {
        bundle = options.other.hasSuffix(".xctest") ? options.other : try buildOwn(options, note)
    } catch let error as CommandError where error.status == 3 {
        bundle = try OtherSolution.build(options.other, for: LabSelection.labs(of: options.name), note)
    }
    guard let (links, design) = try LinkFinder(Grader(bundle: bundle, lab: options.name)).find(number) else {
        throw CommandError(
            "\(options.name) has no requirement \(number). Write a number from its page of tests or from a report.",
            status: 2)
    }
    guard !links.isEmpty else { throw CommandError("no function of the reference is linked to \(number).") }
    let remark: [String] = design.map { ColumnText.wrapped($0, to: 100) + [""] } ?? []
    note.print(remark + links.map { [$0.title, ""] + $0.code }.joined(separator: [""]))
    return 0
}

/// Writes one timeline of two runs with the same seed.
private func compareRuns(
    _ options: CompareOptions, _ bundles: (String, String), seed: String, _ note: ProgressNote
) throws -> Int32 {
    let test = try TestLookup.find(options.name, in: bundles.0)
    let records = (
        Array(try recordRun(of: test, seed: seed, in: bundles.0, note)),
        Array(try recordRun(of: test, seed: seed, in: bundles.1, note))
    )
    note.end()
    let runs = (try RecordedRun(reading: records.0), try RecordedRun(reading: records.1))
    func verdict(_ run: RecordedRun) -> String { run.failure.map { "fails: \($0["kind"]?.text ?? "")" } ?? "passes" }
    print("\(test), seed \(seed)\n  yours \(verdict(runs.0))\n  \(options.otherName) \(verdict(runs.1))")
    if let number = runs.0.failure?["requirement"]?.text {
        let found = try LinkFinder(Grader(bundle: bundles.1, lab: test)).find(number, in: runs.0)
        for link in found?.links ?? [] { print("  for \(number), read \(link.title)") }
        if let design = found?.design { print(Terminal.paragraph(design).joined(separator: "\n")) }
    }
    let divergence = Divergence(runs.0, runs.1)
    print(
        divergence.map { "\($0.sentence) The next events:\n  yours: \($0.yours)\n  \(options.otherName): \($0.other)" }
            ?? "The runs do not diverge.")
    let page = options.html ?? "compare.html"
    try options.writePage(to: page) {
        let both = try SideBySide.record(of: records.0, and: records.1, marked: "ref ")
        return RunPage(of: try divergence?.marking(both) ?? both).html
    }
    print("both in one timeline: \(page)")
    return runs.0.failure == nil ? 0 : 1
}

/// The command-line options of `labs compare`.
struct CompareOptions {
    /// A lab such as `Lab2`, or a test's name if a seed is given.
    let name: String
    /// The other solution: `reference`, a solution's folder, or built graders.
    let other: String
    let graders: String?
    let seeds: Int
    let seed: String?
    /// The requirement for which to print the reference's code.
    let shown: String?
    let html: String?
    let json: String?

    init(_ arguments: inout Arguments) throws {
        other = try arguments.option("--with") ?? "reference"
        graders = try arguments.option("--graders")
        seed = try arguments.option("--seed")
        html = try arguments.page()
        json = try arguments.option("--json")
        shown = try arguments.option("--show")?.uppercased().replacing("KIT.", with: "Kit.")
        guard shown == nil || (seed ?? html ?? json) == nil else {
            throw CommandError("--show only prints code: leave out --seed, --html and --json.", status: 2)
        }
        seeds = try arguments.seedCount(runsTests: shown == nil)
        let words = try arguments.rest()
        guard words.count == 1 else {
            throw CommandError("name one lab, such as Lab2, or with --seed one test.", status: 2)
        }
        name = words[0]
        _ = try FailedRun.seed(in: seed)
        guard seed != nil || LabName(name) != nil else {
            throw CommandError(
                "\(name) is not a lab. Name a lab such as Lab2, or add --seed S to compare runs of a test.", status: 2)
        }
    }

    /// The part that is compared, such as `Lab2A`; nil for a whole lab.
    var part: String? { LabName(name)?.isPart == true ? name : nil }

    /// The display name of the other solution.
    var otherName: String {
        other == "reference" ? "the reference" : URL(fileURLWithPath: other).deletingPathExtension().lastPathComponent
    }

    /// Writes a page, if one was requested.
    func writePage(to path: String? = nil, _ page: () throws -> [UInt8]) throws {
        guard let path = path ?? html else { return }
        let bytes = try page()
        do { try Data(bytes).save(to: path) } catch { throw CommandError("--html \(error)", status: 2) }
    }
}
