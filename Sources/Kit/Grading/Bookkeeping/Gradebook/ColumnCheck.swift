import GradePolicy

/// Looks for signs that an assignment's grades go into the wrong column, or in the wrong units.
struct ColumnCheck {
    let own: Gradebook.Column
    let roster: Roster
    /// The columns of all the folder's assignments.
    let taken: Set<Int>
    let log: ExportLog
    /// Whether this command has named the column.
    let isNamed: Bool

    private var column: GradeColumn { own.column }
    private var last: GradeColumn.Record? { own.grades.facts.lastColumn }
    /// Whether the instructor has asked for another column than before.
    private var isNewRequest: Bool { column.record.isChosen && last?.hasSameRequest(as: column.record) != true }

    var report: [Notice] {
        let start: String = "\(own.grades.name) goes into \(column.shown)"
        let remedy: String = "Pass --roster-column with the right title."
        var lines: [String] = []
        if let last, hasMoved {
            let advice: String = isNewRequest ? "Clear the old column if its grades no longer count." : remedy
            let past: String =
                last.title == column.title ? "the roster had that column" : "went into \(last.title.debugDescription)"
            lines.append("\(start), but \(past) before. \(advice)")
        } else if let rival = roster.header.indices.first(where: isRival) {
            lines.append("\(start), but the roster also has \(roster.header[rival].debugDescription). \(remedy)")
        }
        if column.lacksWorth {
            let effect: String = column.worth.map { "scaled to \(decimalText($0)) as before" } ?? "not scaled"
            // An empty cell of another column looks like a shifted row, but Canvas also exports those.
            let cell: String? = column.index.flatMap { roster.pointsPossible?[$0] }
            let isUnclear: Bool = cell?.contains { ("1"..."9").contains($0) } == true
            lines.append(
                "\(start), whose Points Possible are missing or damaged in \(roster.path). The grades are \(effect), "
                    + "and an import sets the column's maximum. Export the roster again."
                    + (isUnclear
                        ? " If \(cell ?? "") is right, put 0 into the empty cells of the other assignments." : ""))
        }
        return lines.map { Notice(.column, $0) }
    }

    /// What to remember. A move that the instructor did not ask for stays open until it has been imported.
    var record: GradeColumn.Record {
        guard let last, last.exists, !isNewRequest, isClassList || hasMoved && !isNamed else { return column.record }
        return last
    }

    private var hasMoved: Bool {
        guard let last, column.differs(from: last, in: roster), !isClassList,
            column.index.map(holdsExportedGrades) != true
        else { return false }
        // To name a column is the remedy when the old one has gone.
        return !isNewRequest || last.isIn(roster)
    }

    /// Whether the roster has no column that could be this one, so that it says nothing about the gradebook.
    private var isClassList: Bool {
        roster.system == .plain && column.index == nil && column.name == last?.name
            && !roster.header.indices.contains(where: mayHoldGrades)
    }

    private func mayHoldGrades(_ index: Int) -> Bool {
        guard !taken.contains(index), !roster.describesStudents(index),
            let other = try? GradeColumn(in: roster, at: index)
        else { return false }
        return roster.students.map(other.cell).contains { $0.isNumber || $0.text == nil }
    }

    private func isRival(_ index: Int) -> Bool {
        guard !taken.contains(index) else { return false }
        let title: String = roster.header[index]
        let wanted: String = column.record.wanted
        // Its number has chosen this column over one that has the assignment's name.
        if let chosen = column.index {
            return GradeColumn.name(title) == GradeColumn.name(wanted)
                && GradeColumn.name(roster.header[chosen]) != GradeColumn.name(wanted)
        }
        // A new column that the instructor has named is questioned only once.
        guard !column.record.isChosen || isNewRequest, roster.pointsPossible?[index].letters != "readonly" else {
            return false
        }
        // The new column may have been imported, and renamed before any roster showed it.
        return GradeColumn.rest(of: title, after: wanted) != nil
            || roster.system != .plain && holdsExportedGrades(index)
    }

    /// Whether a column has most of the grades that were last exported.
    private func holdsExportedGrades(_ index: Int) -> Bool {
        guard let other = try? GradeColumn(in: roster, at: index) else { return false }
        let exported: [(Roster.Student, String)] = roster.students.compactMap { student in
            log.lastValue(of: student.shown, in: column.name).map { (student, $0) }
        }
        return 2 * exported.count { other.cell(of: $0).text == $1 } > exported.count
    }
}
