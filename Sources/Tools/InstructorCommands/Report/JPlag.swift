import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading
import PackCommands

/// `labs jplag`: writes a class's sources and the skeleton for JPlag, which finds similar programs.
func jplag(_ arguments: inout Arguments) throws {
    guard let directory = try arguments.option("--class"), let out = try arguments.option("--to") else {
        throw CommandError("both --class DIR and --to OUT are needed. Run labs help jplag.", status: 2)
    }
    let parts = try arguments.rest()
    guard !parts.isEmpty else { throw CommandError("LAB is missing. Name a lab, such as Lab2.", status: 2) }
    for part in parts { try Kit.check(lab: part) }
    guard !(absolute(out) + "/").hasPrefix(absolute(directory) + "/") else {
        throw CommandError("\(out) would become a submission. Name a folder outside \(directory).", status: 2)
    }
    let all = try CourseLab.all()
    // Omit the labs' dependencies, because similarities there would drown out those in this assignment.
    let catalogue = TestCatalogue(kit: Kit.root)
    let named = catalogue.folders.filter { parts.contains(where: $0.key.hasPrefix) }.values
    let labs = Set(all.filter { named.contains($0.name) }.flatMap(\.codeFolders)).sorted()
    try withCommandErrors {
        let list = try ClassList(absolute(directory))
        for sentence in list.skipped { note("skipped: \(sentence.capped)") }
        let export = try JPlagExport(out, labs: labs, skeleton: Kit.path("Labs"))
        let folders = LabFolders(grading: parts, of: all)
        var written = 0
        for entry in list.entries {
            switch try entry.read(folders) {
            case .success(let submission) where try export.add(submission, named: entry.name): written += 1
            case .success: print("left out: \(entry.name.capped): it has no file of \(labs.joined(separator: " or ")).")
            case .failure(let refusal): print("left out: \(entry.name.capped): \(refusal.sentence.capped)")
            }
        }
        print("Wrote \(written) of \(counted(list.entries.count, "submission")) and the skeleton. In \(out), run:")
        print("  java -jar jplag.jar -l swift -bc skeleton submissions")
    }
}
