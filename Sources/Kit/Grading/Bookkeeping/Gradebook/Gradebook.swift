import GradePolicy
import Grading

/// Chooses the roster to export grades into, and the assignments to include. This choice never affects a grade.
struct Gradebook {
    struct Column {
        let grades: AssignmentGrades
        let column: GradeColumn
    }

    /// A grade that this command changed, but that its column does not hold.
    struct Gap {
        let grades: AssignmentGrades
        /// False if no option can put it into the file.
        let needsOverwrite: Bool
    }

    let columns: [Column]
    private(set) var gaps: [Gap] = []
    /// Warnings for the instructor, except those about individual cells.
    private(set) var report: [String] = []
    let roster: Roster
    private let changes: [String: [GradeList.Change]]
    private let renaming: Renaming
    private var export: GradebookExport

    var csv: String { export.csv }
    var summary: String { export.summary }

    /// - Returns: nil if no chosen assignment has a roster.
    /// - Throws: `Problem` if a column is not clear.
    init?(_ grades: ClassGrades) throws {
        var chosen = grades.all.filter { grades.isChosen($0.assignment) && $0.facts.hasRoster }
        guard !chosen.isEmpty else { return nil }
        if let passed = grades.options.roster {
            roster = passed
        } else {
            // Use the latest version of a hand-made roster. A course system's roster belongs to one assignment.
            chosen.removeAll { $0.facts.roster == nil }
            let last = try grades.folder.state.roster.map(Roster.init)
            guard let own = (chosen.last { $0.facts.roster == last?.table } ?? chosen.last) else { return nil }
            roster =
                own.match.roster.system == .plain && last?.system == .plain
                ? last ?? own.match.roster : own.match.roster
            if roster.system != .plain { chosen = [own] }
            report = ["roster: the stored copy of \(roster.path) is used. If the gradebook has changed, pass --roster."]
        }
        // Only a hand-made roster also gets the other assignments' grades. An import into a course system must not
        // change them.
        let others = roster.system == .plain ? grades.all.filter { !grades.isChosen($0.assignment) } : []
        for other in others where !other.facts.hasRoster {
            report.append("left out: \(other.assignment.title) has no roster; run labs merge with --roster to add one")
        }
        var columns: [Column] = []
        for own in chosen + others.filter(\.facts.hasRoster).reversed() {
            let column: GradeColumn = try GradeColumn(in: roster, named: own.facts.column, assignment: own.name)
            if let owner = columns.first(where: { $0.column.title == column.title }) {
                report.append(
                    "left out: \(own.name), because \(owner.grades.name) has \(column.shown). Give it a "
                        + "--roster-column of its own.")
            } else {
                columns.append(Column(grades: own, column: column))
            }
        }
        self.columns = columns.sorted { $0.grades.assignment.key < $1.grades.assignment.key }
        renaming = Renaming(to: roster, from: grades.folder.earlierRosters)
        export = GradebookExport(roster)
        changes = grades.changes
    }

    /// The warnings of a dry run about a column.
    func preview(_ own: Column, log: ExportLog, overwrites: Bool) -> [String] {
        var log = log
        log.apply(renaming, in: own.column.name)
        let match = own.grades.match
        let kept = match.submissions.keys.sorted().compactMap { index -> String? in
            guard let student = row(of: index, in: own.grades).map({ roster.students[$0] }) else { return nil }
            let cell = own.column.cell(of: student, log: &log)
            guard let text = cell.text, !cell.mayBeReplaced(overwriting: overwrites) else { return nil }
            return "kept: \(student.shown) has \(text) in the gradebook, which labs did not write"
        }
        return report + kept
    }

    /// Enters the grades.
    /// - Parameter overwriting: the assignments in which numbers that somebody else entered are replaced.
    /// - Returns: the lines about each column, by the assignment's key.
    mutating func fill(log: inout ExportLog, overwriting: [Assignment]) throws -> [String: [String]] {
        var lines: [String: [String]] = [:]
        for own in columns {
            let assignment = own.grades.assignment
            let maxima = own.grades.maxima
            guard maxima.count < 2 else {
                throw Problem(
                    "the sheets of \(own.grades.name) have different maxima, \(maxima), so they cannot "
                        + "share a column: grade all of them with the same course file and tests.")
            }
            var outcomes: [Int: Outcome] = [:]
            var absent: [Int] = []
            for (index, outcome) in own.grades.outcomes.sorted(by: { $0.key < $1.key }) {
                if let row = row(of: index, in: own.grades), outcomes[row] == nil {
                    outcomes[row] = outcome
                } else {
                    absent.append(index)
                }
            }
            if !absent.isEmpty {
                let students: [Roster.Student] = absent.map { own.grades.match.roster.students[$0] }
                let names: String = students.map(\.shown).joined(separator: "; ")
                // If most are absent, the roster is more likely to be the wrong one.
                let label: String =
                    absent.count <= outcomes.count && students.allSatisfy(roster.lacks) ? "dropped" : "left out"
                report.append("\(label): \(roster.path) has no row for the \(own.grades.name) of \(names)")
            }
            log.apply(renaming, in: own.column.name)
            lines[assignment.key] = export.fill(
                own.column, with: outcomes, maximum: maxima.first ?? 0, log: &log,
                overwrites: overwriting.contains(assignment))
        }
        for (own, filled) in zip(columns, export.columns) { findGaps(of: own.grades, in: filled) }
        return lines
    }

    private mutating func findGaps(of grades: AssignmentGrades, in filled: GradebookExport.Filled) {
        for change in changes[grades.assignment.key] ?? [] {
            // A student who has left has neither a grade nor a cell, and one who waits for a shard will get a grade.
            guard let student = grades.match.roster.find(change.student, as: [.shown]).first,
                grades.match.submissions[student]?.contains(where: \.isWaiting) != true
            else { continue }
            let row: Int? = row(of: student, in: grades)
            let isHeld: Bool =
                row.map { filled.cells[$0] != nil || filled.blank.contains($0) } ?? (grades.outcomes[student] == nil)
            guard !isHeld else { continue }
            let needsOverwrite: Bool = row.map(filled.protected.contains) ?? false
            gaps.append(Gap(grades: grades, needsOverwrite: needsOverwrite))
            guard !needsOverwrite else { continue }
            report.append(
                "by hand: the file cannot set \(grades.name) of \(change.student) to \(change.cells[1]). If the "
                    + "gradebook should show that, change it there, and pass the new export with --roster.")
        }
    }

    /// Maps a student's index in the assignment's roster to the index in the gradebook's roster.
    private func row(of student: Int, in grades: AssignmentGrades) -> Int? {
        grades.match.roster.table == roster.table ? student : roster.row(of: grades.match.roster.students[student])
    }
}
