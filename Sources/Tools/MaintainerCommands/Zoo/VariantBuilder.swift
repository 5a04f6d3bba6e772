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

    enum Outcome {
        case built(Program)
        case failed(SwiftBuild.Outcome)
    }

    /// `debug`, or `release` for many seeds.
    private let configuration: String
    private var count: Int = 0

    init(configuration: String) {
        self.configuration = configuration
    }

    /// - Parameter name: what the solution is, for the progress line.
    func build(_ tree: SourceTree, named name: String, for lab: String) throws -> Outcome {
        try tree.write(to: Kit.path(Self.solution))
        // Only this lab is built: another Raft need not offer what the reference of a later lab asks of it.
        let build = SwiftBuild(
            subject: "\(lab) with \(name)", package: Kit.root, scratch: Self.scratch,
            isRelease: configuration == "release", environment: ["LAB_SOLUTION": Self.solution, "LAB_ONLY": lab])
        let outcome = try build.run()
        guard outcome.isBuilt else { return .failed(outcome) }
        count += 1
        return .built(try Program(copying: build.graders, to: "\(Self.home)/\(configuration)-\(count).xctest"))
    }
}
