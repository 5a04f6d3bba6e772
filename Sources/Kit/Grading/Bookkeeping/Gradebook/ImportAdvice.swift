import GradePolicy
import Grading

/// Decides whether `gradebook.csv` should be imported, and which command must follow.
struct ImportAdvice {
    /// The keys of the assignments that have grades whose import has not been advised yet.
    private(set) var pending: [String] = []
    /// Warnings about the grades that the file or the course system lacks.
    private(set) var warnings: [Notice] = []
    /// The command's last line; nil if there is nothing to say about a gradebook.
    private(set) var lastLine: String?
    private let merge: String

    /// - Parameters:
    ///   - gradebook: the file that this command writes, with its grades entered.
    ///   - log: records what the last line asks for.
    init(_ grades: ClassGrades, gradebook: Gradebook?, view: GradebookView, log: inout ExportLog) {
        let folder: GradesFolder = grades.folder
        let file: String = "\(folder.path)/gradebook.csv"
        merge = folder.mergeCommand
        guard gradebook != nil || folder.ownFile("gradebook.csv") != nil else { return }
        func hasChanged(_ own: AssignmentGrades) -> Bool {
            grades.changes[own.assignment.key]?.isEmpty != true
        }
        let exported: [String] = gradebook?.columns.map(\.grades.assignment.key) ?? []
        let due: [AssignmentGrades] = grades.all.filter(\.facts.hasRoster).filter {
            hasChanged($0) || view.unimported.contains($0.assignment.key)
                || folder.state.stale?["gradebook.csv"]?.contains($0.assignment.key) == true
        }
        let missing: [AssignmentGrades] = due.filter { !exported.contains($0.assignment.key) }
        func lack(_ own: AssignmentGrades) -> String {
            "\(file) lacks the changes of \(own.name); run \(command(for: own))"
        }
        warnings = missing.map { Notice(.stale, "\(lack($0))") } + view.report
        // The next command replaces the file, so its own columns stay pending unless it is imported now.
        pending = due.map(\.assignment.key)
        let start: String = gradebook.map { $0.columns.isEmpty ? "" : "\($0.summary); " } ?? ""
        let notReady: String =
            "\(start)\(file) is not ready; settle the lines below \"Needs attention\", and repeat this command"
        let whole: String =
            "(if you have skipped an earlier file, use \(folder.path)/\(Gradebook.wholeFile) instead)"
        let next: String = missing.first.map { ", and then run \(command(for: $0))" } ?? ""
        if gradebook?.holdsBack(grades.chosen) == true {
            lastLine = notReady
            warnings = view.report
        } else if let index = missing.firstIndex(where: { hasChanged($0) || grades.isChosen($0.assignment) }) {
            lastLine = start + lack(missing[index])
            warnings.remove(at: index)
        } else if let gradebook, !gradebook.gaps.isEmpty {
            let remedy: String = remedy(forGapsIn: gradebook, of: grades, log: &log)
            lastLine = "\(start)\(file) lacks \(counted(gradebook.gaps.count, "changed grade")); \(remedy)"
            pending = Set(pending + gradebook.gaps.map(\.column.grades.assignment.key)).sorted()
        } else if let gradebook, gradebook.keepsFile(in: folder) {
            let isWhole: Bool = folder.contents(of: file)?.elementsEqual(gradebook.export.wholeCSV.utf8) == true
            let rest: String = (isWhole ? "" : " \(whole)") + next
            lastLine = "\(start)\(file) has not changed, so import it only if you have not yet\(rest)"
            gradebook.export.recordImport(in: &log)
            pending = missing.map(\.assignment.key)
        } else if let export = gradebook?.export, export.openCount > 0,
            export.isEmpty || export.columns.allSatisfy(\.cells.isEmpty) && !export.lacksExcuse
        {
            lastLine = notReady
        } else if let gradebook, gradebook.export.isEmpty {
            let cause: String =
                gradebook.export.isPartial ? ", because no grade has changed since the last import \(whole)" : ""
            let next: String = missing.first.map { "; run \(command(for: $0))" } ?? ""
            lastLine = "\(start)\(file) is empty\(cause)\(next)"
            gradebook.export.recordImport(in: &log)
            pending = missing.map(\.assignment.key)
        } else if let gradebook {
            // The instructor's own table takes its other columns from this roster, even if there was a newer one.
            let export: String =
                gradebook.roster.system == .plain ? "you exported \(gradebook.roster.path)" : "your last export"
            let undoing: String = " (it undoes edits since \(export), unless you pass a new --roster)"
            let partial: String = ", which has only the changes since the last import \(whole)"
            let risk: String = gradebook.export.isPartial ? partial : view.isFresh ? "" : undoing
            let excuses: String = gradebook.export.lacksExcuse ? ", and enter each new excuse by hand" : ""
            lastLine = "\(start)import \(file)\(risk)\(excuses)\(next)"
            gradebook.export.recordImport(in: &log)
            pending = missing.map(\.assignment.key)
        }
    }

    private func command(for grades: AssignmentGrades) -> String {
        "\(merge) --assignment \(grades.assignment.key.shellQuoted)"
            + (grades.facts.roster == nil ? " --roster FILE" : "")
    }

    /// The command that fills the first gaps with `--overwrite`; nil if that would leave one, or replace other cells.
    private func overwritingCommand(for gradebook: Gradebook, of grades: ClassGrades) -> String? {
        let first: AssignmentGrades = gradebook.gaps[0].column.grades
        // The instructor's own table has all columns, so one command must fill them all.
        let isForAll: Bool =
            gradebook.roster.system == .plain
            && gradebook.gaps.contains { $0.column.grades.assignment != first.assignment }
        let replaced: Int = gradebook.export.columns.filter { isForAll || !$0.gaps.isEmpty }.flatMap(\.protected).count
        guard gradebook.gaps.allSatisfy(\.isProtected), replaced == gradebook.gaps.count,
            (isForAll ? grades.all : [first]).allSatisfy({ $0.facts.roster != nil })
        else { return nil }
        return "\(isForAll ? merge : command(for: first)) --overwrite"
    }

    private mutating func remedy(forGapsIn gradebook: Gradebook, of grades: ClassGrades, log: inout ExportLog) -> String
    {
        if let command = overwritingCommand(for: gradebook, of: grades) {
            return "to replace the numbers that labs did not write, run \(command)"
        }
        for gap in gradebook.gaps {
            log[gap.student, in: gap.column.column.name]?.change = .requested
            let remedy: String =
                gap.grade == nil
                ? "Clear the cell there, or keep the grade with a score in \(Adjustments.fileName)."
                : "If the gradebook should show that, change it there."
            warnings.add(
                .byHand,
                "the file cannot set \(gap.column.grades.name) of \(gap.student) to "
                    + "\(gap.grade ?? "no grade"). \(remedy)", holding: .export, confirmable: nil)
        }
        // With --assignment, today's roster would replace the one with which the work was graded.
        let needsAssignment: Bool = gradebook.roster.system == .moodle || !grades.all.allSatisfy(\.facts.hasRoster)
        let key: String = gradebook.gaps[0].column.grades.assignment.key
        let source: String =
            gradebook.roster.system == .moodle
            ? "the grading worksheet of \(gradebook.gaps[0].column.grades.name)" : "the gradebook"
        return "settle each line \"by hand\" above, export \(source) again as FILE, and run \(merge)"
            + (needsAssignment ? " --assignment \(key.shellQuoted)" : "") + " --roster FILE"
    }
}
