import BuildLayout
import Foundation

/// Runs the static check on the sources and object files of a submission that has been built.
package struct SubmissionScreening {
    /// The kit that built it.
    let package: String
    /// The folder with the submission's files.
    let sources: String
    let layout: BuildLayout
    let labs: [String]
    /// The labs that must have been built.
    let graded: [String]
    /// The folders of the tests that grade it.
    let testFolders: [String]

    /// The static check for submissions to this kit.
    /// - Parameter allowed: the names whose use is permitted.
    /// - Throws: `Refusal` if the kit itself can't be read.
    package func screen(allowing allowed: Set<String>) throws -> Screen {
        let names: Set<String> = try Screen.names(
            ofGraders: testsWithReservedNames, importing: labs,
            besides: labs.flatMap { Disk.swiftFiles(in: "\(package)/Labs/\($0)") })
        return Screen(policy: ScreenPolicy(labs: labs, allowed: allowed), namesOfGraders: names)
    }

    /// The files of tests whose names a submission may not declare, whether they are built or not.
    var testsWithReservedNames: [String] {
        let exposed: [String] = exposedTests
        return testFolders.filter { folder in exposed.contains { $0.hasPrefix(folder + "/") } }
            .flatMap { Disk.swiftFiles(in: $0) }
    }

    /// The files of tests that seem to import a submission's own module, and so see all of its public names.
    package var exposedTests: [String] {
        testFolders.flatMap { Disk.swiftFiles(in: $0) }.filter { path in
            let lines = String(decoding: FileManager.default.contents(atPath: path) ?? Data(), as: UTF8.self)
                .components(separatedBy: "\n").filter { $0.contains("import ") }
            return lines.contains { $0.split { !$0.isLetter && !$0.isNumber }.contains { labs.contains(String($0)) } }
        }
    }

    /// Runs the static check on the submission that was built last.
    /// - Throws: `Refusal` if a file cannot be inspected; `Problem` if object files are missing.
    package func findings(in submission: Submission, by screen: Screen) throws -> [ForbiddenUse] {
        let all = labs.map { lab in (lab: lab, files: Disk.files(in: layout.objects(of: lab), withSuffix: ".o")) }
        let graded = all.filter { self.graded.contains($0.lab) }
        // If a lab has no code of its own, its tests grade its dependencies.
        let expected = graded.isEmpty ? all.filter { submission.labs.contains($0.lab) } : graded
        try Self.checkThatAllWereFound(expected, in: layout.products())
        // A lab that nothing needs, such as Lab 4B when 4A is graded, is not built, so none of its code runs.
        let objects = all.filter { submission.labs.contains($0.lab) && !$0.files.isEmpty }
        let sources = submission.files.keys.filter { file in objects.contains { file.hasPrefix($0.lab + "/") } }
            .map { ($0, "\(self.sources)/\($0)") }
        return try screen.findings(
            sources: Dictionary(uniqueKeysWithValues: sources), objects: Dictionary(uniqueKeysWithValues: objects),
            modules: layout.modules) + hiddenConditions(in: sources)
    }

    /// Checks that each lab has object files. Without them, the static check would silently accept any cheat.
    /// - Throws: `Problem` if a lab has none.
    static func checkThatAllWereFound(_ objects: [(lab: String, files: [String])], in products: String) throws {
        guard let lab = objects.filter(\.files.isEmpty).map(\.lab).min() else { return }
        throw Problem(
            "the build left no object files of \(lab) in \(products), so the static check cannot run. Grade "
                + "with Swift \(Compiler.testedVersion).")
    }

    /// swiftbuild defines the condition `Xcode` and the static check does not, so `#if Xcode` could hide code from it.
    private func hiddenConditions(in sources: [(name: String, path: String)]) throws -> [ForbiddenUse] {
        guard layout.system == .swiftbuild else { return [] }
        return try sources.sorted { $0.name < $1.name }.flatMap { name, path -> [ForbiddenUse] in
            let tree = try SyntaxTree(path, shownAs: name)
            let offsets = try tree.offsetsInCode(of: "Xcode")
            guard !offsets.isEmpty, try !tree.offsetsInCode(of: "#if").isEmpty else { return [] }
            let reason = "could hide code from the static check: remove it"
            return offsets.map { ForbiddenUse(file: name, line: tree.line(at: $0), name: "Xcode", reason: reason) }
        }
    }
}
