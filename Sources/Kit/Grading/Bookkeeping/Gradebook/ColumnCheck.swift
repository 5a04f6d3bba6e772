import CourseFile
import GradePolicy

/// Keeps an assignment's grades in the column that they went into, and warns of a column that may not take them well.
/// It looks only at titles, numbers and maxima, never at the students' cells.
struct ColumnCheck {
    let own: Gradebook.Column
    let roster: Roster
    /// Whether this command has named the column.
    let isNamed: Bool
    /// Whether the roster is newer than all earlier ones.
    let isNewest: Bool

    /// Canvas's importer ignores a column whose title contains one of these.
    private static let totals: [String] =
        ["Current", "Final"].flatMap { ["\($0) Score", "\($0) Points", "\($0) Grade"] }
        + ["Override Score", "Override Grade", "Override Status"]

    private var column: GradeColumn { own.column }
    private var last: GradeColumn.Record? { own.grades.facts.lastColumn }
    /// Whether the instructor has asked for another column than before.
    private var isNewRequest: Bool { column.record.isChosen && last?.hasSameRequest(as: column.record) != true }
    /// A list of repositories has no grades, so it says nothing about the gradebook.
    private var isOnlyAList: Bool { roster.listsRepositories && column.index == nil && !isNewRequest }
    private var hasMoved: Bool { !isOnlyAList && last.map(column.differs) == true }

    private var hasOldWorth: Bool {
        !isNewest && !hasMoved && last?.worth ?? column.worth != column.worth && column.worth != nil
    }
    /// Whether the instructor's own table has lost the column, which is added again under the same title.
    private var isAddedAgain: Bool { hasMoved && roster.system == .plain && column.title == last?.title }

    /// What to remember.
    var record: GradeColumn.Record? { isOnlyAList || hasOldWorth ? last : column.record }

    /// Why the course system would skip or misread this column's numbers; nil if it takes them.
    private var obstacle: String? {
        switch roster.system {
        case .moodle where roster.index(of: "scale") != nil:
            "which has a scale, so Moodle would skip the points. Set the grade's type to Point"
        case .blackboard where column.index == nil:
            "which Blackboard would import as text worth 0 points. Create it there"
        case .canvas:
            Self.totals.first(where: column.title.contains).map {
                "which Canvas does not import, because of the words \($0). Rename it"
            }
        default: nil
        }
    }

    /// Nil unless the grades must wait until the instructor names or changes their column.
    var question: Notice? {
        move
            ?? obstacle.map {
                Notice(
                    .column,
                    "\(own.grades.name) would go into \(column.shown), \($0), and pass a new export with --roster.")
            }
    }

    private var move: Notice? {
        guard let last, hasMoved, !isNamed, !isNewRequest, !isAddedAgain else { return nil }
        // Moodle has only one column, and a column that labs has added follows its assignment's name.
        guard roster.system != .moodle, last.exists || last.wanted == column.record.wanted else { return nil }
        return Notice(
            .column,
            "\(own.grades.name) went into \(last.title.debugDescription) before, but would now go into "
                + "\(column.shown). Pass a roster that has the earlier column, or run labs merge with --assignment "
                + "\(own.grades.assignment.key) and --roster-column TITLE."
        )
    }

    /// - Parameter taken: the columns of all the folder's assignments.
    func report(taken: Set<Int>) -> [Notice] {
        var problems: [String] = []
        if let last, hasMoved, roster.header.contains(last.title) {
            problems.append(
                "but went into \(last.title.debugDescription) before. Clear that column if it no longer counts.")
        } else if isAddedAgain, !isNamed {
            problems.append("but an earlier roster had that column. If you have renamed it, pass --roster-column.")
        } else if hasOldWorth, let worth = last?.worth {
            problems.append("which was worth \(decimalText(worth)) points in a newer roster. Export the roster again.")
        } else if let rival = roster.header.indices.first(where: { !taken.contains($0) && isRival($0) }) {
            let title: String = roster.header[rival].debugDescription
            problems.append("but the roster also has \(title). Pass --roster-column with the right title.")
        }
        let effect: String = column.worth.map { "scaled to \(decimalText($0)) as before" } ?? "not scaled"
        if column.lacksWorth {
            // An empty cell of another column looks like a shifted row, but Canvas also exports those.
            let cell: String? = column.index.flatMap { roster.pointsPossible?[$0] }
            let isUnclear: Bool = cell?.contains(where: \.isNumber) == true
            problems.append(
                "whose Points Possible are missing or damaged in \(roster.path). The grades are \(effect), "
                    + "and an import sets the column's maximum. Export the roster again."
                    + (isUnclear
                        ? " If \(cell ?? "") is right, put 0 into the empty cells of the other assignments." : ""))
        } else if column.record.isWorthless == true, !column.record.isChosen || last?.isWorthless != true {
            problems.append(
                "which is worth 0 points. The grades are \(effect), and the maximum stays 0. Give the column "
                    + "its points, or confirm it with --roster-column.")
        }
        return problems.map { Notice(.column, "\(own.grades.name) goes into \(column.shown), \($0)") }
    }

    private func isRival(_ index: Int) -> Bool {
        let (title, wanted): (String, String) = (roster.header[index], column.record.wanted)
        // The remembered column is used, although another one has the assignment's name.
        if column.index != nil {
            return GradeColumn.name(title) == GradeColumn.name(wanted)
                && GradeColumn.name(column.title) != GradeColumn.name(wanted)
        }
        // A new column that the instructor has named is questioned only once.
        return (!column.record.isChosen || isNewRequest) && roster.pointsPossible?[index].letters != "readonly"
            && GradeColumn.rest(of: title, after: wanted) != nil
    }
}
