import GradePolicy

/// A grade that fell, rose or vanished, although the instructor did not ask for that (see `GradeDifference`). It is
/// open until the change is undone, explained or confirmed.
struct Surprise: Codable {
    /// The grade before the change.
    var grade: ListedGrade
    var cause: String

    /// The number of students that a line names.
    private static let shownCount: Int = 10

    /// Compares each grade with the last one that needed no check.
    static func all(in grades: AssignmentGrades, as list: GradeList, since last: GradeList) -> [Surprise] {
        let open: [Surprise] = last.losses ?? []
        var accepted: GradeList = last
        // No value was exported while a grade was open, so correcting such a value is no surprise.
        let earlier: [ListedGrade] =
            open.map(\.grade) + (last.settled ?? []).filter { own in !open.contains { $0.isOf(own) } }
        let replaced: Set<String> = Set(earlier.map(\.student))
        accepted.grades = earlier + last.grades.filter { !replaced.contains($0.student) }
        let students: Set<String> = Set(grades.match.roster.students.map(\.shown))
            .subtracting(list.grades.filter { $0.state == .neverSettled }.map(\.student))
        return list.changes(since: accepted, cause: nil).compactMap(\.surprise)
            .filter { students.contains($0.grade.student) }.map { new in
                // Only the command that made a change knows all of its cause.
                let isSame: Bool =
                    last.grades.first(where: new.isOf)?.value == list.grades.first(where: new.isOf)?.value
                return open.first { isSame && $0.isOf(new.grade) } ?? new
            }
    }

    /// - Returns: the surprises that are not confirmed, and a line for each of their directions and causes.
    static func report(_ all: [Surprise], in grades: AssignmentGrades, besides confirmed: Confirmations)
        -> (open: [Surprise], lines: [Notice])
    {
        let roster: Roster = grades.match.roster
        let waiting: Set<String> = Set(grades.open.map { roster.students[$0].shown })
        // A grade that is open anyway may change again, so its check can wait.
        var open: [Surprise] = all.filter { waiting.contains($0.grade.student) }
        var lines: [Notice] = []
        func now(_ own: Surprise) -> ListedGrade? { grades.listed.first(where: own.isOf) }
        func direction(_ own: Surprise) -> Doubt.Kind { own.grade.direction(to: now(own)) ?? .fell }
        let groups: [String: [Surprise]] = Dictionary(grouping: all.filter { !waiting.contains($0.grade.student) }) {
            "\(direction($0)) \($0.cause)"
        }
        for (_, own) in groups.sorted(by: { $0.key < $1.key }) {
            let items: [String] = own.map {
                "\($0.grade.student) from \($0.grade.value ?? "") to \(now($0)?.value ?? "no grade")"
            }
            let rest: String = own.count > shownCount ? "; and of \(own.count - shownCount) more" : ""
            let line = Notice(
                direction(own[0]),
                "\(grades.name) of \(items.prefix(shownCount).joined(separator: "; of "))\(rest), because "
                    + own[0].cause, holding: .grades(Set(own.map(\.grade.student))),
                confirmable: "\(grades.assignment.key) \(items)")
            guard !confirmed.unsettled([line]).isEmpty else { continue }
            open += own
            lines.append(line)
        }
        return (open, lines)
    }

    func isOf(_ other: ListedGrade) -> Bool { other.student == grade.student }
}
