import CourseFile
import Foundation

/// Builds and starts a student's own program at home, with grading's commands and environment.
package struct ProgramTrial {
    package enum Fault {
        case doesNotBuild(errors: [String])
        /// MIT's Go has no compiler errors, but the tests cannot use it.
        case cannotBeTested(GoObjection)
        /// - Parameter clause: completes the sentence "The program …".
        case doesNotStart(clause: String, errors: [String])
    }

    private static let buildSeconds: Int = 600

    private let submission: Submission
    private let recipe: Recipe
    private let toolchain: Toolchain
    private let path: String

    /// - Throws: `Problem` if this machine lacks the form's toolchain.
    package init(of submission: Submission, by recipe: Recipe) throws {
        self.submission = submission
        self.recipe = recipe
        guard case .custom(var own) = submission.form else {
            // Grading's Go must serve every year's skeleton, but a student's only this one.
            toolchain = try Toolchain(of: submission.form == .mitGo ? .go : submission.form)
            path = toolchain.path
            return
        }
        // The course names the folders of the grading machine. A student may have the tools anywhere on the PATH.
        own.tools.removeAll { !FileManager.default.fileExists(atPath: $0) }
        toolchain = try Toolchain(of: .custom(own))
        path = toolchain.path + (ProcessInfo.processInfo.environment["PATH"].map { ":" + $0 } ?? "")
        if let missing = recipe.neededPrograms.first(where: { location(of: $0) == nil }) {
            throw Problem("it needs \(missing). Install that, or add its folder to PATH.")
        }
    }

    /// - Parameters:
    ///   - original: the folder that was packed, which the program must not need.
    ///   - goBuilder: the builder of Sources/GoBridge, for MIT's Go.
    /// - Returns: nil if the program builds and answers its first event.
    package func fault(without original: String, goBuilder: String?, isGivenUp: () -> Bool) throws -> Fault? {
        let copy = try TemporaryFolder()
        defer { copy.remove() }
        let folder: String = Toolchain.resolved(copy.path)
        func shown(_ output: String) -> String {
            output.replacing("\(folder)/program/", with: "").replacing("\t", with: "    ")
        }
        try Mirror.write(submission.programFiles, to: "\(folder)/program")
        try FileManager.default.createDirectory(atPath: "\(folder)/tmp", withIntermediateDirectories: true)
        var variables: [String: String] = try variablesOfToolchain()
        variables[Recipe.builderVariable] = goBuilder
        let built: Tool.Output = try Tool.run(
            recipe.words(buildingIn: folder, path: path, with: variables), timeout: .seconds(Self.buildSeconds),
            isGivenUp: isGivenUp)
        guard let ending = built.ending else {
            return .doesNotBuild(errors: ["the build was stopped after \(Self.buildSeconds) seconds"])
        }
        let output: String = shown(built.output)
        if ending != .status(0), let (asked, own) = toolchain.shortfall(for: submission.programFiles) {
            throw Problem("go.mod asks for \(asked), and the code does not build with your \(own). Install \(asked).")
        }
        if submission.form == .mitGo, let objection = GoObjection(ending, output) { return .cannotBeTested(objection) }
        guard ending == .status(0) else { return .doesNotBuild(errors: Recipe.errors(in: output)) }
        let step: FirstStep = firstStep(in: "\(folder)/program", without: original)
        guard let (clause, errors) = try step.fault(isGivenUp: isGivenUp) else { return nil }
        let lines: [Substring] = shown(errors).split(separator: "\n")
        // Python names the cause last, and most other languages name it first.
        let kept: [Substring] = lines.count > 30 ? Array(lines.prefix(15)) + ["..."] + Array(lines.suffix(15)) : lines
        return .doesNotStart(clause: clause.capped, errors: kept.map { String($0).capped })
    }

    /// What the toolchain needs from the user's home, which holds no package that a build could import.
    private func variablesOfToolchain() throws -> [String: String] {
        let own: [String: String] = ProcessInfo.processInfo.environment
        switch submission.form {
        case .go, .mitGo:
            // With an empty cache, Go would compile its standard library for each archive.
            let asked: Tool.Output = try Tool.run(
                ["go", "env", "GOCACHE"], environment: own.filter { ["GOCACHE", "XDG_CACHE_HOME"].contains($0.key) })
            let cache: String = asked.output.trimmingCharacters(in: .newlines)
            return asked.ending == .status(0) && cache.hasPrefix("/") ? ["GOCACHE": cache] : [:]
        case .custom:
            return ["RUSTUP_HOME": "\(own["HOME"] ?? NSHomeDirectory())/.rustup"].merging(
                own.filter { ["RUSTUP_HOME", "JAVA_HOME"].contains($0.key) }
            ) { $1 }
        case .python, .swift: return [:]
        }
    }

    /// A student's toolchain can have its libraries anywhere, so Landlock hides only the original folder.
    private func firstStep(in folder: String, without original: String) -> FirstStep {
        let runtime: String? = location(of: Recipe.program(of: recipe.run))
        let prefix: String? = runtime.map {
            URL(fileURLWithPath: $0).deletingLastPathComponent().deletingLastPathComponent().path
        }
        var confinement = Confinement(root: "", folder: folder, user: 0, path: path)
        confinement.landlockVersion = Landlock.version
        confinement.readable = Landlock.paths(
            covering: ["/"] + toolchain.folders + [prefix].compactMap(\.self), without: [original])
        let start: Data? = try? runtime.flatMap(FileHandle.init(forReadingAtPath:))?.read(upToCount: 2)
        return FirstStep(command: recipe.run, confinement: confinement, isConfined: start != Data("#!".utf8))
    }

    private func location(of name: String) -> String? {
        let places: [String] = name.contains("/") ? [name] : path.split(separator: ":").map { "\($0)/\(name)" }
        return places.first { $0.hasPrefix("/") && FileManager.default.isExecutableFile(atPath: $0) }
            .map(Toolchain.resolved)
    }
}
