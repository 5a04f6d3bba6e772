import GradePolicy

/// Updates the export log with what a command's roster shows of every assignment, and with the changed grades.
struct GradebookView {
    private(set) var log: ExportLog
    /// The keys of the assignments whose exported grades the roster lacks.
    private(set) var unimported: Set<String> = []
    private(set) var report: [String] = []
    /// Whether the command has a roster that the folder has not stored before.
    let isFresh: Bool
    /// The rosters whose labels the log may use.
    let rosters: [CSVTable]

    init(_ all: ClassGrades) throws {
        let folder: GradesFolder = all.folder
        log = folder.state.exports
        isFresh = all.options.roster?.table.map { !folder.earlierRosters.contains($0) } ?? false
        rosters = folder.earlierRosters + [folder.state.roster].compactMap(\.self) + all.all.flatMap(\.facts.allRosters)
        let newest: Roster? = try all.options.roster ?? folder.state.roster.map(Roster.init)
        for grades in all.all where grades.facts.hasRoster {
            var isPassed: Bool = false
            // A Moodle worksheet shows only its own assignment.
            if let newest, newest.system != .moodle || newest.table == grades.facts.roster {
                isPassed = all.options.roster != nil
                if let column = open(grades, in: newest), isPassed {
                    read(column, of: grades, in: newest)
                }
            }
            guard let column = open(grades, in: grades.match.roster) else { continue }
            // The roster is the instructor's answer to a request, even if the cell has stayed as it was.
            for student in grades.match.roster.students
            where isPassed && log[student.shown, in: column.name]?.change == .requested {
                log[student.shown, in: column.name]?.change = nil
                // A student who has left has no cell to correct.
                if newest?.lacks(student) == true { log[student.shown, in: column.name] = ExportLog.Entry() }
            }
            // A first grade is no change, but most systems need an excuse entered by hand.
            let excused: [String] = grades.outcomes.values.filter(\.isExcused).map(\.student)
            for student in all.changes[grades.assignment.key]?.map(\.student) ?? excused {
                log[student, in: column.name]?.change = .open
            }
        }
    }

    /// Gives each of the roster's students an entry under this roster's label.
    /// - Returns: nil if the column is not clear, which `Gradebook` reports when it needs that column.
    private mutating func open(_ grades: AssignmentGrades, in roster: Roster) -> GradeColumn? {
        guard let column = try? GradeColumn(in: roster, named: grades.facts.column, assignment: grades.name) else {
            return nil
        }
        guard column.index != nil || roster.table == grades.facts.roster else { return nil }
        log.apply(Renaming(to: roster, from: rosters), in: column.name)
        for student in roster.students where log[student.shown, in: column.name] == nil {
            var cell: GradeColumn.Cell = column.cell(of: student, log: &log)
            // An older folder knows only what it has exported.
            if !cell.isManual, let last = log.lastValue(of: student.shown, in: column.name) {
                cell = GradeColumn.Cell(text: last, isOwn: true)
            }
            log[student.shown, in: column.name] = ExportLog.Entry(cell: cell)
        }
        return column
    }

    private mutating func read(_ column: GradeColumn, of grades: AssignmentGrades, in roster: Roster) {
        let graded: Set<Int> = Set(grades.outcomes.keys.compactMap { roster.row(of: grades.match.roster.students[$0]) })
        var behind: [Int] = []
        var isEmpty: Bool = true
        for (row, student) in roster.students.enumerated() {
            let cell: GradeColumn.Cell = column.cell(of: student, log: &log)
            isEmpty = isEmpty && cell.text == nil
            // A repeated command passes its old roster again, which must not erase what has been learned since.
            guard let known = log[student.shown, in: column.name],
                isFresh || known.change == .requested || cell.isOwn && !known.cell.isManual
            else { continue }
            log[student.shown, in: column.name]?.cell = cell
            guard isFresh, graded.contains(row), !cell.isManual, cell.text != known.cell.text else { continue }
            if cell.text != log.lastValue(of: student.shown, in: column.name) || cell.text == nil {
                unimported.insert(grades.assignment.key)
                if known.cell.isOwn { behind.append(row) }
            }
        }
        // Nobody clears a whole column by hand.
        guard !behind.isEmpty, !isEmpty else { return }
        report.append(
            "check: \(roster.path) lacks \(counted(behind.count, "exported grade")) of \(grades.name), which its next "
                + "import enters. If somebody undid one on purpose, first record that in \(Adjustments.fileName): "
                + roster.shown(behind))
    }
}
