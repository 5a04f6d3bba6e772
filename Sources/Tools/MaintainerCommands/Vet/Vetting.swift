import Foundation
import GradePolicy
import RunRecord

/// Runs one lab's hidden tests on the reference. The tests that pass then run on the alternative solutions and the
/// known bugs.
struct Vetting {
    /// The number of seeds for each bug, which equals the default for grading a class.
    static let seedsOfBug: Int = 10
    /// The empty scenario is the baseline. It gets more seeds, so that a test is not credited with bugs that any run
    /// could hit by chance.
    private static let emptyScenario: [String: String] = ["LAB_EMPTY_SCENARIOS": "1", "LAB_SEEDS": "60"]

    private let lab: String
    private let folders: [HiddenFolder]
    /// Nil for the reference.
    private let solution: SourceTree?
    private let seeds: Int
    private let takesAll: Bool
    private let builder: VariantBuilder
    private let progress: ProgressNote = ProgressNote()

    init(lab: String, folders: [HiddenFolder], solution: SourceTree?, seeds: Int, takesAll: Bool) {
        self.solution = solution
        self.lab = lab
        self.folders = folders
        self.seeds = seeds
        self.takesAll = takesAll
        builder = VariantBuilder(targets: folders.map(\.name))
    }

    func run(into report: inout VetReport) throws {
        let passed: [SurveyLine] = try runReference(into: &report)
        guard try CourseLab.hasReference() else { return }
        for owner in try CourseLab.all() {
            let tests: [String] = passed.filter { $0.lab == owner.name }.map(\.test)
            guard !tests.isEmpty else { continue }
            var alternatives: [Variant] = try variants(in: "Alternatives", of: owner)
            var bugs: [Variant] = try variants(in: "Bugs", of: owner)
            report.untried += alternatives.count + bugs.count
            if alternatives.allSatisfy(\.limits.isEmpty) { report.labsWithoutLimits.insert(lab) }
            if !takesAll {
                alternatives = VariantSample.alternatives(among: alternatives)
                bugs = VariantSample.bugs(among: bugs, parts: tests.map { TestName($0).coursePart })
            }
            try run(tests, on: alternatives + bugs, into: &report)
        }
    }

    private func variants(in folder: String, of lab: CourseLab) throws -> [Variant] {
        let paths: [String] = lab.codeFolders.map { Kit.path("Tests/\($0)/\(folder)") }
        return try Variant.all(in: paths.filter(FileManager.default.fileExists))
    }

    /// - Returns: the tests that pass.
    private func runReference(into report: inout VetReport) throws -> [SurveyLine] {
        let name: String = solution == nil ? "the reference" : "your solution"
        note("building the tests of \(lab) with \(name)")
        let program: VariantBuilder.Program = try builder.buildReference(of: lab, or: solution)
        defer { withExtendedLifetime(program) {} }
        let scored: [SurveyLine] = try folders.flatMap { try scoredTests(of: $0, in: program, report: &report) }
        let grader: Grader = Grader(bundle: program.path)
        let variables: [String: String] = ["LAB_SEEDS": "\(seeds)", "SWIFT_BACKTRACE": "enable=no"]
        let runs: [ResultLine] = try results(of: scored.map(\.test), by: grader, variables, on: name)
        let passed: [SurveyLine] = scored.filter { line in runs.allSatisfy { $0.test != line.test || $0.passed } }
        let empty: [ResultLine] = try results(
            of: passed.map(\.test), by: grader, Self.emptyScenario, on: name)
        for test in scored.map(\.test) {
            let row: VetRow = VetRow(
                test: test, reference: runs.of(test), whenEmpty: empty.of(test), isOwn: solution != nil)
            report.rows[test] = row
            note("\(row.name): \(name) fails \(row.referenceCell) seeds")
        }
        return passed
    }

