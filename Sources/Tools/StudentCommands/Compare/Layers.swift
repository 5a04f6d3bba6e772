import CourseFile
import Foundation
import GradePolicy
import RunRecord

/// Finds out which lab a failure probably comes from. It replaces the lab's dependencies with the reference's, from the
/// bottom up, until the failure disappears.
struct Layers {
    /// Builds a solution, given as a folder for each lab, and runs some tests.
    /// - Throws: `CommandError` with status 3 if it does not build.
    typealias Run = (_ name: String, _ folders: [String: String], _ tests: [String]) throws -> [ResultLine]

    static let caveat: String =
        "A layer is evidence, not proof: other code below your service changes the timing, which can hide a bug."

    /// The folder of the learner's solution.
    let solution: String
    let run: Run
    /// Runs all seeds of a test on the learner's own solution, even after one has failed.
    let rerun: (_ test: String) throws -> [ResultLine]
    /// Runs a lab's own tests on the learner's solution.
    let check: (_ lab: CourseLab) throws -> [ResultLine]
    /// Gets each finding as soon as it is made.
    var show: (_ sentence: String, _ subject: String) -> Void = { _, _ in }

    /// The lab's dependencies that the reference can replace, the lowest first. Empty if solving the lab means changing
    /// those dependencies.
    static func below(_ lab: CourseLab) throws -> [CourseLab] {
        guard FileManager.default.fileExists(atPath: lab.reference) else { return [] }
        let references = try CourseLab.references(for: [lab.number])
        let lower = CourseLab.closure(of: [lab], in: try CourseLab.all()).dropFirst()
        return lower.allSatisfy { references[$0.name] == $0.reference } ? lower.reversed() : []
    }

    func explain(_ violations: inout [ViolatedRequirement]) throws {
        let owners = TestCatalogue(kit: Kit.root).folders
        for lab in try CourseLab.all() {
            func isOwn(_ test: String) -> Bool { owners[TestName(test).coursePart] == lab.name }
            // A requirement that fails in two labs is retested only in the lab of its example run.
            let tests = violations.map { isOwn($0.test) ? $0.failedTests.filter(isOwn) : [] }
            if !tests.joined().isEmpty { try explain(&violations, with: tests, of: lab) }
        }
    }

    /// - Parameter tests: for each violation, the tests to try.
    private func explain(_ violations: inout [ViolatedRequirement], with tests: [[String]], of lab: CourseLab) throws {
        let lower = try Self.below(lab)
        var folders = Dictionary(uniqueKeysWithValues: (lower + [lab]).map { ($0.name, folder(of: $0)) })
        var open = tests.indices.filter { !tests[$0].isEmpty }
        // The labs that have been replaced since the last run.
        var suspects: [CourseLab] = []
        func add(_ sentence: String, to index: Int) {
            violations[index].layers.append(sentence)
            show(sentence, violations[index].citation.subject)
        }
        for layer in lower where !open.isEmpty {
            let name = Self.name(of: [layer])
            guard Self.code(in: folder(of: layer)) != Self.code(in: layer.reference) else {
                for index in open { add("Your \(name) is the reference's.", to: index) }
                continue
            }
            folders[layer.name] = layer.reference
            suspects.append(layer)
            let replaced = Self.name(of: suspects)
            do {
                let results = try run("\(lab.name)-on-\(layer.name)", folders, Set(open.flatMap { tests[$0] }).sorted())
                defer { suspects = [] }
                for index in open {
                    let verdict = try verdict(on: suspects, for: violations[index], tests[index], results)
                    add(verdict.sentence, to: index)
                    if !verdict.remains { open.removeAll { $0 == index } }
                }
            } catch let error as CommandError where error.status == 3 {
                let cause =
                    error.message.firstMatch(of: /[^\/\n]+\.swift:\d+:\d+: error: .*/).map { " (\($0.0))" } ?? ""
                let sentence =
                    "The reference's \(replaced) cannot replace yours, because the interfaces differ\(cause). "
                    + "That is allowed, and says nothing about this failure."
                // Keep going: replacing the next lab too may remove the code that failed to compile.
                for index in open { add(sentence, to: index) }
            }
        }
    }

    /// The Swift files of a folder, by their paths in it.
    private static func code(in folder: String) -> [String: Data?] {
        let names: [String] = (FileManager.default.subpaths(atPath: folder) ?? []).filter { $0.hasSuffix(".swift") }
        return Dictionary(
            uniqueKeysWithValues: names.map { ($0, FileManager.default.contents(atPath: "\(folder)/\($0)")) })
    }

    /// As in a build, the skeleton replaces a lab that the solution lacks.
    private func folder(of lab: CourseLab) -> String {
        let own = "\(solution)/\(lab.name)"
        return FileManager.default.fileExists(atPath: own) ? own : Kit.path("Labs/\(lab.name)")
    }

