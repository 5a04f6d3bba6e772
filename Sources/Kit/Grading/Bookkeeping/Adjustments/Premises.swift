import GradePolicy

/// Records the submission and the maximum score for which each adjustment was written, to warn when they change.
struct Premises: Codable {
    private enum Premise: CaseIterable {
        case submission, maximum

        /// The current value of this premise; nil if the row does not depend on it.
        func value(for row: Adjustments.Row, in grade: ListedGrade) -> String? {
            let source: String? = grade.inputs[GradeRecord.Basis.submissionInput]
            return switch (self, row.change) {
            case (.submission, .submitted), (.submission, .points): source
            case (.submission, .score): source ?? "none"
            case (.maximum, .score), (.maximum, .points): grade.maximum.map(decimalText)
            default: nil
            }
        }
    }

    /// Keyed by the student and the row's contents, so that editing a row records its premises again.
    private var values: [String: String] = [:]

    mutating func rename(_ old: String, to new: String) {
        for key in values.keys.sorted() where key.contains(" of \(old): ") {
            let value: String? = values.removeValue(forKey: key)
            values[key.replacing(" of \(old): ", with: " of \(new): ", maxReplacements: 1)] = value
        }
    }

    /// Records the premises of new rows.
    /// - Parameters:
    ///   - path: the adjustments file.
    ///   - last: the grades that were listed before.
    /// - Returns: a warning for each row that may be outdated.
    mutating func check(_ grades: AssignmentGrades, from path: String, last: GradeList?) -> [Notice] {
        var lines: [Notice] = []
        for grade in grades.listed {
            for row in grades.adjustments[grade.student] ?? [] {
                let effect: String = "It still applies to \(grades.assignment.title) of \(grade.student)"
                lines += Premise.allCases.compactMap { outdated($0, of: row, in: grade, last: last) }.map {
                    Notice(
                        .check,
                        "\(path):\(row.line): the row was written for \($0). \(effect): "
                            + "correct it, or edit its reason to keep it.")
                }
            }
        }
        return lines
    }

    /// Describes the submission or maximum score for which a row was written, if it has changed since.
    private mutating func outdated(
        _ premise: Premise, of row: Adjustments.Row, in grade: ListedGrade, last: GradeList?
    ) -> String? {
        guard let now = premise.value(for: row, in: grade) else { return nil }
        let key: String = "\(premise) of \(grade.student): \(row.change), \(row.reason)"
        let earlier: ListedGrade? = Self.grade(of: grade.student, withUnrecorded: row, in: last)
        let then: String = values[key] ?? earlier.flatMap { premise.value(for: row, in: $0) } ?? now
        values[key] = then
        guard then != now else { return nil }
        return premise == .submission ? "another submission" : "a maximum of \(then) points, not \(now)"
    }

    /// Finds the grade that a row adjusted in a legacy grade list, which has no `premises`.
    private static func grade(of student: String, withUnrecorded row: Adjustments.Row, in list: GradeList?)
        -> ListedGrade?
    {
        guard let list, list.premises == nil else { return nil }
        return list.grades.first {
            $0.student == student && $0.values.rows.contains { $0.value == "\(row.change)" }
        }
    }
}
