import Foundation
import GradePolicy
import StudentCommands

/// `labs zoo`: runs the graders against each variant in some folders. Bugs must be caught, and correct alternatives
/// must pass.
func zoo(_ arguments: inout Arguments) throws {
    if let commit = try arguments.option("--carry") {
        return try carry(from: commit, renames: arguments.rest().map(Rename.init))
    }
    let only = try arguments.option("--only")
    let json = try arguments.option("--json")
    let isAfresh = arguments.flag("--afresh")
    let isQuick = arguments.flag("--quick")
    let seeksHarm: Bool = arguments.flag("--harm")
    guard !seeksHarm || Profile.chosen == .standard else {
        throw CommandError("--harm does not work in \(Profile.chosen.rawValue). Set LAB_PROFILE=standard.", status: 2)
    }
    let isShrinking = arguments.flag("--shrink")
    let isChecking = arguments.flag("--check")
    let minutes = try arguments.minutes("--minutes")
    let seed = try FailedRun.seed(in: arguments.option("--seed"))
    guard minutes != nil || seed == nil else { throw CommandError("--seed needs --minutes.", status: 2) }
    let reports = try arguments.option("--reports")
    let destination = try arguments.option("--to")
    let folders = try arguments.rest()
    guard !folders.isEmpty else {
        throw CommandError("a FOLDER of variants is missing. Run labs help zoo.", status: 2)
    }
    var variants = try Variant.all(in: folders)
    if let only {
        let names = only.components(separatedBy: ",")
        variants = variants.filter { names.contains($0.name) }
        if let missing = names.first(where: { name in !variants.contains { $0.name == name } }) {
            throw CommandError("there is no bug '\(missing)' there.", status: 2)
        }
    }
    if isChecking || destination != nil { return try apply(variants, writingTo: destination) }
    try Programs.require(["git", "swift"])
    Interruption.watch()
    if let reports { return try BugReports(folder: reports).write(of: variants) }
    var runner = VariantRunner(isAfresh: isAfresh, isQuick: isQuick, isShrinking: isShrinking, seeksHarm: seeksHarm)
    var results: [VariantResult] = []
    var kept = 0
    var isInterrupted = false
    func report(_ result: VariantResult, isKept: Bool) {
        results.append(result)
        if isKept { kept += 1 }
        print(KillTable.row(result))
        fflush(nil)
    }
    do {
        if let minutes {
            try FalseAlarmSearch(minutes: minutes, firstSeed: seed ?? .random(in: 1...1_000_000_000))
                .test(variants) { report($0, isKept: false) }
        } else {
            try runner.test(variants, report: report)
        }
    } catch is Interruption.Notice {
        isInterrupted = true
    }
    print(KillTable.summary(results, kept: kept))
    try writeJSON(results, to: json)
    guard !isInterrupted else {
        throw CommandError(
            "interrupted: \(variants.count - results.count) of \(variants.count) were not run yet."
                + (minutes == nil ? " The next run resumes there, unless you pass --afresh." : ""), status: 130)
    }
    let wrong = results.filter { !$0.isAsExpected }.map(\.bug)
    guard wrong.isEmpty else {
        throw CommandError(
            "these variants did not behave as their headers say: \(wrong.joined(separator: ", ")). If a bug survives "
                + "or a correct alternative fails, improve the graders.")
    }
}

/// Checks that variants apply, and builds nothing.
/// - Parameter destination: where to write each as a solution, in a new folder of its name; nil to write nothing.
private func apply(_ variants: [Variant], writingTo destination: String?) throws {
    let sources = try VariantSources()
    var problems: [String] = []
    for variant in variants {
        do {
            let tree = try sources.tree(of: variant)
            guard let folder = destination.map({ "\($0)/\(variant.name)" }) else { continue }
            guard !FileManager.default.fileExists(atPath: folder) else {
                throw CommandError("\(folder) exists already: remove it, or name another folder with --to.")
            }
            try tree.write(to: folder)
        } catch let error as CommandError {
            problems.append("\(variant.file.relativePath): \(error.message)")
        }
    }
    guard problems.isEmpty else { throw CommandError(problems.joined(separator: "\nerror: ")) }
    print("\(variants.count) of \(variants.count) apply\(destination.map { ", and are in \($0)" } ?? "")")
}
