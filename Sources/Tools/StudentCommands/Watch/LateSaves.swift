import BuildLayout
import Foundation
import GradePolicy

/// Keeps a file that is saved during a build, as is common under `labs watch`, from leaving stale code.
///
/// The compiler reads a file several times, but records only one version of it, with a date in whole seconds. If that
/// record is removed, the next build compiles the whole module.
struct LateSaves {
    let layout: BuildLayout
    let isRelease: Bool
    /// When the build began.
    let start: Date

    /// Checks the solution and the student's own tests. Call this when the build has ended, even if it failed.
    func check() {
        let solution: String = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? ""
        for lab in (try? CourseLab.all()) ?? [] {
            let folder: String = Kit.path("\(solution.isEmpty ? "Labs" : solution)/\(lab.name)")
            check(lab.name, in: solution == "reference" ? lab.reference : folder)
            check("Own\(lab.name)Tests", in: Kit.path("Tests/\(lab.name)Tests"))
        }
    }

    /// Removes the compiler's record of a module if a source in its folder was saved too late.
    func check(_ module: String, in folder: String, end: Date = Date()) {
        // After a very short build, the next save can still fall into the same second as the last.
        let limit: Date = min(start, end - 1)
        let dates: [Date] = files(in: folder, endingIn: ".swift").compactMap {
            try? FileManager.default.attributesOfItem(atPath: $0)[.modificationDate] as? Date
        }
        guard dates.contains(where: { $0 > limit }) else { return }
        for record in files(in: layout.objects(of: module, isRelease: isRelease), endingIn: ".priors") {
            try? FileManager.default.removeItem(atPath: record)
        }
    }

    private func files(in folder: String, endingIn suffix: String) -> [String] {
        (FileManager.default.subpaths(atPath: folder) ?? []).filter { $0.hasSuffix(suffix) }.map { "\(folder)/\($0)" }
    }
}
