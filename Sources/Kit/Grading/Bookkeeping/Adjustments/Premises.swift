import CourseFile
import GradePolicy

/// Records the submission and the maximum score for which each adjustment was written, to notice when they change.
struct Premises: Codable {
    private enum Premise: CaseIterable {
        case submission, maximum

        var noWork: String { "none" }

        /// The current value of this premise; nil if the row does not depend on it.
        func value(for row: Adjustments.Row, in grade: ListedGrade) -> String? {
            let source: String? = grade.inputs[GradeRecord.Basis.submissionInput]
            return switch (self, row.change) {
            case (.submission, .points): source
            case (.submission, .submitted), (.submission, .punctual), (.submission, .score):
                grade.submissions.isEmpty ? noWork : source
            case (.maximum, .score(0)): nil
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
    /// - Returns: by the student, the reason why an outdated row leaves the grade open.
    mutating func check(_ grades: AssignmentGrades, from path: String, last: GradeList?) -> [String: String] {
        var open: [String: String] = [:]
        for grade in grades.listed {
            let rows: [Adjustments.Row] = grades.adjustments[grade.student] ?? []
            let shared: [Adjustments.Row] = grade.submissions.flatMap { grades.times.givenTimes[$0] ?? [] }
            for row in rows + (rows.contains(where: \.change.isTime) ? [] : shared) {
                for premise in Premise.allCases {
                    guard let then = outdated(premise, of: row, in: grade, last: last),
                        !row.change.isTime || !rows.contains(where: \.change.replacesScore)
                    else { continue }
                    open[grade.student] =
                        "\(path):\(row.line): the row was written for \(then). "
                        + "Correct or delete it, or edit its reason to keep it."
                }
            }
        }
        return open
    }

    /// The students whose work has not changed since a row first called the class punctual, and whose time no row of
    /// their own had settled until then.
    mutating func students(coveredBy row: Adjustments.Row, in grades: [ListedGrade], last: GradeList?) -> Set<String> {
        let statement: String = "all on time, \(row.reason)"
        let isNew: Bool = values.updateValue("", forKey: statement) == nil
        let apart: Set<String> = Set(
            (last?.grades ?? []).filter { $0.values.rows.contains { [.submitted, .score].contains($0.kind) } }.map(
                \.student))
        return grades.reduce(into: []) { covered, grade in
            let key: String = "work of \(grade.student): \(statement)"
            let work: String? = grade.inputs[GradeRecord.Basis.submissionInput] ?? grade.submissions.first
            if isNew, !apart.contains(grade.student) { values[key] = work }
            if values[key] == work { covered.insert(grade.student) }
        }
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
        if premise == .maximum { return "a maximum of \(then) points, not \(now)" }
        return then == premise.noWork ? "missing work, which has since arrived" : "another submission"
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
