import GradePolicy

/// Updates the export log with what a command's roster shows of every assignment, and with the changed grades.
struct GradebookView {
    private(set) var log: ExportLog
    /// The keys of the assignments whose exported grades the roster lacks.
    private(set) var unimported: Set<String> = []
    private(set) var report: [Notice] = []
    /// Nil if the command has no roster.
    let age: RosterHistory.Age?
    /// The stored rosters that may be newer than an assignment's own, beginning with those passed last.
    private let recent: [Roster]
    /// The rosters whose labels the log may use.
    let rosters: [CSVTable]

    /// Whether the command has a roster that no earlier command has passed.
    var isFresh: Bool { age?.isFresh == true }

    init(_ all: ClassGrades) throws {
        let folder: GradesFolder = all.folder
        log = folder.state.exports
        // Without lists, a stored roster is from an interrupted first command, which has recorded none of its cells.
        var history: RosterHistory =
            log.rosters ?? RosterHistory(stored: folder.state.lists.isEmpty ? [] : folder.earlierRosters)
        age = all.options.roster.map { history.add($0) }
        log.rosters = history
        // A passed roster may have displaced any of the stored ones.
        let stored: [CSVTable] = [folder.state.roster].compactMap(\.self) + (age == nil ? [] : folder.earlierRosters)
        recent = try stored.map(Roster.init).filter { $0.system != .moodle }
        rosters = folder.earlierRosters + [folder.state.roster].compactMap(\.self) + all.all.flatMap(\.facts.allRosters)
        let newest: Roster? = try all.options.roster ?? folder.state.roster.map(Roster.init)
        if age == .unknown, let newest {
            report.add(
                .note,
                "\(newest.path) equals a stored roster of unknown age, so it counts as old. If it is new, "
                    + "export it once more.")
        }
        for grades in all.all where grades.facts.hasRoster {
            var isAnswer: Bool = false
            // A Moodle worksheet shows only its own assignment.
            if let newest, newest.system != .moodle || newest.table == grades.facts.roster {
                isAnswer = isFresh
                if let column = open(grades, in: newest) {
                    // A repeated roster must not erase what has been learned since, but the command that first passed
                    // the latest one may have skipped this column.
                    let isUnread: Bool = log.advance(column.name, to: newest) && history.isLatest(newest)
                    if isFresh || age == .repeated && isUnread { read(column, of: grades, in: newest) }
                }
            }
            guard let column = open(grades, in: grades.match.roster) else { continue }
            // A fresh roster is the instructor's answer to a request, even if the cell has stayed as it was.
            for student in grades.match.roster.students
            where isAnswer && log[student.shown, in: column.name]?.change == .requested {
                log[student.shown, in: column.name]?.change = nil
                // A student who has left has no cell to correct.
                if newest?.lacks(student) == true { log[student.shown, in: column.name] = ExportLog.Entry() }
            }
            // A first grade is no change, but most systems need an excuse entered by hand.
            let excused: [String] = grades.outcomes.values.filter(\.isExcused).map(\.student)
            let changed: [String]? = all.changes[grades.assignment.key]?.filter { !$0.isOnlySettled }.map(\.student)
            for student in changed ?? excused {
                log[student, in: column.name]?.change = .open
            }
        }
    }

    /// Gives each of the roster's students an entry under this roster's label.
    /// - Returns: nil if the column is not clear, which `Gradebook` reports when it needs that column.
    private mutating func open(_ grades: AssignmentGrades, in roster: Roster) -> GradeColumn? {
        guard let column = try? GradeColumn(in: roster, for: grades) else {
            return nil
        }
        guard column.index != nil || roster.table == grades.facts.roster else { return nil }
        log.apply(Renaming(to: roster, from: rosters), in: column.name)
        let unknown: [Roster.Student] = roster.students.filter { log[$0.shown, in: column.name] == nil }
        guard !unknown.isEmpty else { return column }
        // To keep an edit in the instructor's own table is to write it, so only the last rosters count there.
        let sources: [Roster] = roster.system == .plain ? Array(recent.prefix(2)) : [grades.match.roster] + recent
        let others: [(Roster, GradeColumn)] = sources.compactMap { other in
            try? (other, GradeColumn(in: other, for: grades))
        }
        for student in unknown {
            var cell: GradeColumn.Cell = column.cell(of: student, log: &log)
            // An older folder does not say which roster is newest, so an edit in any of them is protected.
            for (other, own) in others where !cell.isManual {
                cell = manualCell(of: student, in: own, of: other) ?? cell
            }
            // An older folder knows only what it has exported.
            if !cell.isManual, let last = log.lastValue(of: student.shown, in: column.name) {
                cell = GradeColumn.Cell(text: last, isOwn: true)
            }
            log[student.shown, in: column.name] = ExportLog.Entry(cell: cell)
        }
        return column
    }

    private func manualCell(of student: Roster.Student, in column: GradeColumn, of roster: Roster) -> GradeColumn.Cell?
    {
        guard let row = roster.row(of: student) else { return nil }
        var listed: Roster.Student = student
        listed.cells = roster.students[row].cells
        // A roster that may be old must not make the log forget exports.
        var copy: ExportLog = log
        let cell: GradeColumn.Cell = column.cell(of: listed, log: &copy)
        return cell.isManual ? cell : nil
    }

    private mutating func read(_ column: GradeColumn, of grades: AssignmentGrades, in roster: Roster) {
        let graded: Set<Int> = Set(grades.outcomes.keys.compactMap { roster.row(of: grades.match.roster.students[$0]) })
        var behind: [Int] = []
        var isEmpty: Bool = true
        for (row, student) in roster.students.enumerated() {
            let cell: GradeColumn.Cell = column.cell(of: student, log: &log)
            isEmpty = isEmpty && cell.text == nil
            guard let known = log[student.shown, in: column.name] else { continue }
            let edit: String? = known.cell.isManual ? known.cell.text : known.lostEdit
            log[student.shown, in: column.name]?.lostEdit = age == .doubtful && edit != cell.text ? edit : nil
            log[student.shown, in: column.name]?.cell = cell
            guard graded.contains(row), !cell.isManual, cell.text != known.cell.text || known.isBehind == true else {
                continue
            }
            let lacksExport: Bool = cell.text != log.lastValue(of: student.shown, in: column.name) || cell.text == nil
            log[student.shown, in: column.name]?.isBehind = lacksExport
            if lacksExport { unimported.insert(grades.assignment.key) }
            if lacksExport, known.cell.isOwn { behind.append(row) }
        }
        // Nobody clears a whole column by hand.
        guard !behind.isEmpty, !isEmpty else { return }
        report.add(
            .event,
            "\(roster.path) lacks \(counted(behind.count, "exported grade")) of \(grades.name), which its next "
                + "import enters: \(roster.shown(behind))")
    }
}
