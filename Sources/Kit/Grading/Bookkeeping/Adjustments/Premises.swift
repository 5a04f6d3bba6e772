import GradePolicy

/// What each adjustment was written for: a time for one submission, and points for one maximum.
struct Premises: Codable {
    /// By the student and the row's contents, so that editing a row confirms it.
    private var values: [String: String] = [:]

    /// Records the premises of new rows.
    /// - Parameters:
    ///   - path: that of the adjustments.
    ///   - last: the grades that were listed before.
    /// - Returns: a line for each row whose premise no longer holds.
    mutating func check(_ grades: AssignmentGrades, from path: String, last: GradeList?) -> [String] {
        var lines: [String] = []
        for grade in grades.listed {
            for row in grades.adjustments[grade.student] ?? [] {
                guard let now = Self.premise(of: row, in: grade) else { continue }
                let key: String = "\(grade.student): \(row.change), \(row.reason)"
                let then: String = values[key] ?? Self.unrecorded(row, of: grade.student, in: last) ?? now
                values[key] = then
                guard then != now else { continue }
                let premise: String =
                    row.change.isTime ? "another submission" : "a maximum of \(then) points, not \(now)"
                lines.append(
                    "check: \(path):\(row.line): the row was written for \(premise). It still applies to "
                        + "\(grades.assignment.title) of \(grade.student): correct it, or edit its reason to keep it."
                )
            }
        }
        return lines
    }

    private static func premise(of row: Adjustments.Row, in grade: ListedGrade) -> String? {
        switch row.change {
        case .submitted: grade.inputs[GradeRecord.Basis.submissionInput]
        case .score, .points: grade.maximum.map(decimalText)
        case .extended, .extendedTo, .excused: nil
        }
    }

    /// An earlier version recorded no premises, but its list shows what a row last applied to.
    private static func unrecorded(_ row: Adjustments.Row, of student: String, in list: GradeList?) -> String? {
        guard list?.premises == nil, let grade = list?.grades.first(where: { $0.student == student }),
            grade.inputs[Standing.adjustmentsInput]?.contains("\(row.change)") == true
        else { return nil }
        return premise(of: row, in: grade)
    }
}
