import Foundation
import GradePolicy
import Grading

/// Chooses the roster to export grades into, and the assignments to include. This choice never affects a grade.
struct Gradebook {
    struct Column {
        let grades: AssignmentGrades
        let column: GradeColumn

        /// Whether the assignment has been exported to the column with this number.
        var isEstablished: Bool {
            column.record.number != nil && column.record.number == grades.facts.lastColumn?.number
        }
    }

    /// A changed grade that the file cannot enter.
    struct Gap {
        let column: Column
        let student: String
        /// Nil if the grade is withdrawn.
        let grade: String?
        /// Whether `--overwrite` would enter it.
        let isProtected: Bool
    }

    /// Has every grade while `gradebook.csv` has only the changed ones.
    static let wholeFile: String = "history/gradebook-all.csv"

    let columns: [Column]
    private(set) var gaps: [Gap] = []
    /// Warnings for the instructor, except those about individual cells.
    private(set) var report: [Notice] = []
    /// The column that each assignment's facts should remember, by its key.
    private(set) var records: [String: GradeColumn.Record] = [:]
    /// The doubts that leave a chosen assignment without a column.
    private(set) var obstacles: [Notice] = []
    let roster: Roster
    private let renaming: Renaming
    private(set) var export: GradebookExport

    /// Whether a doubt about the class holds back one of these assignments.
    func holdsBack(_ chosen: [Assignment]) -> Bool {
        !obstacles.isEmpty || export.columns.contains(where: \.isHeld)
            || columns.contains { !$0.grades.obstacles.isEmpty && chosen.contains($0.grades.assignment) }
    }

    /// Whether no grade has changed, and all rows of the folder's file are still right. That file then stays, because
    /// the instructor may not have imported it yet.
    func keepsFile(in folder: GradesFolder) -> Bool {
        guard export.isEmpty, export.isPartial, let data = folder.ownFile("gradebook.csv").flatMap(folder.contents)
        else { return false }
        let old: Set<[String]> = Set(CSV.rows(in: data))
        let empty: [[String]] = CSV.rows(in: Data(export.csv.utf8))
        return old.isStrictSuperset(of: empty) && old.isSubset(of: CSV.rows(in: Data(export.wholeCSV.utf8)))
    }

    var summary: String {
        export.summary + (roster.system == .moodle ? columns.map { " of \($0.grades.name)" }.joined() : "")
            + (export.openCount == 0 ? "" : ", without \(counted(export.openCount, "open grade"))")
    }

    /// - Returns: nil if no chosen assignment has a roster.
    /// - Throws: `Problem` if a column is not clear.
    init?(_ grades: ClassGrades, view: GradebookView) throws {
        var chosen = grades.all.filter { grades.isChosen($0.assignment) && $0.facts.hasRoster }
        guard !chosen.isEmpty else { return nil }
        if let passed = grades.options.roster {
            roster = passed
        } else {
            // Use the latest version of a hand-made roster. A course system's roster belongs to one assignment.
            chosen.removeAll { $0.facts.roster == nil }
            let last = try grades.folder.state.roster.map(Roster.init)
            guard let own = (chosen.last { $0.facts.roster == last?.table } ?? chosen.last) else { return nil }
            let first: Roster = own.match.roster
            // The column may have been created since, or have another maximum.
            let isOutdated: Bool =
                first.system == .plain
                || first.system != .moodle && (try? GradeColumn(in: first, for: own))?.record != own.facts.lastColumn
            roster = isOutdated && last?.system == first.system ? last ?? first : first
            if roster.system != .plain { chosen = [own] }
            report = [
                Notice(
                    .roster, "the stored copy of \(roster.path) is used. If the gradebook has changed, pass --roster.")
            ]
        }
        // Only a hand-made roster also gets the other assignments' grades. An import into a course system must not
        // change them.
        let others = roster.system == .plain ? grades.all.filter { !grades.isChosen($0.assignment) } : []
        for other in others where !other.facts.hasRoster {
            report.add(.leftOut, "\(other.assignment.title) has no roster; run labs merge with --roster to add one")
        }
        let all: [Column] = grades.all.compactMap { [roster] in
            try? Column(grades: $0, column: GradeColumn(in: roster, for: $0))
        }
        var columns: [Column] = []
        for next in chosen + others.filter(\.facts.hasRoster).reversed() {
            let own: Column = Column(grades: next, column: try GradeColumn(in: roster, for: next))
            let isChosen: Bool = grades.isChosen(next.assignment)
            let check: ColumnCheck = ColumnCheck(
                own: own, roster: roster, isNamed: grades.options.column != nil && isChosen, isNewest: view.age == .new)
            let holder: Column? = all.first {
                !own.isEstablished && $0.isEstablished && $0.column.index == own.column.index
            }
            if let owner = columns.first(where: { $0.column.title == own.column.title }) {
                report.add(
                    .leftOut,
                    "\(next.name), because \(owner.grades.name) has \(own.column.shown). Give it a "
                        + "--roster-column of its own.")
            } else if let owner = holder, !own.column.record.isChosen {
                throw Problem(
                    "\(roster.path): \(own.column.shown) holds the grades of \(owner.grades.name). Pass "
                        + "--roster-column with the title of the column for \(next.name).")
            } else {
                var lines: [Notice] = check.report(taken: Set(all.compactMap(\.column.index)))
                if let holder {
                    let text: String = "\(next.name) goes into \(own.column.shown), which holds \(holder.grades.name)."
                    lines.add(.column, text, holding: .export, confirmable: text)
                }
                let doubts: [Notice] = grades.confirmed.unsettled(lines)
                report += doubts.isEmpty ? lines.filter { $0.doubt == nil } : doubts
                if isChosen { obstacles += doubts }
                guard doubts.isEmpty else { continue }
                records[next.assignment.key] = check.record
                columns.append(own)
            }
        }
        self.columns = columns.sorted { $0.grades.assignment.key < $1.grades.assignment.key }
        renaming = Renaming(to: roster, from: view.rosters)
        export = GradebookExport(
            roster, isFresh: view.isFresh, confirmed: grades.folder.confirmations(of: grades.options))
    }

