import GradePolicy

/// A grade that fell, rose or vanished, although the instructor did not ask for that (see `GradeDifference`). It needs
/// a check until the change is undone or explained, or a new roster shows that the gradebook has it.
struct Surprise: Codable {
    /// The grade before the change.
    var grade: ListedGrade
    var cause: String

    /// The number of students that a line names.
    private static let shownCount: Int = 10

    /// Compares each grade with the last one that needed no check, or that the instructor has imported.
    /// - Parameter gradebook: the command's roster, if no earlier command has passed it.
    static func all(in grades: AssignmentGrades, as list: GradeList, since last: GradeList, gradebook: Roster?)
        -> [Surprise]
    {
        let open: [Surprise] = (last.losses ?? []).filter { own in
            gradebook.map { !own.isEntered(in: $0, of: grades, listed: last.grades + list.grades) } ?? true
        }
        var accepted: GradeList = last
        accepted.grades = open.map(\.grade) + last.grades.filter { own in !open.contains { $0.isOf(own) } }
        let dropped: Set<String> = Set(grades.facts.dropped(from: grades.match.roster).map(\.shown))
        return list.changes(since: accepted, cause: nil).compactMap(\.surprise)
            .filter { !dropped.contains($0.grade.student) }.map { new in
                // Only the command that made a change knows all of its cause.
                let isSame: Bool =
                    last.grades.first(where: new.isOf)?.value == list.grades.first(where: new.isOf)?.value
                return open.first { isSame && $0.isOf(new.grade) } ?? new
            }
    }

    /// A line for each direction and cause.
    static func report(_ all: [Surprise], in grades: AssignmentGrades) -> [Notice] {
        var items: [Notice: [String]] = [:]
        for own in all {
            let now: ListedGrade? = grades.listed.first(where: own.isOf)
            // An open grade is not exported, so its check can wait.
            guard now?.state == nil else { continue }
            items[Notice(own.grade.direction(to: now) ?? .fell, own.cause), default: []].append(
                "\(own.grade.student) from \(own.grade.value ?? "") to \(now?.value ?? "no grade")")
        }
        return items.sorted { $0.key < $1.key }.map { cause, own in
            let rest: String = own.count > shownCount ? "; and of \(own.count - shownCount) more" : ""
            return Notice(
                cause.kind,
                "\(grades.name) of \(own.prefix(shownCount).joined(separator: "; of "))\(rest), because "
                    + "\(cause.text). Undo that change unless you intend it.")
        }
    }

    func isOf(_ other: ListedGrade) -> Bool { other.student == grade.student }

    /// Whether the gradebook has the changed grade.
    /// - Parameter listed: the grades of the last command and of this one.
    private func isEntered(in gradebook: Roster, of grades: AssignmentGrades, listed: [ListedGrade]) -> Bool {
        // A Moodle worksheet shows only its own assignment.
        guard gradebook.system != .moodle || gradebook.table == grades.facts.roster,
            let column = try? GradeColumn(in: gradebook, for: grades)
        else { return false }
        let own: Roster = grades.match.roster
        guard let index = own.find(grade.student, as: [.shown]).first, let row = gradebook.row(of: own.students[index])
        else { return true }
        let cell: String? = column.cell(of: gradebook.students[row]).text
        let cells: [String?] = listed.filter(isOf).map { $0.cell(worth: column.worth) }
        return column.index != nil && cell != grade.cell(worth: column.worth)
            && (cells.contains(cell) || cell == nil && cells.count < 2)
    }
}
