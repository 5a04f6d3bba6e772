import Experiments
import Foundation
import GradePolicy
import RunRecord

/// `labs compare`: explains the failures of the learner's solution, and compares its costs with another's.
/// - Returns: the status to exit with: 0 if nothing is notably worse, 1 if something is.
func compare(_ arguments: inout Arguments) throws -> Int32 {
    let options = try CompareOptions(&arguments)
    let note = ProgressNote()
    defer { note.end() }
    if options.graders == nil || !options.other.hasSuffix(".xctest") { try TestBundle.check(options.name) }
    let labs = TestBundle.labs(of: options.name)
    if options.shown != nil, try !CourseLab.hasReference() {
        throw CommandError("--show needs the reference, which student releases omit.", status: 2)
    }
    let other = try TestBundle.build(options.other, for: labs, note)
    let theirs = Grader(bundle: other, lab: options.name)
    if let number = options.shown { return try show(number, knownTo: theirs) }
    let own = try options.graders ?? buildOwn(options, note)
    let bundles = (own, other)
    Interruption.watch()
    if let seed = options.seed { return try compareRuns(options, bundles, seed: seed, note) }

    note.say("running your tests")
    let results = try Grader(bundle: own, lab: options.name).results(seeds: options.seeds)
    note.say("running the tests of \(options.otherName)")
    let scores = (
        Score(results, seeds: options.seeds), Score(try theirs.results(seeds: options.seeds), seeds: options.seeds)
    )
    let comparisons = try Measuring(bundles.0, bundles.1, options, note).comparisons()
    var violations = ViolatedRequirement.all(in: results)
    let links = try ReferenceLinks.links(for: violations.compactMap(\.citation.requirement), knownTo: theirs)
    for index in violations.indices { violations[index].links = links[violations[index].citation.subject] ?? [] }
    try addLayers(to: &violations, options, note)
    note.end()
    let report = CompareReport(options: options, scores: scores, violations: violations, comparisons: comparisons)
    print(report.text)
    try writeJSON(report, to: options.json)
    try options.writePage { ComparePage(report).html }
    return report.isWorse ? 1 : 0
}

private func buildOwn(_ options: CompareOptions, _ note: ProgressNote) throws -> String {
    try TestBundle.build(for: options.name, with: TestBundle.limit(to: TestBundle.labs(of: options.name)), note)
}

/// Prints the code with which the reference meets a requirement.
private func show(_ number: String, knownTo grader: Grader) throws -> Int32 {
    guard let links = try ReferenceLinks.links(for: [number], knownTo: grader)[number] else {
        throw CommandError(
            "\(grader.lab ?? "this lab") has no requirement \(number). Write a number from its page or from a report.",
            status: 2)
    }
    guard !links.isEmpty else { throw CommandError("no function of the reference is linked to \(number).") }
    print(links.map { ([$0.title, ""] + $0.code).joined(separator: "\n") }.joined(separator: "\n\n"))
    return 0
}

/// Reruns the failed tests with the lab's dependencies replaced by the reference's.
private func addLayers(to violations: inout [ViolatedRequirement], _ options: CompareOptions, _ progress: ProgressNote)
    throws
{
    let solution = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? ""
    // Prebuilt graders cannot be rebuilt, because their source is unknown.
    guard options.graders == nil, solution != "reference" else { return }
    var hasBuilt = false
    let layers = Layers(solution: Kit.path(solution.isEmpty ? "Labs" : solution)) { name, folders, tests in
        let mixed = Kit.path(".build/layers/\(name)")
        for (lab, folder) in folders { try Folder.copyChanged(from: folder, to: "\(mixed)/\(lab)") }
        hasBuilt = true
        let bundle = try TestBundle.build(mixed, for: TestBundle.labs(of: options.name), progress)
        progress.say("running the failed tests with \(name)")
        // The same seed gives a different run with a different Raft, so a rare failure needs more seeds to recur.
        return try Grader(bundle: bundle).results(of: tests, seeds: max(6, 2 * options.seeds))
    }
    try layers.explain(&violations)
    // Rebuild the learner's own graders. Otherwise, with swiftbuild, a later `swift test --skip-build` would test the
    // mix of learner and reference code.
    if hasBuilt { _ = try buildOwn(options, progress) }
}

/// Writes one timeline of two runs with the same seed.
private func compareRuns(
    _ options: CompareOptions, _ bundles: (String, String), seed: String, _ note: ProgressNote
) throws -> Int32 {
    let test = try TestBundle.find(options.name, in: bundles.0)
    let records = (
        Array(try recordRun(of: test, seed: seed, in: bundles.0, note)),
        Array(try recordRun(of: test, seed: seed, in: bundles.1, note))
    )
    note.end()
    let runs = (try RecordedRun(reading: records.0), try RecordedRun(reading: records.1))
    func verdict(_ run: RecordedRun) -> String { run.failure.map { "fails: \($0["kind"]?.text ?? "")" } ?? "passes" }
    print("\(test), seed \(seed)\n  yours \(verdict(runs.0))\n  \(options.otherName) \(verdict(runs.1))")
    if let number = runs.0.failure?["requirement"]?.text {
        let links = try ReferenceLinks.links(for: [number], knownTo: Grader(bundle: bundles.1, lab: test))
        for link in links[number] ?? [] { print("  for \(number), read \(link.title)") }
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
        html = try arguments.option("--html")
        json = try arguments.option("--json")
        shown = try arguments.option("--show")?.uppercased().replacing("KIT.", with: "Kit.")
        guard shown == nil || (seed ?? html ?? json) == nil else {
            throw CommandError("--show only prints code: leave out --seed, --html and --json.", status: 2)
        }
        let text = try arguments.option("--seeds") ?? "\(Course.current.seeds ?? 10)"
        guard let seeds = Int(text), (1...10_000).contains(seeds) else {
            throw CommandError("--seeds \(text) is not a number of seeds; write a number from 1 to 10000.", status: 2)
        }
        self.seeds = seeds
        let words = try arguments.rest()
        guard words.count == 1 else {
            throw CommandError("name one lab, such as Lab2, or with --seed one test.", status: 2)
        }
        name = words[0]
        guard seed != nil || LabName(name) != nil else {
            throw CommandError(
                "\(name) is not a lab. Name a lab such as Lab2, or add --seed S to compare runs of a test.", status: 2)
        }
    }

    /// The display name of the other solution.
    var otherName: String {
        other == "reference" ? "the reference" : URL(fileURLWithPath: other).deletingPathExtension().lastPathComponent
    }

    /// Writes a page, if one was requested.
    func writePage(to path: String? = nil, _ page: () throws -> [UInt8]) throws {
        guard let path = path ?? html else { return }
        let bytes = try page()
        do {
            try Data(bytes).write(to: URL(fileURLWithPath: path))
        } catch {
            throw CommandError("--html \(path) can't be written: name a file in a folder that exists.", status: 2)
        }
    }
}
