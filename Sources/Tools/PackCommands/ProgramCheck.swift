import Foundation
import GradePolicy
import Grading

/// Builds a copy of a program for `labs pack`, with grading's commands. It is the student's own, and needs no sandbox.
struct ProgramCheck {
    /// The labs that are due; nil for all.
    let labs: [String]?

    /// - Returns: why the student should not submit yet; nil after a clean build.
    func objection(to submission: Submission) throws -> String? {
        let hasStore: Bool = labs?.contains { $0.hasPrefix("Lab3") } ?? true
        let copy: TemporaryFolder = try TemporaryFolder()
        defer { copy.remove() }
        for (path, contents) in submission.programFiles {
            let file: URL = copy.url(of: path)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try contents.write(to: file)
        }
        guard let output = try failure(of: submission, in: copy.path, hasStore: hasStore) else { return nil }
        for line in Recipe.errors(in: output.replacing(copy.path + "/", with: "")) { note(line) }
        return "It does not build here, so grading may give 0 points. Fix the errors above, and pack again."
    }

    /// The output of a build that fails.
    private func failure(of submission: Submission, in folder: String, hasStore: Bool) throws -> String? {
        guard submission.form == .mitGo else {
            let built: (status: Int32, output: String) = try Shell.run(
                ["sh", "-c", Recipe(for: submission, isStoreGraded: hasStore).build], in: folder,
                environment: GoSolution.buildEnvironment)
            return built.status == 0 ? nil : built.output
        }
        do {
            _ = try GoBuild.command(
                for: GoSolution(folder: folder, view: nil), store: hasStore ? .ifPossible : .unused, kit: Kit.root)
            return nil
        } catch let error as CommandError {
            return error.message
        }
    }
}
