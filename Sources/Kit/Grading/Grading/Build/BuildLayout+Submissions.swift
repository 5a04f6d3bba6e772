import BuildLayout
import Foundation

/// What every build of a submission has in common.
extension BuildLayout {
    /// The caches are off, or SwiftPM would reuse the previous submission's plan, and grade the skeleton of any lab
    /// that only this submission has.
    ///
    /// The job count is fixed, because an image is built on one machine and grades on others. A different count would
    /// make SwiftPM recompile the kit within a submission's time limit. Memory use grows with the square of the count.
    func command(building package: String) -> [String] {
        ["swift", "build", "--package-path", package, "--manifest-cache", "none", "--disable-build-manifest-caching"]
            + ["--jobs", "2"] + options
    }

    /// Runs a build again if SwiftPM itself crashes, which is not the fault of the code that it builds.
    func repeatingCrashes(_ build: () throws -> Tool.Output) rethrows -> Tool.Output {
        var built: Tool.Output = try build()
        for _ in 1..<system.attempts where [.signal(SIGSEGV), .status(128 + SIGSEGV)].contains(built.ending) {
            built = try build()
        }
        return built
    }

    /// Deletes what was compiled from a lab, so that none of it is taken for the next submission's.
    func removeProducts(of lab: String) throws {
        let files: FileManager = .default
        let folder: String = objects(of: lab)
        // Keep the files of the build plan, because SwiftPM recreates them only when the plan changes.
        let plan: [String] = ["output-file-map.json", "sources"]
        if let names = try? files.contentsOfDirectory(atPath: folder) {
            for name in names where !plan.contains(name) { try Mirror.removeLeftover("\(folder)/\(name)") }
        } else {
            try Mirror.removeLeftover(folder)
        }
        for suffix in ["swiftmodule", "swiftdoc", "abi.json", "swiftsourceinfo", "o"] {
            try Mirror.removeLeftover("\(modules)/\(lab).\(suffix)")
        }
    }
}
