import BuildLayout
import Foundation
import GradePolicy

/// Runs the static check on the sources and object files that a `SubmissionBuilder` produced.
package struct SubmissionScreening {
    /// The builder's copy of the kit.
    let package: String
    let layout: BuildLayout
    let labs: [String]
    /// The labs and parts that are graded; empty for all.
    let asked: [String]
    /// Caches the names that the graders use. The builder deletes it when the kit changes.
    let namesFile: String

    /// The static check for submissions to this kit.
    /// - Parameter allowed: the names whose use is permitted.
    /// - Throws: `Refusal` if the kit itself can't be read.
    package func screen(allowing allowed: Set<String>) throws -> Screen {
        Screen(policy: ScreenPolicy(labs: labs, allowed: allowed), namesOfGraders: try namesOfGraders())
    }

    private func namesOfGraders() throws -> Set<String> {
        let file = URL(fileURLWithPath: namesFile)
        if let known = try? Data(contentsOf: file) { return try JSONDecoder().decode(Set<String>.self, from: known) }
        // Use only the graded track's tests, so that another track's tests do not restrict a submission's names.
        let tracks = asked.isEmpty ? [.standard] : asked.compactMap { LabName(startOf: $0)?.track }
        let own = labs.filter { lab in tracks.contains { lab.hasPrefix($0.rawValue) } }
            .filter { !LabName.isElective($0) || asked.contains(where: LabName.isElective) }
        let skeletons = tracks.contains(.mit) ? labs.filter { !LabName.isElective($0) || own.contains($0) } : own
        let names = try Screen.names(
            ofGraders: (own + ["Hidden"]).flatMap { lab -> [String] in
                // The shared tests import no solution, so their names cannot clash with a submission's.
                Disk.swiftFiles(in: "\(package)/Tests/\(lab)")
                    .filter { lab == "Hidden" || !$0.contains("/\(lab)/MIT/") }
            },
            besides: skeletons.flatMap { Disk.swiftFiles(in: "\(package)/Labs/\($0)") })
        try JSONEncoder().encode(names).write(to: file, options: .atomic)
        return names
    }

    /// Runs the static check on the submission that was built last.
    /// - Throws: `Refusal` if a file cannot be inspected; `SubmissionBuilder.Problem` if object files are missing.
    package func findings(in submission: Submission, by screen: Screen) throws -> [ForbiddenUse] {
        let all = labs.map { lab in (lab: lab, files: Disk.files(in: layout.objects(of: lab), withSuffix: ".o")) }
        let graded = all.filter { isGraded($0.lab) }
        // If a lab has no code of its own, its tests grade its dependencies.
        let expected = graded.isEmpty ? all.filter { submission.labs.contains($0.lab) } : graded
        try SubmissionBuilder.checkThatAllWereFound(expected, in: layout.products())
        // A lab that nothing needs, such as Lab 4B when 4A is graded, is not built, so none of its code runs.
        let objects = all.filter { submission.labs.contains($0.lab) && !$0.files.isEmpty }
        let sources = submission.files.keys.filter { file in objects.contains { file.hasPrefix($0.lab + "/") } }
            .map { ($0, "\(package)/Submission/\($0)") }
        return try screen.findings(
            sources: Dictionary(uniqueKeysWithValues: sources), objects: Dictionary(uniqueKeysWithValues: objects),
            modules: layout.modules()) + hiddenConditions(in: sources)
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

    /// Whether a lab has code, and one of its parts is asked for.
    private func isGraded(_ lab: String) -> Bool {
        guard FileManager.default.fileExists(atPath: "\(package)/Labs/\(lab)") else { return false }
        let parts = TestCatalogue(kit: package).folders.filter { $0.value == lab }.keys
        return parts.contains { asked.isEmpty ? !LabName.isOnRequest($0) : asked.contains(where: $0.hasPrefix) }
    }
}
