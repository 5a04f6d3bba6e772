import CourseFile
import Foundation
import GradePolicy
import Grading

/// Unpacks, builds and starts a program for `labs pack`, and prints what went wrong.
struct ProgramCheck {
    /// The folder that was packed.
    private let solution: String
    private let folders: LabFolders
    private let parts: DueParts

    /// - Parameter asked: the labs and parts that are due; empty for all of the course.
    init(solution: String, folders: LabFolders, asked: [String]) {
        self.solution = solution
        self.folders = folders
        let course: Course = .current
        let catalogue = TestCatalogue(kit: Kit.root)
        let due: [String] =
            asked.isEmpty
            ? course.parts(of: catalogue.parts)
            : catalogue.parts.filter { part in asked.contains(where: part.hasPrefix) && course.includes(part: part) }
        let tests: [TestCatalogue.Test] = catalogue.tests().filter {
            due.contains($0.part) && !course.testsOff.contains($0.key)
        }
        parts = DueParts(tests: tests.map { ($0.part, $0.method) }, in: catalogue)
    }

    /// - Returns: nil if the program builds and answers its first event.
    /// - Throws: `Interruption.Notice`.
    func objection(toArchive archive: String) throws -> Objection? {
        Interruption.watch()
        do {
            let submission = try Submission(at: archive, labs: folders)
            let fault: ProgramTrial.Fault? = try fault(of: submission)
            try Interruption.check()
            return fault.map { report($0, in: submission.form) }
        } catch let refusal as Refusal {
            return .report(refusal)
        } catch {
            try Interruption.check()
            return Objection(unchecked: "It could not be checked here, so it may still fail in grading", because: error)
        }
    }

    private func fault(of submission: Submission) throws -> ProgramTrial.Fault? {
        guard let trial = try ProgramTrial(of: submission, for: parts) else { return nil }
        let progress = ProgressNote()
        defer { progress.end() }
        progress.say("building and starting your program")
        return try trial.fault(
            without: solution, goBuilder: { try GoBuild.builder(kit: Kit.root) }, isGivenUp: { Interruption.isAsked })
    }

    private func report(_ fault: ProgramTrial.Fault, in form: Form) -> Objection {
        let (lines, verdict): ([String], String) =
            switch fault {
            case .cannotBeTested(let objection):
                (
                    objection.lines,
                    objection.isRefusal ? "Grading would refuse it, and give 0 points." : "Grading could not judge it."
                )
            case .isPartlyUnjudged(let lines):
                (
                    lines,
                    "Grading could not judge its snapshots. If they are not due yet, name the lab or part that is."
                )
            case .doesNotBuild(let errors): (errors, "It does not build, so grading would give 0 points.")
            case .doesNotStart(let clause, let errors):
                (errors + ["error: the program \(clause)"], "It does not start, so grading would give 0 points.")
            }
        for line in lines { note(line) }
        let output: String = lines.joined(separator: "\n")
        let blamesStore: Bool = parts.hasStore && output.contains("store.py")
        let sentences: [String?] = [
            verdict, Self.difference(shownBy: output, in: form), "Fix what is named above, and pack again.",
            blamesStore ? "To leave out an unfinished store, name the lab that is due." : nil,
        ]
        return Objection(sentences.compactMap(\.self).joined(separator: " "))
    }

    /// Why a program that works in its own folder can fail with this output.
    private static func difference(shownBy output: String, in form: Form) -> String? {
        if output.contains(/No module named|GOPROXY=off|go mod download|[Cc]annot find module|no matching package/) {
            return "Grading has only the standard library, and no package that you have installed."
        }
        if output.contains(/[Rr]ead-only file system/) { return "In grading, a program cannot write a file." }
        guard output.contains(/[Nn]o such file|[Pp]ermission denied|no matching files/) else { return nil }
        return "Grading has only the archive, which takes these files: \(form.files.joined(separator: ", "))."
    }
}
