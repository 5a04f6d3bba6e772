import CourseFile
import Foundation
import GradePolicy
import Grading
import Weaving

/// `labs vet`: says whether hidden tests are fair and useful.
func vet(_ arguments: inout Arguments) throws -> Int32 {
    let takesAll: Bool = arguments.flag("--all")
    let seeds: Int = try arguments.number("--seeds", in: Vetting.seedsOfBug...1_000_000) ?? 200
    let solution: String? = try arguments.option("--solution")
    let paths: [String] = try arguments.rest()
    guard paths.count == 1 else { throw CommandError("name one FOLDER of hidden tests. Run labs help vet.", status: 2) }
    let folders: [HiddenFolder] = try HiddenFolder.all(in: paths[0])
    guard try solution != nil || CourseLab.hasReference() else {
        throw CommandError(
            "this kit has no reference. Name a correct solution of your own with --solution DIR.", status: 2)
    }
    try FileManager.default.createDirectory(atPath: Kit.path(".build"), withIntermediateDirectories: true)
    // The copies of the tests, and what is compiled from them, are as secret as they are.
    Secrets.closeNewFiles(in: Kit.root)
    let own: SourceTree? = try solution.map(ownSolution)
    Interruption.watch()
    let outside: [HiddenFolder] = try folders.filter { try !$0.isInKit() }
    defer { for folder in outside { try? FileManager.default.removeItem(atPath: folder.pathInKit) } }
    for folder in outside {
        let copied: (status: Int32, output: String) = try Shell.run(["cp", "-R", folder.path, folder.pathInKit])
        guard copied.status == 0 else {
            throw CommandError("\(folder.path) cannot be copied: \(copied.output)", status: 2)
        }
    }

    // The course decides the profile, but a test that it turns off is vetted too.
    setenv("LAB_PROFILE", Profile.chosen.rawValue, 1)
    setenv(Course.variable, "none", 1)
    for variable in ["LAB_SEED", "LAB_REPLAY", "LAB_FAILURES"] { unsetenv(variable) }
    var report: VetReport = VetReport(outside: outside)
    for lab in Set(folders.flatMap(\.labs)).sorted() {
        let tests: [HiddenFolder] = folders.filter { $0.labs.contains(lab) }
        try Vetting(lab: lab, folders: tests, solution: own, seeds: seeds, takesAll: takesAll).run(into: &report)
    }
    print(report.text)
    return report.status
}

/// Reads the instructor's solution, which takes the reference's place, and keeps a copy for replays.
private func ownSolution(at path: String) throws -> SourceTree {
    var tree = SourceTree()
    for lab in try CourseLab.all() where FileManager.default.fileExists(atPath: "\(path)/\(lab.name)") {
        try tree.replace(lab.name, with: "\(path)/\(lab.name)")
    }
    guard !tree.texts.isEmpty else {
        throw CommandError(
            "--solution \(path) has no lab's folder, such as Lab2Raft. Name a folder like Labs.", status: 2)
    }
    try tree.write(to: Kit.path(VetRow.ownSolution))
    return tree
}
