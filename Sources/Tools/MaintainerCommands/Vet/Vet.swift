import Foundation
import GradePolicy

/// `labs vet`: says whether hidden tests are fair and useful.
func vet(_ arguments: inout Arguments) throws -> Int32 {
    let takesAll: Bool = arguments.flag("--all")
    let seeds: Int = try arguments.number("--seeds", in: Vetting.seedsOfBug...1_000_000) ?? 200
    let paths: [String] = try arguments.rest()
    guard paths.count == 1 else { throw CommandError("name one FOLDER of hidden tests. Run labs help vet.", status: 2) }
    let folders: [HiddenFolder] = try HiddenFolder.all(in: paths[0])
    guard try CourseLab.hasReference() else {
        throw CommandError("this kit has no reference, so nothing was checked. Use a clone of Quorum.", status: 2)
    }
    Interruption.watch()
    let outside: [HiddenFolder] = try folders.filter { try !$0.isInKit() }
    defer { for folder in outside { try? FileManager.default.removeItem(atPath: folder.pathInKit) } }
    for folder in outside { try FileManager.default.copyItem(atPath: folder.path, toPath: folder.pathInKit) }

    // The course decides the profile, but a test that it turns off is vetted too.
    setenv("LAB_PROFILE", Profile.chosen.rawValue, 1)
    setenv(Course.variable, "none", 1)
    for variable in ["LAB_SEED", "LAB_REPLAY", "LAB_FAILURES"] { unsetenv(variable) }
    var report: VetReport = VetReport(outside: outside)
    for lab in Set(folders.flatMap(\.labs)).sorted() {
        let own: [HiddenFolder] = folders.filter { $0.labs.contains(lab) }
        try Vetting(lab: lab, folders: own, seeds: seeds, takesAll: takesAll).run(into: &report)
    }
    print(report.text)
    return report.status
}
