import GradePolicy
import Grading

/// A student's grade as the instructor sees it, with its inputs. Changes are found by comparing two lists.
struct ListedGrade: Codable, Equatable {
    var student: String
    /// Empty if the student has no ID; nil in grades that an earlier version stored.
    private let id: String?
    /// The submissions that count.
    let submissions: [String]
    /// The author, as the download names it.
    let account: String?
    /// The result and the maximum, or `excused`; nil if there is no grade.
    let value: String?
    /// Such as `22 of 30, adjusted to 20`, or `refused`.
    let text: String
    /// Whether a submission has no test results yet.
    let isPending: Bool
    /// The value of each input, keyed by the name that reports use for it.
    let inputs: [String: String]
    /// The points that lateness costs; nil in grades that an earlier version stored.
    private let penalty: Double?

    static let teamInput: String = "the team"

    /// - Parameter sheet: the sheet that determines the grade; nil if there is none, or if duplicates disagree.
    init(
        _ student: Roster.Student, outcome: Outcome?, of own: [Submitted], sheet: ScoreSheet?, maximum: Int,
        inputs: [String: String]
    ) {
        self.student = student.shown
        id = student.id
        self.inputs = inputs
        submissions = own.map(\.name)
        account = own.first.map { $0.author.identity ?? $0.name }
        isPending = own.contains { $0.record == nil }
        value = outcome.map { $0.isExcused ? "excused" : "\($0.resultText) of \(sheet?.maximum ?? maximum)" }
        // The instructor's own steps have a reason.
        penalty = outcome?.steps.first { $0.reason == nil && $0.points != nil }?.points.map(abs) ?? 0
        let earned = sheet?.score ?? (own.isEmpty ? "no submission" : "no grade")
        text = earned + (outcome.flatMap { [value] in value == earned ? nil : ", adjusted to \($0.resultText)" } ?? "")
    }

    /// Identifies a student whose name has changed; nil if there is no ID.
    var studentID: String? {
        if let id { return id.isEmpty ? nil : id }
        // Earlier versions stored only "Name (ID)".
        return student.split(separator: " (").dropFirst().last.map { String($0.dropLast()) }
    }

    private var numbers: [Double] { value?.split(separator: " of ").compactMap { Double($0) } ?? [] }

    /// Nil unless the grade is a number of points.
    var maximum: Double? { numbers.count == 2 && numbers[1] > 0 ? numbers[1] : nil }

    /// The score before adjustments, such as `22 of 30`.
    var earned: Substring { text.prefix { $0 != "," } }

    var result: Double? { numbers.first }

    /// The result as a fraction of the maximum.
    var share: Double? { maximum.map { numbers[0] / $0 } }

    /// Whether lateness costs a larger share of the maximum than it did.
    func hasHigherPenalty(than old: ListedGrade) -> Bool { penaltyShare > old.penaltyShare + 1e-9 }

    private var penaltyShare: Double { maximum.map { (penalty ?? 0) / $0 } ?? 0 }

    /// Whether a submission time that was unknown now brings a penalty. Earlier versions did not store every time.
    func hasFirstTime(since old: ListedGrade) -> Bool {
        let time: String = ScoreAdjuster.timeInput
        return old.penalty != nil && old.inputs[time] == nil && inputs[time] != nil && hasHigherPenalty(than: old)
    }

    /// Whether a later grade is missing, or is a smaller share of its maximum.
    func isAbove(_ later: ListedGrade?) -> Bool {
        guard let later, later.value != nil else { return value != nil }
        // The margin keeps equal shares equal after division.
        return (later.share ?? .infinity) + 1e-9 < (share ?? 0)
    }

    /// `text`, with the maximum score appended if it is missing.
    var shown: String { text + (maximum.flatMap { text.contains(" of ") ? nil : " of \(decimalText($0))" } ?? "") }

    /// The grade in a gradebook's column.
    /// - Parameter worth: the column's maximum; nil if it takes the points as they are.
    func cell(worth: Double?) -> String? { maximum.map { decimalText(numbers[0] * ((worth ?? $0) / $0)) } ?? value }

    /// Everything that a submission's score depends on, by the name that explains a changed grade.
    /// - Parameter isEarlier: whether an earlier version of the kit stored the grade.
    static func inputs(of record: GradeRecord?, sheet: ScoreSheet?, isEarlier: Bool) -> [String: String] {
        var inputs = record?.basis?.inputs ?? ["the kit": "an earlier version"]
        inputs["the roster, the course file or the adjustments"] = isEarlier ? "not stored" : ""
        guard let sheet else { return inputs }
        let tests = sheet.lines.map(\.test).sorted { $0.name < $1.name }
        let scales = (sheet.scales ?? [:]).sorted { $0.key < $1.key }.map(\.value)
        inputs["the points"] = (tests.map(\.points) + scales).map(String.init).joined(separator: " ")
        inputs["the safety cap"] = sheet.safetyCap.map(String.init)
        return inputs
    }
}
