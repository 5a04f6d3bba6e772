import CourseFile
import GradePolicy

/// Keeps an assignment's grades in the column that they went into, and doubts a column that may not take them well.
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

    /// The lines about the column. It gets no grades while one of them is a doubt.
    /// - Parameter taken: the columns of all the folder's assignments.
    func report(taken: Set<Int>) -> [Notice] {
        if let move { return [move] }
        guard let obstacle else { return remarks(taken: taken) }
        return [
            Notice(
                .column,
                "\(own.grades.name) would go into \(column.shown), \(obstacle), and pass a new export with --roster.",
                holding: .export, confirmable: nil)
        ]
    }

    private var move: Notice? {
        guard let last, hasMoved, !isNamed, !isNewRequest, !isAddedAgain else { return nil }
        // Moodle has only one column, and a column that labs has added follows its assignment's name.
        guard roster.system != .moodle, last.exists || last.wanted == column.record.wanted else { return nil }
        return Notice(
            .column,
            "\(own.grades.name) went into \(last.title.debugDescription) before, but would now go into "
                + "\(column.shown). Pass a roster that has the earlier column, or --roster-column TITLE.",
            holding: .export, confirmable: nil)
    }

    private func remarks(taken: Set<Int>) -> [Notice] {
        let start: String = "\(own.grades.name) goes into \(column.shown),"
        var notes: [Notice] = []
        var problems: [(text: String, subject: String)] = []
        if let last, hasMoved, roster.header.contains(last.title) {
            let title: String = last.title.debugDescription
            notes.add(.event, "\(start) but went into \(title) before. Clear that column if it no longer counts.")
        } else if isAddedAgain, !isNamed {
            notes.add(
                .event, "\(start) but an earlier roster had that column. If you have renamed it, pass --roster-column.")
        } else if hasOldWorth, let worth = last?.worth {
            let old: String = decimalText(worth)
            problems.append(("which was worth \(old) points in a newer roster. Export the roster again.", "was \(old)"))
        } else if let rival = roster.header.indices.first(where: { !taken.contains($0) && isRival($0) }) {
            let title: String = roster.header[rival].debugDescription
            problems.append(("but the roster also has \(title). Pass --roster-column with the right title.", title))
        }
        let effect: String = column.worth.map { "scaled to \(decimalText($0)) as before" } ?? "not scaled"
        if column.lacksWorth {
            // An empty cell of another column looks like a shifted row, but Canvas also exports those.
            let cell: String? = column.index.flatMap { roster.pointsPossible?[$0] }
            let isUnclear: Bool = cell?.contains(where: \.isNumber) == true
            let text: String =
                "whose Points Possible are missing or damaged in \(roster.path). The grades would be \(effect), "
                + "and an import sets the column's maximum. Export the roster again."
                + (isUnclear ? " If \(cell ?? "") is right, put 0 into the empty cells of the other assignments." : "")
            problems.append((text, "damaged \(cell ?? "")"))
        } else if column.record.isWorthless == true, !column.record.isChosen || last?.isWorthless != true {
            let text: String =
                "which is worth 0 points. The grades would be \(effect), and the maximum would stay 0. Give the "
                + "column its points, and export the roster again."
            problems.append((text, "worthless"))
        }
        let place: String = "\(own.grades.assignment.key) \(column.title) \(effect)"
        return notes
            + problems.map {
                Notice(.column, "\(start) \($0.text)", holding: .export, confirmable: "\(place) \($0.subject)")
            }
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
            && [wanted, GradeColumn.nameAtMIT(of: wanted)].compactMap(\.self).contains {
                GradeColumn.name(title) == GradeColumn.name($0) || GradeColumn.rest(of: title, after: $0) != nil
            }
    }
}
