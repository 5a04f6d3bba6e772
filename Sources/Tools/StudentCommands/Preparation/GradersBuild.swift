import BuildLayout
import Foundation
import GradePolicy

/// Builds the graders that the student's commands run, in the scratch path of `swift test`.
enum GradersBuild {
    static let isRelease: Bool = LaunchVariable.configuration.value == "release"
    static let scratch: String = LaunchVariable.scratch.value ?? "\(Kit.root)/.build"

    /// Builds the graders, if anything has changed, with the solution and the labs that the environment names.
    /// - Parameter name: the test or lab that is wanted of them, as the user typed it; nil for all.
    /// - Returns: the path of a copy of the bundle, which no other command replaces.
    /// - Throws: `CommandError` with status 3 if they don't build.
    static func bundle(for name: String?, with variables: [String: String] = [:], _ note: ProgressNote) throws -> String
    {
        if ChosenSolution.current.isProgram, let built = LaunchVariable.programTests.value { return built }
        let built: SwiftBuild = try run("the graders", environment: environment(for: name, with: variables), note)
        return try built.copyGradersForThisProcess()
    }

    /// The variables that such a build adds to the user's.
    static func environment(for name: String?, with variables: [String: String] = [:]) -> [String: String] {
        if ChosenSolution.current.isProgram {
            // Few enough labs have a starter to build them all.
            let labs: [String] = name.map(LabSelection.parts)?.compactMap(LabName.lab) ?? []
            let isEnough: Bool =
                ChosenSolution.current.go == nil || !labs.isEmpty && labs.allSatisfy(TestedProgram.labs.contains)
            return ["LAB_ONLY": ""].merging(isEnough ? [:] : LaterLabs.request) { $1 }
        }
        let only: String = LabSelection.only
        let isLaunchedFromBuild: Bool = LaunchVariable.scratch.value != nil
        var environment: [String: String] = LabSelection.request(for: name).merging(variables) { $1 }
        // A launcher from elsewhere does not show what `swift test` has built, so build only the requested lab.
        if !isLaunchedFromBuild, only.isEmpty, let lab = name.flatMap(LabName.lab) { environment["LAB_ONLY"] = lab }
        // After an edit, swiftbuild would link a program for every part of every lab.
        if BuildLayout(continuing: scratch).system == .swiftbuild, only.isEmpty, environment["LAB_ONLY"] == nil,
            let meant = name.map(LabSelection.labs(of:)), meant.count == 1
        {
            environment["LAB_ONLY"] = meant[0]
        }
        return environment
    }

    static func run(_ subject: String, environment: [String: String], _ note: ProgressNote) throws
        -> SwiftBuild
    {
        let build = SwiftBuild(
            subject: subject, package: Kit.root, scratch: scratch, isRelease: isRelease, environment: environment)
        let start: Date = Date()
        defer { LateSaves(layout: BuildLayout(continuing: scratch), isRelease: isRelease, start: start).check() }
        let outcome = try build.run(note)
        guard outcome.isBuilt else {
            throw CommandError("the code does not compile:\n\(outcome.diagnostics.joined(separator: "\n"))", status: 3)
        }
        return build
    }
}
