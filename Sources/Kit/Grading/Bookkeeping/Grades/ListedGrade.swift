import CourseFile
import GradePolicy
import Grading

/// A student's grade as the instructor sees it, with its inputs. Changes are found by comparing two lists.
struct ListedGrade: Codable, Equatable {
    /// An adjustment.
    struct Row: Codable, Equatable {
        let kind: Adjustments.Kind
        let value: String
        /// Nil in grades that an earlier version stored.
        var reason: String?
        var line: Int = 0
        var isOfTeam: Bool = false
    }

    /// What `value` and `text` show.
    struct Values: Codable, Equatable {
        /// The score before adjustments, such as `22 of 30`, or why there is none.
        let earned: String
        let hasScore, isIncomplete: Bool
        /// Nil unless the grade is a number of points.
        let result, maximum: Double?
        let rows: [Row]
    }

    enum State: String, Codable {
        case open
        /// Open, and without an earlier value to compare it with.
        case neverSettled
    }

    var student: String
    /// Nil if the grade is settled.
    var state: State?
    /// Empty if the student has no ID; nil in grades that an earlier version stored.
    let id: String?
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
    /// Nil in grades that an earlier version stored.
    private let stored: Values?

    static let teamInput: String = "the team"

    /// - Parameter sheet: the sheet that determines the grade; nil if there is none, or if duplicates disagree.
    init(
        _ student: Roster.Student, outcome: Outcome?, of own: [Submitted], sheet: ScoreSheet?, maximum: Int,
        inputs: [String: String], rows: [Row]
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
        let result: Double? = outcome?.result.map { ($0 * 100).rounded() / 100 }
        let worth: Int = sheet?.maximum ?? maximum
        stored = Values(
            earned: earned, hasScore: sheet?.status == .graded, isIncomplete: sheet?.status == .incomplete,
            result: result, maximum: result == nil || worth == 0 ? nil : Double(worth), rows: rows)
    }

    var values: Values { stored ?? Values(migrating: self) }
    var maximum: Double? { values.maximum }

    /// The result as a fraction of the maximum. An excuse counts as the best result, and no grade as the worst.
    private var share: Double {
        guard let result = values.result else { return value == nil ? -1 : .greatestFiniteMagnitude }
        return result / (maximum ?? 1)
    }

    /// Whether lateness costs another share of the maximum than it did.
    func hasOtherPenalty(than old: ListedGrade) -> Bool { abs(penaltyShare - old.penaltyShare) > 1e-9 }

    private var penaltyShare: Double { maximum.map { (penalty ?? 0) / $0 } ?? 0 }

    /// Whether a submission time that was unknown now brings a penalty. Earlier versions did not store every time.
    func hasFirstTime(since old: ListedGrade) -> Bool {
        let time: String = ScoreAdjuster.timeInput
        return old.penalty != nil && old.inputs[time] == nil && inputs[time] != nil && hasOtherPenalty(than: old)
    }

    /// Whether a later grade is lower or higher; nil if it is neither. The margin keeps equal shares equal.
    func direction(to later: ListedGrade?) -> Doubt.Kind? {
        let difference: Double = (later?.share ?? -1) - share
        return abs(difference) < 1e-9 ? nil : difference < 0 ? .fell : .rose
    }

    /// The rows that are new or have another value.
    func rows(addedTo old: ListedGrade?) -> [Row] { Self.rows(values.rows, without: old?.values.rows ?? []) }

    /// Identifies one of this student's rows in later lists.
    func key(of row: Row) -> Int { crc32("\(student) \(row.value) \(row.reason ?? "")".utf8) }

    /// Identifies this student's submitted code in later lists.
    var keyOfWork: Int? { inputs[GradeRecord.Basis.submissionInput].map { crc32((student + $0).utf8) } }

    /// The rows that have gone, and have not just been edited.
    func rows(missingIn later: ListedGrade?) -> [Row] {
        Self.rows(rows(addedTo: later), without: later?.rows(addedTo: self) ?? []) { old, new in
            old.kind == new.kind
                && (old.kind != .points || old.reason ?? new.reason == new.reason || old.line == new.line)
                && old.isOfTeam == new.isOfTeam
        }
    }

    private static func rows(
        _ all: [Row], without others: [Row], by isSame: (Row, Row) -> Bool = { $0.value == $1.value }
    ) -> [Row] {
        others.reduce(into: all) { rest, other in
            if let index = rest.firstIndex(where: { isSame($0, other) }) { rest.remove(at: index) }
        }
    }

    /// `text`, with the maximum score appended if it is missing.
    var shown: String {
        text + (maximum.flatMap { values.hasScore ? nil : " of \(decimalText($0))" } ?? "")
            + (state == nil || value == nil ? "" : ", open")
    }

    /// The grade in a gradebook's column.
    /// - Parameter worth: the column's maximum; nil if it takes the points as they are.
    func cell(worth: Double?) -> String? {
        maximum.map { decimalText((values.result ?? 0) * ((worth ?? $0) / $0)) } ?? value
    }

    /// Everything that a submission's score depends on, by the name that explains a changed grade.
    /// - Parameter isEarlier: whether an earlier version of the kit stored the grade.
    static func inputs(of record: GradeRecord?, sheet: ScoreSheet?, isEarlier: Bool) -> [String: String] {
        var inputs = record?.basis?.inputs ?? [GradeRecord.Basis.kitInput: "an earlier version"]
        inputs["the roster, the course file or the adjustments"] = isEarlier ? "not stored" : ""
        guard let sheet else { return inputs }
        let tests = sheet.lines.map(\.test).sorted { $0.name < $1.name }
        let scales = (sheet.scales ?? [:]).sorted { $0.key < $1.key }.map(\.value)
        inputs["the points"] = (tests.map(\.points) + scales).map(String.init).joined(separator: " ")
        inputs["the safety cap"] = sheet.safetyCap.map(String.init)
        return inputs
    }
}

extension ListedGrade.Row {
    init(_ row: Adjustments.Row, isOfTeam: Bool) {
        self.init(
            kind: row.change.kind, value: "\(row.change)", reason: row.reason, line: row.line,
            isOfTeam: isOfTeam)
    }
}
