import Foundation
import GradePolicy
import KitSupport

/// The column of a gradebook that gets an assignment's grades.
struct GradeColumn {
    /// One student's entry in the column.
    struct Cell: Codable {
        /// Nil if there is no grade.
        var text: String?
        var isNumber: Bool = false
        /// Whether `labs` wrote it.
        var isOwn: Bool = false

        var isManual: Bool { text != nil && !isOwn }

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
    private let system: CourseSystem

    /// Such as `the new column "Lab2A"`.
    var shown: String { "the \(index == nil ? "new " : "")column \(title.debugDescription)" }

    /// - Parameter name: the column's title, or how it begins; nil for the default.
    /// - Throws: `Problem` if the column is not clear.
    init(in roster: Roster, named name: String?, assignment: String) throws {
        let wanted = name ?? (roster.system == .moodle ? "Grade" : assignment)
        let exact = roster.header.indices.filter { roster.header[$0] == wanted }
        let similar = roster.header.indices.filter { Self.name(roster.header[$0]) == Self.name(wanted) }
        let matches = exact.isEmpty ? similar : exact
        guard matches.count == 1 || matches.isEmpty && roster.system != .moodle else {
            throw Problem(
                "\(roster.path) has \(matches.count) columns called \(wanted.debugDescription): pass "
                    + "--roster-column with one of \(roster.header.map(\.debugDescription).joined(separator: ", ")).")
        }
        index = matches.first
        system = roster.system
        let needsSuffix = roster.system == .brightspace && !wanted.lowercased().contains(" points grade")
        title = index.map { roster.header[$0] } ?? wanted + (needsSuffix ? " Points Grade" : "")
        self.name = Self.name(title)
        worth = try index.flatMap { try Self.worth(of: $0, in: roster) }
        if let display = title.firstMatch(of: /\[Total Pts:[^\]]*[0-9] ([A-Za-z][^\]]*)\]/.ignoresCase())?.1,
            display.letters != "score"
        {
            throw Problem(
                "\(roster.path): the column \(title.debugDescription) shows \(display), but labs writes "
                    + "points. Set its primary display to Score in Blackboard, and export the roster again.")
        }
    }

    func cell(of student: Roster.Student, log: inout ExportLog) -> Cell {
        var cell: Cell = cell(of: student)
        if let text = cell.text { cell.isOwn = log.recognises(text, of: student.shown, in: name) }
        return cell
    }

    /// What to write into a cell so that it has this value; nil if the roster's own text does.
    func text(keeping value: String?, of student: Roster.Student) -> String? {
        cell(of: student).text == value ? nil : value ?? ""
    }

    private func cell(of student: Roster.Student) -> Cell {
        guard let raw = index.map({ student.cells[$0] }), !Self.placeholders.contains(raw.letters) else {
            return Cell()
        }
        let number: String? = Self.number(raw, from: system).map(decimalText)
        return Cell(text: number ?? raw, isNumber: number != nil)
    }

    /// The letters of a title, without what a system appends: Canvas " (ID)", Blackboard " [Total Pts: 10 Score] |ID"
    /// and Brightspace " Points Grade <Numeric MaxPoints:10>".
    static func name(_ title: String) -> String {
        title.precomposedStringWithCompatibilityMapping
            .replacing(/\ \([0-9]+\)$|\ \[Total Pts.*|\ Points Grade(?: <.*)?$/.ignoresCase(), with: "").letters
    }

    private static func worth(of column: Int, in roster: Roster) throws -> Double? {
        let texts: [String?] =
            switch roster.system {
            case .canvas: [roster.pointsPossible?[column]]
            case .moodle:
                roster.index(of: "maximumgrade").map { index in roster.students.map { $0.cells[index] } } ?? []
            default:
                [
                    roster.header[column].firstMatch(of: /(?:\[Total Pts|MaxPoints): ?([0-9.,]+)/.ignoresCase()).map {
                        String($0.1)
                    }
                ]
            }
        guard let text = texts.compactMap(\.self).first(where: { !$0.isEmpty }) else { return nil }
        guard let worth = number(text, from: roster.system) else {
            throw Problem(
                "\(roster.path): the maximum of \(roster.header[column].debugDescription) is "
                    + "\(text.debugDescription), which is ambiguous or not a number of points: export the roster "
                    + "again, or choose another column with --roster-column.")
        }
        return worth > 0 ? worth : nil
    }

    /// Reads `100`, `100.00`, `100,00`, `1,000.00` and Blackboard's `22.00000`.
    /// - Returns: nil for `100.000`, which may be a hundred thousand, unless it is from Moodle, which does not group
    ///   digits.
    private static func number(_ text: String, from system: CourseSystem) -> Double? {
        let form = /([0-9]{1,12}|[0-9]{1,3}(?:[.,' ][0-9]{3}){1,3})(?:[.,]([0-9]{1,9}))?/
        guard let match = text.precomposedStringWithCompatibilityMapping.wholeMatch(of: form),
            match.2?.count != 3 || system == .moodle
        else { return nil }
        return Double("\(match.1.filter(\.isNumber)).\(match.2 ?? "0")")
    }
}