    /// The folder's tests of this lab. Those that cannot be scored go into the report.
    private func scoredTests(of folder: HiddenFolder, in program: VariantBuilder.Program, report: inout VetReport)
        throws
        -> [SurveyLine]
    {
        let grader: Grader = Grader(bundle: program.path, lab: "\(folder.name).")
        let listed: [String] = (try? grader.listedTests()) ?? []
        let survey: [SurveyLine] = listed.isEmpty ? [] : try grader.survey()
        report.unscored.formUnion(survey.unscoredTests(among: listed, sources: Kit.swiftSources(in: folder.path)))
        if listed.isEmpty { report.unscored.insert("\(folder.name) has no XCTest method. Begin its name with 'test'.") }
        return survey.filter { line in
            guard line.points[Profile.chosen.rawValue] != nil else {
                report.unscored.insert("\(line.test) is not in \(Profile.chosen.rawValue). Pass another --profile.")
                return false
            }
            let owner: String = folder.labs.first(where: TestName(line.test).coursePart.hasPrefix) ?? folder.labs[0]
            return owner == lab && survey.count { $0.test == line.test } == 1
        }
    }

    private func run(_ tests: [String], on variants: [Variant], into report: inout VetReport) throws {
        let sources: VariantSources = try VariantSources()
        let jobs: [Planter.Job] = zip(1..., variants).compactMap { number, variant in
            do { return Planter.Job(number: number, variant: variant, tree: try sources.tree(of: variant)) } catch {
                report.notRun.append("\(variant.name): it does not apply to the reference. Run labs zoo --check.")
                return nil
            }
        }
        // `--all` is the last check before an exam, so its alternatives do not depend on weaving.
        var planter: Planter = try Planter(weaving: jobs.filter { $0.variant.isBug || !takesAll }, builder: builder)
        var builds: Int = 0
        for job in jobs {
            let isBug: Bool = job.variant.isBug
            let title: String =
                "\(isBug ? "bug" : "alternative") \(job.variant.name) (\(job.number) of \(variants.count))"
            do {
                let woven: Planter.Planted? = try planter.plantWoven(job)
                guard woven != nil || takesAll || VariantSample.buildsAlone(job.variant, after: builds) else {
                    continue
                }
                if !isBug || job.number.isMultiple(of: 10) { note("trying the \(title)") }
                if woven == nil { builds += 1 }
                let planted: Planter.Planted = try woven ?? planter.plant(job)
                let variantRun: VariantRun = VariantRun(job, in: planted)
                func failures(of tests: [String], _ variables: [String: String]) throws -> [ResultLine] {
                    // The reference's runs have shown that the tests are deterministic.
                    let all: [String: String] = variantRun.environment.merging(variables) { $1 }
                        .merging(["LAB_RERUNS": "0"]) { $1 }
                    return try results(of: tests, by: variantRun.grader, all, on: "the \(title)").filter { !$0.passed }
                }
                let count: Int = isBug ? Self.seedsOfBug : max(Self.seedsOfBug, seeds / 4)
                let failed: [ResultLine] = try failures(of: tests, ["LAB_SEEDS": "\(count)"])
                let catchers: [String] = tests.filter(failed.map(\.test).contains)
                let empty: [ResultLine] = isBug ? try failures(of: catchers, Self.emptyScenario) : []
                if !isBug, !failed.isEmpty {
                    note("it fails \(catchers.map { TestName($0).method }.joined(separator: ", "))")
                    try job.tree.write(to: Kit.path(VetRow.solution(of: job.variant)))
                }
                for test in tests {
                    report.rows[test]?.add(job.variant, runs: failed.of(test), whenEmpty: empty.of(test))
                }
                report.untried -= 1
            } catch let error as CommandError {
                report.notRun.append("\(job.variant.name): \(error.message)")
            }
        }
    }

    /// - Throws: `CommandError` if a process died, so that results are missing.
    private func results(of tests: [String], by grader: Grader, _ variables: [String: String], on solution: String)
        throws
        -> [ResultLine]
    {
        defer { progress.end() }
        let outcome: Grader.RunResults = try grader.outcome(of: tests, environment: variables) {
            progress.sayAndLog("running \(solution): \(counted($0, "run"))")
        }
        if let death = outcome.deaths.first { throw CommandError("\(death).", status: 2) }
        return outcome.results
    }
}

extension [ResultLine] {
    fileprivate func of(_ test: String) -> [ResultLine] { filter { $0.test == test } }
}
