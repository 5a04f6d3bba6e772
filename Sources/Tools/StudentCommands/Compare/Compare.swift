import Experiments
import Foundation
import GradePolicy
import RunRecord

/// `labs compare`: compares the costs of the learner's solution with those of another solution.
/// - Returns: the status to exit with: 0 if nothing is notably worse, 1 if something is.
func compare(_ arguments: inout Arguments) throws -> Int32 {
    let options = try CompareOptions(&arguments)
    let note = ProgressNote()
    defer { note.end() }
    if options.graders == nil { try TestBundle.check(options.name) }
    let labs = TestBundle.labs(of: options.name)
    let other = try TestBundle.build(options.other, for: labs, note)
    let own = try options.graders ?? TestBundle.build(for: options.name, with: TestBundle.limit(to: labs), note)
    let bundles = (own, other)
    Interruption.watch()
    if let seed = options.seed { return try compareRuns(options, bundles, seed: seed, note) }

    let scores = (
        try Score(of: bundles.0, options, note, "your tests"),
        try Score(of: bundles.1, options, note, "the tests of \(options.otherName)")
    )
    let comparisons = try Measuring(bundles.0, bundles.1, options, note).comparisons()
    note.end()
    let report = CompareReport(options: options, scores: scores, comparisons: comparisons)
    print(report.text)
    try writeJSON(report, to: options.json)
    try options.writePage { ComparePage(report).html }
    return report.isWorse ? 1 : 0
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
    let page = options.html ?? "compare.html"
    try options.writePage(to: page) {
        try RunPage(of: SideBySide.record(of: records.0, and: records.1, marked: "ref ")).html
    }
    print("both in one timeline: \(page)")
    return runs.0.failure == nil ? 0 : 1
}

/// How `labs compare` was called.
struct CompareOptions {
    /// `Lab2`, or with a seed the name of a test.
    let name: String
    /// The other solution: `reference`, a solution's folder, or built graders.
    let other: String
    let graders: String?
    let seeds: Int
    let seed: String?
    let html: String?
    let json: String?

    init(_ arguments: inout Arguments) throws {
        other = try arguments.option("--with") ?? "reference"
        graders = try arguments.option("--graders")
        seed = try arguments.option("--seed")
        html = try arguments.option("--html")
        json = try arguments.option("--json")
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
