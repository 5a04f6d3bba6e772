import Foundation

/// Builds and starts a student's own program at home, with grading's commands and environment.
package struct ProgramTrial {
    package enum Fault {
        case doesNotBuild(errors: [String])
        case cannotBeTested(BuildObjection)
        /// It starts, but some tests could not judge it.
        case isPartlyUnjudged(lines: [String])
        /// - Parameter clause: completes the sentence "The program …".
        case doesNotStart(clause: String, errors: [String])
    }

    private static let buildSeconds: Int = 600

    private let submission: Submission
    private let form: any ProgramForm
    private let parts: DueParts
    private let recipe: Recipe
    private let toolchain: Toolchain

    /// Nil unless the submission is a program.
    /// - Throws: `Problem` if this machine lacks the form's toolchain.
    package init?(of submission: Submission, for parts: DueParts) throws {
        guard let form = submission.form.program else { return nil }
        self.submission = submission
        self.form = form
        self.parts = parts
        recipe = form.recipe(of: submission, for: parts)
        toolchain = try form.toolchainAtHome()
    }

    /// - Parameters:
    ///   - original: the folder that was packed, which the program must not need.
    ///   - goBuilder: compiles the builder of Sources/GoBridge, and returns its path.
    /// - Returns: nil if the program builds and answers its first event, and nothing shows that it cannot be judged.
    package func fault(without original: String, goBuilder: () throws -> String, isGivenUp: () -> Bool) throws -> Fault?
    {
        let copy = try TemporaryFolder()
        defer { copy.remove() }
        let folder: String = Toolchain.resolved(copy.path)
        func shown(_ output: String) -> String {
            output.replacing("\(folder)/program/", with: "").replacing("\t", with: "    ")
        }
        try Mirror.write(submission.programFiles, to: "\(folder)/program")
        try FileManager.default.createDirectory(atPath: "\(folder)/tmp", withIntermediateDirectories: true)
        let variables: [String: String] = try form.suppliesAtHome(goBuilder: goBuilder)
        let built: Tool.Output = try Tool.run(
            recipe.words(buildingIn: folder, path: toolchain.path, with: variables),
            timeout: .seconds(Self.buildSeconds),
            isGivenUp: isGivenUp)
        guard let ending = built.ending else {
            return .doesNotBuild(errors: ["the build was stopped after \(Self.buildSeconds) seconds"])
        }
        let output: String = shown(built.output)
        if ending != .status(0), let (asked, own) = toolchain.shortfall(for: submission.programFiles) {
            throw Problem("go.mod asks for \(asked), and the code does not build with your \(own). Install \(asked).")
        }
        if let objection = form.objection(to: (ending, output)) { return .cannotBeTested(objection) }
        guard ending == .status(0) else { return .doesNotBuild(errors: Recipe.errors(in: output)) }
        let step: FirstStep = firstStep(in: "\(folder)/program", without: original)
        switch try step.outcome(isGivenUp: isGivenUp) {
        case .ready: return nil
        case .notJudged(let lines): return .isPartlyUnjudged(lines: lines.prefix(40).map { shown($0).capped })
        case .fault(let clause, let errors):
            return .doesNotStart(clause: clause.capped, errors: Self.excerpt(shown(errors)))
        }
    }

    private static func excerpt(_ errors: String) -> [String] {
        let lines: [Substring] = errors.split(separator: "\n")
        // Python names the cause last, and most other languages name it first.
        let kept: [Substring] = lines.count > 30 ? Array(lines.prefix(15)) + ["..."] + Array(lines.suffix(15)) : lines
        return kept.map { String($0).capped }
    }

    /// A student's toolchain can have its libraries anywhere, so Landlock hides only the original folder.
    private func firstStep(in folder: String, without original: String) -> FirstStep {
        let runtime: String? = toolchain.location(of: Recipe.program(of: recipe.run))
        let prefix: String? = runtime.map {
            URL(fileURLWithPath: $0).deletingLastPathComponent().deletingLastPathComponent().path
        }
        var confinement = Confinement(root: "", folder: folder, user: 0, path: toolchain.path)
        confinement.landlockVersion = Landlock.version
        confinement.readable = Landlock.paths(
            covering: ["/"] + toolchain.folders + [prefix].compactMap(\.self), without: [original])
        let start: Data? = try? runtime.flatMap(FileHandle.init(forReadingAtPath:))?.read(upToCount: 2)
        return FirstStep(
            command: recipe.run, confinement: confinement, isConfined: start != Data("#!".utf8),
            probes: form.probes(for: parts))
    }
}
