import CourseFile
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

    /// What is stored about a column, to find it again in a later roster.
    struct Record: Codable, Equatable {
        /// The value of `--roster-column`, or the assignment's name.
        let wanted: String
        /// Whether `wanted` comes from that option.
        let isChosen: Bool
        var title: String = ""
        var name: String = ""
        /// The course system's number for it, which outlasts its title.
        var number: String?
        var worth: Double?
        /// Whether the roster had it.
        var exists: Bool = false
        /// Whether the roster said that it is worth 0 points. Nil in older records.
        var isWorthless: Bool?

        func hasSameRequest(as other: Record) -> Bool { wanted == other.wanted && isChosen == other.isChosen }
    }

    /// What course systems put into a cell that has no grade, normalised by `letters`.
    private static let placeholders: [String] = ["", "needsgrading", "needsmarking", "inprogress"]

    let record: Record
    /// Its index in the roster; nil if it is a new column.
    let index: Int?
    /// Whether Canvas's export should say what it is worth, but does not.
    let lacksWorth: Bool
    private let system: CourseSystem

    var title: String { record.title }
    /// What the export log calls it, even after it is renamed.
    var name: String { record.name }
    /// What the assignment is worth in the gradebook; nil if no roster has said.
    var worth: Double? { record.worth }
    /// Such as `the new column "Lab2A"`.
    var shown: String { "the \(index == nil ? "new " : "")column \(title.debugDescription)" }

    /// Finds an assignment's column by its number, or else by its title.
    /// - Throws: `Problem` if the column is not clear.
    init(in roster: Roster, for grades: AssignmentGrades) throws {
        try self.init(in: roster, facts: grades.facts, assignment: grades.name)
    }

    /// - Parameter allowsSubtitle: whether a title such as `Lab 2A: Election` fits.
    init(in roster: Roster, facts: Facts, assignment: String, allowsSubtitle: Bool = true) throws {
        let wanted: String = facts.column ?? (roster.system == .moodle ? "Grade" : assignment)
        let request: Record = Record(wanted: wanted, isChosen: facts.column != nil)
        let known: Record? = facts.lastColumn?.hasSameRequest(as: request) == true ? facts.lastColumn : nil
        let number: String? = known?.number
        let letters: String = Self.name(wanted)
        let tests: [(String) -> Bool] = [
            { number != nil && Self.number(in: $0, from: roster.system) == number },
            { known?.exists == true && $0 == known?.title }, { $0 == wanted },
            { Self.name($0) == letters },
        ]
        var matches: [Int] = []
        for test in tests where matches.isEmpty { matches = roster.header.indices.filter { test(roster.header[$0]) } }
        guard matches.count == 1 || matches.isEmpty && roster.system != .moodle else {
            throw Problem(
                "\(roster.path) has \(matches.count) columns called \(wanted.debugDescription): pass "
                    + "--roster-column with one of \(roster.header.map(\.debugDescription).joined(separator: ", ")).")
        }
        // Grades that have gone into a new column must not move to one that only resembles it.
        let looksFurther: Bool = allowsSubtitle && matches.isEmpty && known?.exists != false
        func columns(titled name: String) -> [Int] {
            let same: [Int] = roster.header.indices.filter { Self.name(roster.header[$0]) == Self.name(name) }
            guard same.isEmpty else { return same }
            return roster.header.indices.filter { index in
                let rest: Substring? = Self.rest(of: roster.header[index], after: name)
                return [":", " :", " - ", " \u{2013}", " \u{2014}"].contains { rest?.hasPrefix($0) == true }
            }
        }
        var similar: [Int] = looksFurther ? columns(titled: wanted) : []
        // If the course also has the kit's own lab of that number, the column may be that lab's.
        if looksFurther, similar.isEmpty, facts.column == nil, let name = Self.nameAtMIT(of: wanted),
            facts.selection?.parts.contains(where: { LabName.lab(of: $0) == LabName.lab(of: name) }) == false
        {
            similar = columns(titled: name)
        }
        let index: Int? = matches.first ?? (similar.count == 1 ? similar[0] : nil)
        try self.init(in: roster, at: index, request: request, last: facts.lastColumn)
    }

    private init(in roster: Roster, at index: Int?, request: Record, last: Record?) throws {
        self.index = index
        system = roster.system
        let wanted: String = request.wanted
        let needsSuffix = roster.system == .brightspace && !wanted.lowercased().contains(" points grade")
        let title: String = index.map { roster.header[$0] } ?? wanted + (needsSuffix ? " Points Grade" : "")
        let number: String? = Self.number(in: title, from: roster.system)
        let same: Record? = (number != nil && number == last?.number) || title == last?.title ? last : nil
        let worth: Double? = try index.flatMap { try Self.worth(of: $0, in: roster) }
        lacksWorth = index.map { Self.isDamaged($0, in: roster, worth: worth, before: same?.worth) } == true
        record = Record(
            wanted: wanted, isChosen: request.isChosen, title: title, name: same?.name ?? Self.name(wanted),
            number: number, worth: lacksWorth || worth == 0 ? same?.worth : worth, exists: index != nil,
            isWorthless: worth == 0)
        if let display = title.firstMatch(of: /\[Total Pts:[^\]]*[0-9] ([A-Za-z][^\]]*)\]/.ignoresCase())?.1,
            display.letters != "score"
        {
            throw Problem(
                "\(roster.path): the column \(title.debugDescription) shows \(display), but labs writes "
                    + "points. Set its primary display to Score in Blackboard, and export the roster again.")
        }
    }

    /// Whether grades that went into that column would now go elsewhere.
    func differs(from last: Record) -> Bool {
        if let number = last.number, record.number != nil { return number != record.number }
        return name != last.name || last.exists && (index == nil || Self.name(title) != Self.name(last.title))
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

    func cell(of student: Roster.Student) -> Cell {
        guard let raw = index.map({ student.cells[$0] }), !Self.placeholders.contains(raw.letters) else {
            return Cell()
        }
        let number: String? = Self.number(raw, from: system).map(decimalText)
        return Cell(text: number ?? raw, isNumber: number != nil)
    }

    /// The letters of a title, without what a system appends: Canvas " (ID)", Blackboard " [Total Pts: 10 Score] |ID"
    /// and Brightspace " Points Grade <Numeric MaxPoints:10>".
    static func name(_ title: String) -> String {
        title.precomposedStringWithCompatibilityMapping.replacing(additions, with: "").letters
    }

    /// What MIT calls a lab or part of its track, such as `Lab3A` for `MIT3A`; nil for any other name.
    static func nameAtMIT(of name: String) -> String? {
        LabName(name).flatMap { $0.track == .mit ? LabName.Track.standard.rawValue + $0.folder : nil }
    }

    /// Stored, because a literal is parsed again at each use.
    nonisolated(unsafe) private static let additions: Regex<Substring> =
        /\ \([0-9]+\)$|\ \[Total Pts.*|\ Points Grade(?: <.*)?$/.ignoresCase()

    /// What follows a name with which a title begins, such as `: Election`; nil unless it begins with that name.
    static func rest(of title: String, after name: String) -> Substring? {
        let letters: String = Self.name(name)
        let ends: [String.Index] = title.indices.filter { title[$0].isWhitespace || title[$0].isPunctuation }
        return ends.first { title[..<$0].letters == letters }.map { title[$0...] }
    }

    private static func number(in title: String, from system: CourseSystem) -> String? {
        switch system {
        case .canvas: title.firstMatch(of: /\(([0-9]+)\)$/).map { String($0.1) }
        case .blackboard: title.firstMatch(of: /\|([0-9]+)$/).map { String($0.1) }
        default: nil
        }
    }

    /// Whether Canvas's row of maximum points has lost a column's value, or has shifted another one into its place.
    private static func isDamaged(_ column: Int, in roster: Roster, worth: Double?, before: Double?) -> Bool {
        guard roster.system == .canvas else { return false }
        guard let row = roster.pointsPossible, !row[column].isEmpty else { return true }
        guard let before, worth != before else { return false }
        return zip(roster.header, row).contains { $1.isEmpty && number(in: $0, from: .canvas) != nil }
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
        return worth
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
