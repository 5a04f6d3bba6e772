import GradePolicy

/// Looks for signs that an assignment's grades go into the wrong column, or in the wrong units.
struct ColumnCheck {
    let own: Gradebook.Column
    let roster: Roster
    /// The columns of all the folder's assignments.
    let taken: Set<Int>
    let log: ExportLog

    private var column: GradeColumn { own.column }
    private var last: GradeColumn.Record? { own.grades.facts.lastColumn }

    var report: [String] {
        let start: String = "column: \(own.grades.name) goes into \(column.shown)"
        let remedy: String = "Pass --roster-column with the right title."
        var lines: [String] = []
        if let last, hasMoved {
            let advice: String = column.record.isChosen ? "Clear the old column if its grades no longer count." : remedy
            lines.append("\(start), but went into \(last.title.debugDescription) before. \(advice)")
        } else if let rival = roster.header.indices.first(where: isRival) {
            lines.append("\(start), but the roster also has \(roster.header[rival].debugDescription). \(remedy)")
        }
        if column.lacksWorth {
            let effect: String = column.worth.map { "scaled to \(decimalText($0)) as before" } ?? "not scaled"
            lines.append(
                "\(start), whose Points Possible are missing or damaged in \(roster.path). The grades are \(effect), "
                    + "and an import sets the column's maximum. Export the roster again.")
        }
        return lines
    }

    /// What to remember. A move that the instructor did not ask for stays open until it has been imported.
    var record: GradeColumn.Record {
        guard let last, last.exists, hasMoved, !column.record.isChosen else { return column.record }
        return last
    }

    private var hasMoved: Bool {
        guard let last, column.differs(from: last, in: roster), column.index.map(holdsExportedGrades) != true else {
            return false
        }
        // To name a column is the remedy when the old one has gone.
        let isAnswer: Bool = column.record.isChosen && !last.hasSameRequest(as: column.record)
        return !isAnswer || last.isIn(roster)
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
        // To pass --roster-column again confirms a new column.
        guard !column.record.isChosen || last?.hasSameRequest(as: column.record) != true,
            roster.pointsPossible?[index].letters != "readonly"
        else { return false }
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
