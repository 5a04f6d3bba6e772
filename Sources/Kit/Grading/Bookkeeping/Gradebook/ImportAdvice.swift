import GradePolicy
import Grading

/// Decides whether `gradebook.csv` should be imported, and which command must follow.
struct ImportAdvice {
    /// The keys of the assignments that have grades whose import has not been advised yet.
    private(set) var pending: [String] = []
    /// A warning for each of them that the file lacks.
    private(set) var warnings: [String] = []
    /// The command's last line; nil if there is nothing to say about a gradebook.
    private(set) var conclusion: String?
    private let merge: String

    /// - Parameter gradebook: the file that this command writes, with its grades entered.
    init(_ grades: ClassGrades, gradebook: Gradebook?) {
        let folder: GradesFolder = grades.folder
        let file: String = "\(folder.path)/gradebook.csv"
        merge = "labs merge \(folder.path.shellQuoted) --to \(folder.path.shellQuoted)"
        guard gradebook != nil || folder.ownFile("gradebook.csv") != nil else { return }
        func hasChanged(_ own: AssignmentGrades) -> Bool {
            grades.changes[own.assignment.key].map { !$0.isEmpty } ?? own.facts.hasRoster
        }
        let exported: [String] = gradebook?.columns.map(\.grades.assignment.key) ?? []
        let due: [AssignmentGrades] = grades.all.filter {
            hasChanged($0) || folder.state.stale?["gradebook.csv"]?.contains($0.assignment.key) == true
        }
        let missing: [AssignmentGrades] = due.filter { !exported.contains($0.assignment.key) }
        func lack(_ own: AssignmentGrades) -> String {
            "\(file) lacks the changes of \(own.name); run \(command(for: own))"
        }
        warnings = missing.map { "stale: \(lack($0))" }
        // The next command replaces the file, so its own columns stay pending unless it is imported now.
        pending = due.map(\.assignment.key)
        let start: String = gradebook.map { "\($0.summary); " } ?? ""
        if !grades.unfinished.isDisjoint(with: exported) {
            conclusion = "\(start)\(file) is not ready, because grading is unfinished"
        } else if let index = missing.firstIndex(where: { hasChanged($0) || grades.isChosen($0.assignment) }) {
            conclusion = start + lack(missing[index])
            warnings.remove(at: index)
        } else if let gradebook, !gradebook.gaps.isEmpty {
            conclusion = "\(start)\(file) lacks \(remedy(forGapsIn: gradebook, of: grades))"
        } else if gradebook != nil {
            conclusion = "\(start)import \(file)" + (missing.first.map { ", and then run \(command(for: $0))" } ?? "")
            pending = missing.map(\.assignment.key)
        }
    }

    private func command(for grades: AssignmentGrades) -> String {
        "\(merge) --assignment \(grades.assignment.key.shellQuoted)"
            + (grades.facts.roster == nil ? " --roster FILE" : "")
    }

    private func remedy(forGapsIn gradebook: Gradebook, of grades: ClassGrades) -> String {
        let gaps: [Gradebook.Gap] = gradebook.gaps
        let first: AssignmentGrades = gaps[0].grades
        // The command must fill in the same roster, or it would not see what others have entered.
        let isStored: Bool = gradebook.roster.system == .plain || gradebook.roster.table == first.facts.roster
        var again: String = merge
        if isStored, gaps.allSatisfy({ $0.grades.assignment == first.assignment }) {
            again = command(for: first)
        } else if grades.options.roster != nil || grades.all.contains(where: { $0.facts.roster == nil }) {
            again += " --roster \(gradebook.roster.path.shellQuoted)"
        }
        var steps: [String] = []
        if gaps.contains(where: { !$0.needsOverwrite }) { steps.append("settle each line \"by hand\" above, and then") }
        let overwrites: Bool = gaps.contains(where: \.needsOverwrite)
        if overwrites { steps.append("to replace the numbers that labs did not write,") }
        steps.append("run \(again)\(overwrites ? " --overwrite" : "")")
        return "\(counted(gaps.count, "changed grade")); \(steps.joined(separator: " "))"
    }
}
