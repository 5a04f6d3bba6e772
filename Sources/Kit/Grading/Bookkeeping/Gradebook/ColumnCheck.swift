import GradePolicy

/// Looks for signs that an assignment's grades go into the wrong column, or in the wrong units.
struct ColumnCheck {
    let own: Gradebook.Column
    let roster: Roster
    /// The columns of the folder's other assignments.
    let taken: Set<Int>
    let log: ExportLog

    private var column: GradeColumn { own.column }
    private var last: GradeColumn.Record? { own.grades.facts.lastColumn }

    var report: [String] {
        let start: String = "column: \(own.grades.name) goes into \(column.shown)"
        let remedy: String = "If that is wrong, pass --roster-column with the right title."
        var lines: [String] = []
        if let last, column.differs(from: last) {
            lines.append("\(start), but went into \(last.title.debugDescription) before. \(remedy)")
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

    /// What to remember. A move stays open until the gradebook has grades in the new column.
    var record: GradeColumn.Record {
        guard let last, last.exists, column.differs(from: last),
            roster.students.allSatisfy({ column.cell(of: $0).text == nil })
        else { return column.record }
        return last
    }

    private func isRival(_ index: Int) -> Bool {
        guard index != column.index, !taken.contains(index) else { return false }
        let title: String = roster.header[index]
        let wanted: String = column.record.wanted
        // Its number has chosen this column over one that has the assignment's name.
        if let chosen = column.index {
            return GradeColumn.name(title) == GradeColumn.name(wanted)
                && GradeColumn.name(roster.header[chosen]) != GradeColumn.name(wanted)
        }
        // To pass --roster-column again confirms a new column.
        guard own.grades.facts.column == nil || last?.wanted != wanted,
            roster.pointsPossible?[index].letters != "readonly"
        else { return false }
        return GradeColumn.rest(of: title, after: wanted) != nil || holdsExportedGrades(index)
    }

    /// Whether the new column was imported, and then renamed before any roster showed its number.
    private func holdsExportedGrades(_ index: Int) -> Bool {
        guard roster.system != .plain, let other = try? GradeColumn(in: roster, at: index) else { return false }
        let exported: [(Roster.Student, String)] = roster.students.compactMap { student in
            log.lastValue(of: student.shown, in: column.name).map { (student, $0) }
        }
        return !exported.isEmpty && exported.allSatisfy { other.cell(of: $0).text == $1 }
    }
}