    private static func name(of labs: [CourseLab]) -> String {
        labs.map { $0.name == "Lab2Raft" ? "Raft" : $0.name }.joined(separator: " and ")
    }

    private func verdict(
        on labs: [CourseLab], for violation: ViolatedRequirement, _ tests: [String], _ results: [ResultLine]
    ) throws -> (sentence: String, remains: Bool) {
        let layer: String = Self.name(of: labs)
        let citation: Citation = violation.citation
        let runs = results.filter { tests.contains($0.test) }
        let same = Set(runs.filter { $0.failure?.citation.subject == citation.subject }.map(\.test))
        let theirs = "the reference's \(layer)"
        if !same.isEmpty {
            let share = "\(same.count) of \(counted(tests.count, "test"))"
            return ("It also fails on \(theirs) (\(share)), so look above \(layer) first.", true)
        }
        if let other = runs.compactMap(\.failure?.citation).min() {
            let sentence =
                "On \(theirs), these tests violate \(other.subject) instead. There may be two bugs, or your code may "
                + "rely on something that only your \(layer) does."
            return (sentence, false)
        }
        guard Set(runs.map(\.test)) == Set(tests) else { return ("Some tests gave no result on \(theirs).", false) }
        return (try blame(labs, for: violation, passes: runs.count { $0.test == violation.test }), false)
    }

    /// Explains a failure that is gone. Other timing alone can hide a rare one.
    private func blame(_ labs: [CourseLab], for violation: ViolatedRequirement, passes: Int) throws -> String {
        let layer: String = Self.name(of: labs)
        let own: [ResultLine] = try rerun(violation.test)
        let failures: Int = own.count { $0.failure?.citation.subject == violation.citation.subject }
        let counts: String = """
            \(TestName(violation.test).method) fails like this in \(failures) of \(counted(own.count, "run")) on your \
            solution, and in 0 of \(passes) on the reference's \(layer).
            """
        if min(failures, passes) >= 5, 10 * failures >= 9 * own.count {
            return "\(counts) Look at your \(layer) first."
        }
        for lab in labs {
            guard let failed = try check(lab).first(where: { $0.failure?.citation.severity.isSlip == false }) else {
                continue
            }
            let test: Substring = TestName(failed.test).method
            return "\(counts) Look at your \(Self.name(of: [lab])) first: it fails its own \(test)."
        }
        return "\(counts) Timing may explain that, so these counts blame no layer."
    }
}

/// Reruns the failed tests with the lab's dependencies replaced by the reference's.
func addLayers(
    to violations: inout [ViolatedRequirement], of own: Grader, _ options: CompareOptions, _ progress: ProgressNote
) throws {
    let solution = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? ""
    // Prebuilt graders cannot be rebuilt, because their source is unknown.
    guard options.graders == nil, solution != "reference", !ChosenSolution.current.isProgram else { return }
    // The same seed gives a different run with a different Raft, so a rare failure needs more seeds to recur.
    let seeds: Int = min(max(6, 2 * options.seeds), 1_000_000)
    var checked: [String: [ResultLine]] = [:]
    var layers = Layers(solution: Kit.path(solution.isEmpty ? "Labs" : solution)) { name, folders, tests in
        let mixed = Kit.path(".build/layers/\(name)")
        for (lab, folder) in folders { try Folder.copyChanged(from: folder, to: "\(mixed)/\(lab)") }
        let bundle = try OtherSolution.build(mixed, for: LabSelection.labs(of: options.name), progress)
        progress.say("running the failed tests with \(name)")
        return try Grader(bundle: bundle).results(of: tests, seeds: seeds)
    } rerun: { test in
        var environment: [String: String] = Grader.untilFailure(seeds: seeds)
        environment["LAB_FAILURES"] = "\(seeds)"
        progress.say("counting the failures of \(TestName(test).method)")
        return try own.start([test], environment: environment).finish()
    } check: { lab in
        if let known = checked[lab.name] { return known }
        let parts: [String] = TestCatalogue(kit: Kit.root).folders.filter { $0.value == lab.name }.keys.sorted()
        let name: String = parts.count == 1 ? parts[0] : lab.number
        let limit: [String: String] = LabSelection.limit(to: LabSelection.labs(of: name))
        let lower: Grader = Grader(bundle: try GradersBuild.bundle(for: name, with: limit, progress), lab: name)
        progress.say("running the tests of \(lab.name)")
        // A course may have none of them.
        checked[lab.name] = try lower.results(of: (try? lower.tests()) ?? [], seeds: options.seeds)
        return checked[lab.name] ?? []
    }
    var heading: [String] =
        ["", "Which layer to look at"] + ColumnText.wrapped(Layers.caveat, to: 98).map { "  \($0)" }
    layers.show = { sentence, subject in
        progress.print(heading + ColumnText.wrapped("\(subject): \(sentence)", to: 98).map { "  \($0)" })
        heading = []
    }
    try layers.explain(&violations)
}
