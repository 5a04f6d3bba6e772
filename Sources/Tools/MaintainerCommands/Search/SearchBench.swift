import Foundation
import GradePolicy
import Simulation

/// `labs bench-explore`: how soon each way of searching finds the safety bugs in some folders.
func benchExplore(_ arguments: inout Arguments) throws {
    let seconds = try arguments.number("--seconds", in: 1...3600) ?? 30
    let sample = try arguments.number("--sample", in: 1...1000) ?? .max
    let whole = try arguments.option("--all-of")
    let methods = try SearchMethod.all(named: arguments.option("--methods"))
    let json = try arguments.option("--json")
    let plot = try arguments.option("--svg")
    let isResuming = arguments.flag("--resume")
    let folders = try arguments.rest()
    guard !folders.isEmpty else {
        throw CommandError("a FOLDER of variants is missing. Run labs help bench-explore.", status: 2)
    }
    var results = try isResuming ? savedResults(in: json) : []
    Interruption.watch()
    var random = SeededGenerator(seed: 1)
    let variants = try Variant.all(in: folders).shuffled(using: &random)
    let sources = try VariantSources()
    let jobs = try zip(1..., variants).map { Planter.Job(number: $0, variant: $1, tree: try sources.tree(of: $1)) }
    var planter = try Planter(weaving: jobs)
    for job in jobs.sorted(by: { ($0.variant.lab, $0.number) < ($1.variant.lab, $1.number) }) {
        let done = results.filter { $0.lab == job.variant.lab }.map(\.name)
        guard done.count < sample || job.variant.lab == whole, !done.contains(job.variant.name) else { continue }
        let planted = try planter.plant(job)
        guard try isUnsafeOrCorrect(job.variant, planted) else { continue }
        var result = SearchResult(name: job.variant.name, lab: job.variant.lab, budget: seconds)
        for method in methods { try result.search(with: method, in: planted) }
        try Interruption.check()
        print(result.row)
        fflush(nil)
        results.append(result)
        try writeJSON(results, to: json)
    }
    let table = SearchTable(results, methods: methods)
    print(table.text)
    if let plot { try table.svg.write(toFile: plot, atomically: true, encoding: .utf8) }
}

/// Whether a variant is a correct alternative, or a bug whose expected test reports a safety violation.
private func isUnsafeOrCorrect(_ variant: Variant, _ planted: Planter.Planted) throws -> Bool {
    guard let test = variant.expectedTest, !test.contains(".SearchTests/") else { return true }
    let environment = planted.environment.merging(["LAB_FAILURES": "1", "LAB_RERUNS": "0", "LAB_WATCHDOG": "3"]) { $1 }
    let results = try Grader(bundle: planted.program.path).start([test], environment: environment).finish()
    return results.contains { $0.failure?.severity == .safety }
}

private func savedResults(in path: String?) throws -> [SearchResult] {
    guard let data = path.flatMap(FileManager.default.contents),
        let results = try? JSONDecoder().decode([SearchResult].self, from: data)
    else { throw CommandError("--resume needs --json with the file that an earlier run wrote.", status: 2) }
    return results
}
