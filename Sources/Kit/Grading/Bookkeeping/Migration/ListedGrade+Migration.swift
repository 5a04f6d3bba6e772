import Grading

extension ListedGrade.Values {
    /// Earlier versions stored only the printed forms. This is the one place that reads them back.
    init(migrating grade: ListedGrade) {
        let numbers: [Double] = grade.value?.split(separator: " of ").compactMap { Double($0) } ?? []
        let changes: [Substring] =
            grade.inputs[ScoreAdjuster.adjustmentsInput]?.matches(of: /[a-zA-Z]+(?:\([^)]*\))?/).map(\.output) ?? []
        let teamTime: String? = grade.inputs[ScoreAdjuster.teamTimeInput].map { "submitted(\($0))" }
        // The inputs of a student's duplicates were joined, so each row is there once for each of them.
        let own: [String] = changes.prefix(changes.count / max(1, grade.submissions.count)).map(String.init)
        rows = (own + [teamTime].compactMap(\.self)).compactMap { text in
            let name: String = text.hasPrefix("extended") ? "extension" : String(text.prefix { $0 != "(" })
            return Adjustments.Kind(rawValue: name).map { ListedGrade.Row(kind: $0, value: text) }
        }
        earned = String(grade.text.prefix { $0 != "," })
        hasScore = earned.contains(" of ")
        isIncomplete = earned == ScoreSheet.Status.incomplete.rawValue
        result = numbers.first
        maximum = numbers.count == 2 && numbers[1] > 0 ? numbers[1] : nil
    }
}

extension ListedGrade {
    /// Identifies a student whose name has changed; nil if there is no ID. Earlier versions stored only "Name (ID)".
    var studentID: String? {
        if let id { return id.isEmpty ? nil : id }
        return student.split(separator: " (").dropFirst().last.map { String($0.dropLast()) }
    }
}
