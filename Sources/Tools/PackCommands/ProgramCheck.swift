import CourseFile
import Foundation
import GradePolicy
import Grading

/// Unpacks, builds and starts a program for `labs pack`, and prints what went wrong.
struct ProgramCheck {
    /// The folder that was packed.
    let solution: String
    let folders: LabFolders
    /// The labs that are due; nil for all.
    let labs: [String]?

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

    private var isStoreDue: Bool { labs?.contains { $0.hasPrefix("Lab3") } ?? true }

    private func fault(of submission: Submission) throws -> ProgramTrial.Fault? {
        let trial = try ProgramTrial(of: submission, by: Recipe(for: submission, isStoreGraded: isStoreDue))
        let goBuilder: String? = submission.form == .mitGo ? try GoBuild.builder(kit: Kit.root) : nil
        let progress = ProgressNote()
        defer { progress.end() }
        progress.say("building and starting your program")
        return try trial.fault(without: solution, goBuilder: goBuilder) { Interruption.isAsked }
    }

    private func report(_ fault: ProgramTrial.Fault, in form: Form) -> Objection {
        let (lines, verdict): ([String], String) =
            switch fault {
            case .cannotBeTested(let objection):
                (
                    objection.lines,
                    objection.isRefusal ? "Grading would refuse it, and give 0 points." : "Grading could not judge it."
                )
            case .doesNotBuild(let errors): (errors, "It does not build, so grading would give 0 points.")
            case .doesNotStart(let clause, let errors):
                (errors + ["error: the program \(clause)"], "It does not start, so grading would give 0 points.")
            }
        for line in lines { note(line) }
        let output: String = lines.joined(separator: "\n")
        let blamesStore: Bool = form == .python && isStoreDue && output.contains("store.py")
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
