import CourseFile
import GradePolicy

extension AssignmentGrades {
    /// A submission time that is further than this from the deadline probably has the wrong year.
    private static let longestDistance: Int = 180 * 24 * 60
    /// Swapping day and month moves a date by about four weeks or more.
    private static let longestAmbiguousDistance: Int = 21 * 24 * 60

    /// A doubt for each adjustment that is valid, but probably a mistake.
    /// - Parameter path: the adjustments file.
    func slips(in path: String) -> [Notice] {
        listed.flatMap { grade -> [Notice] in
            let rows: [Adjustments.Row] = adjustments[grade.student] ?? []
            return rows.compactMap { row -> Notice? in
                guard let slip = slip(in: row, among: rows, of: grade) else { return nil }
                // One confirmation serves all students who get the same bonus for the same reason.
                let count: Int = rows.count { $0.change == row.change && $0.reason.letters == row.reason.letters }
                return Notice(
                    .check, "\(path):\(row.line): \(slip), in \(name) of \(grade.student)",
                    holding: .grade(of: grade.student),
                    confirmable: "\(assignment.key) \(count) times \(row.change) \(row.reason.letters)")
            }
        }
    }

    private func slip(in row: Adjustments.Row, among rows: [Adjustments.Row], of grade: ListedGrade) -> String? {
        switch row.change {
        case .score(let score):
            guard let maximum = grade.maximum, score > maximum else { return nil }
            return "the score is above the maximum of \(decimalText(maximum))"
        case .points(let points):
            if let first = rows.first(where: { $0.change == row.change && $0.reason.letters == row.reason.letters }),
                first.line != row.line
            {
                return "the row repeats line \(first.line), so its points count twice"
            }
            guard let maximum = grade.maximum, let result = grade.values.result else { return nil }
            if -points > maximum { return "the row takes away more than the maximum of \(decimalText(maximum))" }
            guard points > 0, result > maximum else { return nil }
            return "the result of \(decimalText(result)) is above the maximum of \(decimalText(maximum))"
        case .submitted(let time), .extendedTo(let time):
            guard let deadline = rules.policy.deadline,
                let minutes = time.minutes(after: deadline, in: rules.zone ?? .gmt),
                abs(minutes) > (row.hasAmbiguousDate ? Self.longestAmbiguousDistance : Self.longestDistance)
            else { return nil }
            return "\(time) is \(abs(minutes) / (24 * 60)) days \(minutes < 0 ? "before" : "after") the deadline"
                + (row.hasAmbiguousDate ? ", so day and month may be swapped (write year-month-day)" : "")
        case .extended, .punctual, .excused, .lateHours: return nil
        }
    }
}
