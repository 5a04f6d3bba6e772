import Foundation
import GradePolicy

/// The column of a gradebook that gets an assignment's grades.
struct GradeColumn {
    /// What a student has in the column.
    struct Cell {
        /// Nil if there is no grade.
        var text: String?
        var isNumber: Bool = false
        /// Whether `labs` wrote it.
        var isOwn: Bool = false

        /// A word that somebody else entered, such as EX, is never replaced.
        func mayBeReplaced(overwriting: Bool) -> Bool { isOwn || overwriting && isNumber }
    }

    /// What course systems put into a cell that has no grade, normalised by `letters`.
    private static let placeholders: [String] = ["", "needsgrading", "needsmarking", "inprogress"]

    let title: String
    /// The title without the suffix that a course system adds when it imports the column.
    let name: String
    /// Its index in the roster; nil if it is a new column.
    let index: Int?
    /// What the assignment is worth in the gradebook; nil if the roster does not say.
    let worth: Double?

    /// - Parameter name: the column's title, or how it begins; nil for the default.
    /// - Throws: `ClassProblem` if the column is not clear.
    init(in roster: Roster, named name: String?, assignment: Assignment) throws {
        let wanted = name ?? (roster.system == .moodle ? "Grade" : assignment.title)
        let exact = roster.header.indices.filter { roster.header[$0] == wanted }
        let similar = roster.header.indices.filter { Self.name(roster.header[$0]) == Self.name(wanted) }
        let matches = exact.isEmpty ? similar : exact
        guard matches.count == 1 || matches.isEmpty && roster.system != .moodle else {
            throw ClassProblem(
                sentence: "\(roster.path) has \(matches.count) columns called \(wanted.debugDescription): pass "
                    + "--roster-column with one of \(roster.header.map(\.debugDescription).joined(separator: ", ")).")
        }
        index = matches.first
        let needsSuffix = roster.system == .brightspace && !wanted.contains(" Points Grade")
        title = index.map { roster.header[$0] } ?? wanted + (needsSuffix ? " Points Grade" : "")
        self.name = Self.name(title)
        worth = try index.flatMap { try Self.worth(of: $0, in: roster) }
    }

    func cell(of student: Roster.Student, log: inout ExportLog) -> Cell {
        guard let raw = index.map({ student.cells[$0] }), !Self.placeholders.contains(raw.letters) else {
            return Cell()
        }
        let number = Self.number(raw).map(decimalText)
        let text = number ?? raw
        return Cell(text: text, isNumber: number != nil, isOwn: log.recognises(text, of: student.shown, in: name))
    }

    /// The letters of a title, without what a system appends: Canvas " (ID)", Blackboard " [Total Pts: 10 Score] |ID"
    /// and Brightspace " Points Grade <Numeric MaxPoints:10>".
    static func name(_ title: String) -> String {
        title.precomposedStringWithCompatibilityMapping
            .replacing(/\ \([0-9]+\)$|\ \[Total Pts.*|\ Points Grade(?: <.*)?$/, with: "").letters
    }

    private static func worth(of column: Int, in roster: Roster) throws -> Double? {
        let texts: [String?] =
            switch roster.system {
            case .canvas: [roster.pointsPossible?[column]]
            case .moodle:
                roster.index(of: "maximumgrade").map { index in roster.students.map { $0.cells[index] } } ?? []
            default:
                [roster.header[column].firstMatch(of: /(?:\[Total Pts|MaxPoints): ?([0-9.,]+)/).map { String($0.1) }]
            }
        guard let text = texts.compactMap(\.self).first(where: { !$0.isEmpty }) else { return nil }
        guard let worth = number(text) else {
            throw ClassProblem(
                sentence: "\(roster.path): the maximum of \(roster.header[column].debugDescription) is "
                    + "\(text.debugDescription), which is not a number of points: export the roster again, or choose "
                    + "another column with --roster-column.")
        }
        return worth > 0 ? worth : nil
    }

    /// Reads `100`, `100.00`, `100,00`, `1,000.00` and Blackboard's `22.00000`.
    static func number(_ text: String) -> Double? {
        let form = /([0-9][0-9.,' ]{0,11}?)(?:[.,]([0-9]{1,2}|[0-9]{4,9}))?/
        guard let match = text.precomposedStringWithCompatibilityMapping.wholeMatch(of: form) else { return nil }
        return Double("\(match.1.filter(\.isNumber)).\(match.2 ?? "0")")
    }
}

/// The grades that `labs` has written for import. Any other value in a gradebook was entered by somebody else.
struct ExportLog: Codable {
    /// By the column's name and the student, the oldest first.
    private var values: [String: [String: [String]]] = [:]

    /// Whether a cell holds a value that `labs` wrote. That value was then imported, so the earlier ones are forgotten:
    /// if one of them comes back, somebody has typed it.
    mutating func recognises(_ cell: String, of student: String, in column: String) -> Bool {
        let own = values[column]?[student] ?? []
        guard let index = own.lastIndex(of: cell) else { return false }
        values[column]?[student] = Array(own[index...])
        return true
    }

    mutating func add(_ value: String, of student: String, in column: String) {
        if values[column]?[student]?.last != value { values[column, default: [:]][student, default: []].append(value) }
    }

    mutating func merge(_ other: ExportLog) {
        values.merge(other.values) { $0.merging($1) { own, other in other.filter { !own.contains($0) } + own } }
    }
}
