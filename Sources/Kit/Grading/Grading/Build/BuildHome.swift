import BuildLayout
import Foundation

/// The folder in which grading builds, and the commands that build there.
struct BuildHome {
    let path: String
    /// The labs and parts whose graders are built; empty for all.
    let asked: [String]
    /// The lab whose servers run in separate processes; nil if submissions share a process with the graders.
    let isolated: String?

    /// The copy of the kit, with the hidden tests and without the solutions.
    var package: String { "\(path)/package" }
    /// What was built without a submission.
    var own: String { "\(path)/own" }
    /// The graders that were built without a submission.
    var ownBundle: String { "\(own)/graders.xctest" }
    /// The graders that test programs in other languages.
    var gradersOfPrograms: String { "\(own)/programs.xctest" }

    /// Where the graders are built.
    private var kitLayout: BuildLayout { BuildLayout(.chosen, scratch: "\(package)/.build") }
    /// Where submissions are built.
    var layout: BuildLayout {
        isolated == nil ? kitLayout : BuildLayout(.chosen, scratch: "\(package)/.build/guest")
    }
    /// The graders that were built last.
    var graders: GradersProgram { GradersProgram(package: package, layout: kitLayout) }
    /// The program that holds the last submission's code: the graders, or its isolated servers.
    var product: String { isolated.map { "\(layout.products())/\($0)Guest" } ?? graders.path }

    private func command(_ options: [String], in layout: BuildLayout) -> [String] {
        layout.command(building: package) + options
    }

    var gradersCommand: [String] {
        command(layout.system == .native ? ["--product", "QuorumPackageTests"] : ["--build-tests"], in: kitLayout)
    }

    /// Builds the program that holds a submission's code.
    var buildCommand: [String] {
        // A statically linked Swift runtime cuts start-up time to a third, but swiftbuild does not support it.
        let runtime: [String] = layout.system == .native ? ["--static-swift-stdlib"] : []
        return isolated.map { command(["--product", "\($0)Guest"] + runtime, in: layout) } ?? gradersCommand
    }

    /// The variables for the manifest.
    /// - Parameter solution: the directory whose code is built; nil to build the graders without a submission.
    func environment(of solution: String?) -> [String: String] {
        var variables: [String: String] = LaterLabs.request
        variables["LAB_ONLY"] = asked.joined(separator: ",")
        variables["LAB_SOLUTION"] = solution ?? (isolated == nil ? "" : "isolated")
        if solution != nil { variables["LAB_GUEST"] = isolated }
        return variables
    }

    /// Closes the folders that hold secrets, or code that was compiled from them. This one may be anything, such
    /// as /tmp, so it keeps its mode.
    func close() throws {
        for folder in [package, own] {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            // Another user has built this home in advance.
            if !Secrets.close(folder, isDeep: false) { Secrets.closeNewFiles(in: folder) }
        }
        // Earlier kits have left these open.
        for name in ["aside", "hidden", "own.xctest", "exams.json", "exam.jsonl"] {
            Secrets.close("\(path)/\(name)", isDeep: false)
        }
    }

    func checkFreeSpace() throws {
        var status = statvfs()
        guard statvfs(path, &status) == 0, UInt64(status.f_bavail) * UInt64(status.f_frsize) < 100 << 20 else { return }
        throw Problem("the disk that holds \(path) is full: free some space, and grade again.")
    }
}
