import GradePolicy

/// A grade that fell or vanished, although no new run, adjustment or change of points explains it. It needs attention
/// until the grade returns, an adjustment sets it, or a new roster shows that the gradebook has it.
struct Loss: Codable {
    /// The grade before it fell.
    var grade: ListedGrade
    let cause: String

    /// The number of students that a line names.
    private static let shownCount: Int = 10

    /// The earlier losses that are still open, and the new ones.
    /// - Parameter gradebook: the command's roster, if no earlier command has passed it.
    static func all(
        in grades: AssignmentGrades, after changes: [GradeList.Change], earlier: [Loss], gradebook: Roster?
    ) -> [Loss] {
        let new: [Loss] = changes.compactMap(\.loss)
        guard !earlier.isEmpty || !new.isEmpty else { return [] }
        let open: [Loss] = earlier.filter { loss in
            new.contains { $0.grade.student == loss.grade.student }
                || gradebook.map { loss.isPending(in: $0, of: grades) } ?? true
        }
        var seen: Set<String> = Set(grades.facts.dropped(from: grades.match.roster).map(\.shown))
        return (open + new).filter { loss in
            let student: String = loss.grade.student
            return loss.grade.isAbove(loss.current(in: grades)) && seen.insert(student).inserted
                && grades.adjustments[student]?.contains(where: \.change.replacesScore) != true
        }
    }

    /// A line for each cause.
    static func report(_ losses: [Loss], in grades: AssignmentGrades) -> [Notice] {
        let known: [Loss] = losses.filter { $0.current(in: grades)?.isPending != true }
        return Dictionary(grouping: known, by: \.cause).sorted { $0.key < $1.key }.map { cause, own in
            let items: [String] = own.prefix(shownCount).map {
                "\($0.grade.student) from \($0.grade.value ?? "") to \($0.current(in: grades)?.value ?? "no grade")"
            }
            let rest: String = own.count > shownCount ? "; and of \(own.count - shownCount) more" : ""
            return Notice(
                .fell,
                "\(grades.name) of \(items.joined(separator: "; of "))\(rest), because \(cause). No new run, "
                    + "adjustment or change of points explains that, so undo it unless you intend it.")
        }
    }

    private func current(in grades: AssignmentGrades) -> ListedGrade? {
        grades.listed.first { $0.student == grade.student }
    }

    /// Whether the gradebook has yet to get the lower grade.
    private func isPending(in gradebook: Roster, of grades: AssignmentGrades) -> Bool {
        // A Moodle worksheet shows only its own assignment.
        guard gradebook.system != .moodle || gradebook.table == grades.facts.roster,
            let column = try? GradeColumn(in: gradebook, for: grades)
        else { return true }
        let own: Roster = grades.match.roster
        guard let index = own.find(grade.student, as: [.shown]).first, let row = gradebook.row(of: own.students[index])
        else { return false }
        let cell: String? = column.cell(of: gradebook.students[row]).text
        return column.index == nil || cell != current(in: grades)?.cell(worth: column.worth)
    }
}
