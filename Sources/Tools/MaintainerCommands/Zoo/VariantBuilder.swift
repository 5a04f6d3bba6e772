import Foundation

/// Builds the graders with one solution after another, in one place, so that only what differs is compiled.
final class VariantBuilder {
    static let home: String = Kit.path(".build/zoo")
    /// Relative to the kit.
    private static let solution: String = ".build/zoo/solution"

    private static let scratch: String = LaunchVariable.zooScratch.value ?? absolute(home + "/build")

    /// A copy of the test program, which is removed when nothing needs it any more.
    final class Program {
        let path: String

        fileprivate init(copying original: String, to path: String) throws {
            self.path = path
            try? FileManager.default.removeItem(atPath: path)
            try FileManager.default.copyItem(atPath: original, toPath: path)
        }

        deinit { try? FileManager.default.removeItem(atPath: path) }
    }

    enum BuildResult {
        case built(Program)
        case failed(SwiftBuild.BuildOutput)
    }

    /// The folders of hidden tests to build instead of a lab's graders; empty to build the graders.
    private let targets: [String]
    private var count: Int = 0

    init(targets: [String] = []) {
        self.targets = targets
    }

    /// - Throws: `CommandError` if the tests do not compile.
    func buildReference(of lab: String, or own: SourceTree? = nil) throws -> Program {
        switch try build(
            own ?? .reference(for: CourseLab.number(in: lab)), named: own == nil ? "the reference" : "your solution",
            for: lab)
        {
        case .built(let program): return program
        case .failed(let outcome):
            let errors: [String] = Set(outcome.errors.filter { !$0.contains("`- error:") }).sorted()
            throw CommandError("the tests do not compile:\n\(errors.joined(separator: "\n"))", status: 2)
        }
    }

    /// - Parameter name: what the solution is, for the progress line.
    func build(_ tree: SourceTree, named name: String, for lab: String) throws -> BuildResult {
        try tree.write(to: Kit.path(Self.solution))
        // Build only this lab, because an alternative Raft may lack what a later lab's reference needs.
        let only: String = targets.isEmpty ? lab : targets.joined(separator: ",")
        // SwiftPM caches a manifest until the environment changes. Pass it a hash of the folders, so that it notices
        // new ones.
        var folders: Fingerprint = Fingerprint()
        try folders.add(folder: Kit.path("Tests/Hidden"))
        if !targets.isEmpty {
            folders.add(
                Data(
                    try FileManager.default.contentsOfDirectory(atPath: Kit.path(Self.solution)).sorted().joined().utf8)
            )
        }
        let build = SwiftBuild(
            subject: "\(lab) with \(name)", package: Kit.root, scratch: Self.scratch,
            environment: ["LAB_SOLUTION": Self.solution, "LAB_ONLY": only, "QUORUM_FOLDERS": "\(folders)"])
        let outcome = try build.run()
        guard outcome.isBuilt else { return .failed(outcome) }
        count += 1
        return .built(try Program(copying: build.graders, to: "\(Self.home)/debug-\(count).xctest"))
    }
}