    /// The warnings of a dry run about a column.
    func preview(_ own: Column, log: ExportLog, overwrites: Bool) -> [Notice] {
        var log = log
        log.apply(renaming, in: own.column.name)
        let match = own.grades.match
        return match.submissions.keys.sorted().compactMap { index -> Notice? in
            guard let student = row(of: index, in: own.grades).map({ roster.students[$0] }) else { return nil }
            guard let cell = log[student.shown, in: own.column.name]?.cell, let text = cell.text,
                !cell.mayBeReplaced(overwriting: overwrites)
            else { return nil }
            return Notice(.kept, "\(student.shown) has \(text) in the gradebook, which labs did not write")
        }
    }

    /// Enters the grades.
    /// - Parameter overwriting: the assignments in which numbers that somebody else entered are replaced.
    /// - Returns: the lines about each column, by the assignment's key.
    mutating func fill(log: inout ExportLog, overwriting: [Assignment]) throws -> [String: [Notice]] {
        var lines: [String: [Notice]] = [:]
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
            for (index, outcome) in own.grades.outcomes.sorted(by: { $0.key < $1.key })
            where !own.grades.open.contains(index) {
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
                let kind: Notice.Kind =
                    absent.count <= outcomes.count && students.allSatisfy(roster.lacks) ? .dropped : .leftOut
                report.add(
                    kind,
                    "\(kind == .dropped ? "the roster" : roster.path) has no row for the \(own.grades.name) of \(names)"
                )
            }
            log.apply(renaming, in: own.column.name)
            let ungraded: [Int] = own.grades.match.roster.students.indices.filter { own.grades.outcomes[$0] == nil }
            lines[assignment.key] = export.fill(
                own.column, with: outcomes, ungraded: Set(ungraded.compactMap { row(of: $0, in: own.grades) }),
                open: Set(own.grades.open.compactMap { row(of: $0, in: own.grades) }),
                maximum: maxima.first ?? 0, log: &log, overwrites: overwriting.contains(assignment))
            // A student without a row has probably left, so one request is enough.
            for outcome in absent.compactMap({ own.grades.outcomes[$0] })
            where log[outcome.student, in: own.column.name]?.change == .open {
                let grade: String = outcome.resultText + (outcome.isExcused ? "" : " of \(maxima.first ?? 0)")
                gaps.append(Gap(column: own, student: outcome.student, grade: grade, isProtected: false))
            }
        }
        for (own, filled) in zip(columns, export.columns) {
            gaps += filled.gaps.sorted { $0.key < $1.key }.map {
                Gap(
                    column: own, student: roster.students[$0].shown, grade: $1,
                    isProtected: filled.protected.contains($0))
            }
        }
        return lines
    }

    /// Maps a student's index in the assignment's roster to the index in the gradebook's roster.
    private func row(of student: Int, in grades: AssignmentGrades) -> Int? {
        let own: Roster = grades.match.roster
        // Each assignment adds its own late joiners after the table's rows.
        let isSame: Bool =
            own.table == roster.table && student < roster.students.count
            && own.students[student].cells == roster.students[student].cells
        return isSame ? student : roster.row(of: own.students[student])
    }
}
