import CourseFile
import Foundation
import GradePolicy
import KitSupport

/// The instructor's file of extensions, excuses and changes of points. `labs` never writes it.
struct Adjustments {
    enum Kind: String, Codable {
        case `extension`, submitted, score, points, excused
        case lateHours = "late hours"

        var replacesScore: Bool { self == .score || self == .excused }
        var concernsLateness: Bool { !replacesScore && self != .points }
        /// Whether a student can have at most one.
        var isUnique: Bool { self != .points && self != .excused }
    }

    enum Change: Equatable {
        /// The deadline moves by this many minutes.
        case extended(Int)
        case extendedTo(Timestamp)
        case submitted(Timestamp)
        /// Submitted by the deadline, at an unknown time.
        case punctual
        case excused
        /// Added to the result.
        case points(Double)
        /// Replaces the earned score and the late penalty.
        case score(Double)
        /// Added to the budget for the term.
        case lateHours(Int)

        var kind: Kind {
            switch self {
            case .extended, .extendedTo: .extension
            case .submitted, .punctual: .submitted
            case .excused: .excused
            case .points: .points
            case .score: .score
            case .lateHours: .lateHours
            }
        }

        var isExtension: Bool { kind == .extension }
        var isTime: Bool { kind == .submitted }
        var replacesScore: Bool { kind.replacesScore }
        var time: Timestamp? { if case .submitted(let time) = self { time } else { nil } }
        var hours: Int? { if case .lateHours(let hours) = self { hours } else { nil } }
    }

    struct Row {
        let line: Int
        let student: String
        /// Nil if the row applies to all assignments.
        let assignment: String?
        let change: Change
        let reason: String
        /// Whether another row has settled the order of its day and month.
        var hasAmbiguousDate: Bool = false

        var isTeammatesTime: Bool { line == 0 && change.isTime }
        /// Whether it calls all work punctual whose time is unknown.
        var isForClass: Bool { change == .punctual && student.letters == "all" }

        func isPersonal(in roster: Roster) -> Bool { roster.team(student).members.isEmpty }
    }

    /// The rows that concern one assignment.
    struct Selection {
        /// By the student's index in the roster.
        var rows: [Int: [Row]] = [:]
        /// The same, with the rows that others override.
        var allRows: [Int: [Row]] = [:]

        /// An error message, by line, for each row that applies to all assignments and names an unknown student.
        var unmatchedRows: [Int: String] = [:]
        /// The rows whose students are only on other rosters.
        var absentRows: [Row] = []
        /// The last row for which `isForClass` holds.
        var classRow: Row?
        /// A line for each absent row.
        var report: [Notice] = []
    }

    static let fileName: String = "adjustments.csv"
    private static let titles: [[String]] = [
        ["student"], ["assignment", "lab"], ["kind", "type", "adjustment"], ["value"], ["reason"],
    ]

    let path: String
    private let dates: DateOrder
    private(set) var rows: [Row] = []
    /// The assignments whose matches by name a row accepts; nil stands for all.
    private var acceptedNames: [String?] = []

    /// - Parameters:
    ///   - names: the labs and parts that rows may name.
    ///   - others: the labs and parts that are in the kit but not in the course.
    /// - Throws: `Problem` with every mistake in the file.
    init(_ path: String, data: Data?, names: [String], others: [String]) throws {
        self.path = path
        let advice = "with the columns student, assignment, kind, value and reason: add one."
        let table = try CSVTable(
            path, data: data, kind: "the adjustments file", withoutHeader: advice,
            isKnown: Self.titles.joined().contains)
        let columns = try Self.titles.compactMap(table.column)
        guard columns.count == Self.titles.count else { throw Problem("\(path) has no header \(advice)") }
        dates = DateOrder(of: table, columns: [columns[3]])
        var mistakes: [String] = []
        for row in table.rows {
            let cells = columns.map { CSV.unguarded(row.cells[$0]) }
            do {
                let assignment = try Self.assignment(cells[1], among: names, others: others)
                if cells[2].letters == "matched" {
                    guard cells[0].letters == "all", cells[3].letters == "byname" else {
                        let example: String = Self.rowAcceptingNames(in: assignment ?? "all")
                        throw Problem("write \(example), or correct \(MatchingFile.name).")
                    }
                    acceptedNames.append(assignment)
                    continue
                }
                let change = try self.change(cells[2], cells[3])
                if change.kind == .lateHours, assignment != nil {
                    throw Problem("late hours are for the whole term. Write all as the assignment.")
                }
                if cells[0].letters == "all", change == .punctual, assignment == nil {
                    throw Problem("a class is punctual for one assignment at a time. Name the assignment.")
                }
                if cells[0].isEmpty { throw Problem("the student is missing. Write an ID or a name.") }
                if cells[4].isEmpty { throw Problem("the reason is missing. The student will see it.") }
                rows.append(
                    Row(
                        line: row.line, student: cells[0], assignment: assignment, change: change, reason: cells[4],
                        hasAmbiguousDate: DateOrder.isAmbiguous(cells[3])))
            } catch let problem as Problem {
                mistakes.append("\(path):\(row.line): \(problem.description)")
            }
        }
        try Problem.check(mistakes)
    }

    static func rowAcceptingNames(in assignment: String) -> String { "`all,\(assignment),matched,by name,REASON`" }

    func acceptsNames(in assignment: Assignment) -> Bool {
        acceptedNames.contains { $0.map(assignment.isCalled) ?? true }
    }

    private static func assignment(_ text: String, among names: [String], others: [String]) throws -> String? {
        let spellings = [text.letters, "lab" + text.letters]
        if spellings[0] == "all" { return nil }
        if let name = (names + ["Labs"]).first(where: { spellings.contains($0.letters) }) { return name }
        guard let other = others.first(where: { spellings.contains($0.letters) }) else {
            throw Problem("\(text.debugDescription) is not an assignment. Write a lab or part, or all.")
        }
        let advice = names.first { LabName($0)?.folder == LabName(other)?.folder } ?? "one of its labs, or all"
        throw Problem("\(other) is not in this course. Write \(advice).")
    }

    private func change(_ kind: String, _ value: String) throws -> Change {
        func mistake(_ advice: String) -> Problem {
            Problem("\(value.debugDescription) is not a value for \(kind). \(advice)")
        }
        let isNegative = value.hasPrefix("-") || value.hasPrefix("\u{2212}") || value.hasPrefix("\u{2013}")
        let number = decimal((isNegative ? value.dropFirst() : value.trimmingPrefix("+")).trimmed)
        switch kind.letters {
        case "extension":
            if let minutes = LatePolicy.minutes(value) { return .extended(minutes) }
            guard let time = dates.timestamp(value) else {
                throw mistake("\(dates.advice(for: value)) Or write 2 days.")
            }
            return .extendedTo(time)
        case "submitted":
            if value.letters == "ontime" { return .punctual }
            guard let time = dates.timestamp(value) else {
                throw mistake("\(dates.advice(for: value)) Or write on time.")
            }
            return .submitted(time)
        case "excused", "excuse":
            guard ["", "yes", "ex", "true"].contains(value.letters) else { throw mistake("Leave it empty.") }
            return .excused
        case "points":
            guard let number else { throw mistake("Write the points to add, such as 2 or -1.5.") }
            return .points(isNegative ? -number : number)
        case "score":
            guard let number, !isNegative else { throw mistake("Write the points that the student gets, such as 24.") }
            return .score(number)
        case "latehours":
            guard let minutes = LatePolicy.minutes(value) ?? LatePolicy.minutes(value + "h"), minutes % 60 == 0 else {
                throw mistake("Write the whole hours to add, such as 24 or 2 days.")
            }
            return .lateHours(minutes / 60)
        default:
            throw Problem(
                "\(kind.debugDescription) is not a kind of adjustment. Write extension, submitted, excused, "
                    + "points, score, late hours or matched.")
        }
    }

    /// Says how dates were read, and which assignments have rows in this file but are not graded with it.
    /// - Parameter graded: all assignments of the folder.
    func notices(for assignments: [Assignment], among graded: [Assignment]) -> [Notice] {
        let titles = assignments.map(\.title).joined(separator: " and ") + (assignments.count == 1 ? " is" : " are")
        let unused = rows.filter { row in
            row.assignment.map { name in !assignments.contains { $0.isCalled(name) } } ?? false
        }
        let groups: [String: [Row]] = Dictionary(grouping: unused) { $0.assignment ?? "" }
        // `UnusedInputs` has the rows that may be meant for one of the graded assignments.
        let lines: [Notice] = groups.sorted { $0.key < $1.key }.map { name, rows in
            let start: String = "\(path):\(rows.map { "\($0.line)" }.joined(separator: ",")): it is for \(name)"
            return graded.contains { $0.isCalled(name) }
                ? Notice(.unused, "\(start), but \(titles) graded with this file")
                : Notice(.note, "\(start), which is not graded yet")
        }
        return [dates.note].compactMap(\.self) + lines
    }

    /// - Throws: `Problem` listing the rows that contradict each other, or whose student is unknown or ambiguous.
    func rows(of assignment: Assignment, in roster: Roster, known: KnownStudents) throws -> Selection {
        var selection: Selection = Selection()
        var found: [Int: [(row: Row, rank: Int)]] = [:]
        var mistakes: [String] = []
        for row in rows where row.assignment.map(assignment.isCalled) ?? true {
            let place = "\(path):\(row.line): "
            guard !row.isForClass else {
                selection.classRow = row
                continue
            }
            do {
                let rank: Int = Self.rank(of: row, in: roster)
                for student in try roster.students(called: known.label(for: row.student, in: roster)) {
                    let kind: Kind = row.change.kind
                    if kind.isUnique,
                        let other = found[student]?.first(where: { $0.row.change.kind == kind && $0.rank == rank })
                    {
                        let name: String =
                            [.extension: "an extension", .submitted: "a submission time", .score: "a score"][kind]
                            ?? kind.rawValue
                        mistakes.append(
                            place + "line \(other.row.line) already gives \(roster.shown([student])) \(name). Keep one."
                        )
                    }
                    found[student, default: []].append((row, rank))
                }
            } catch {
                if let notice = known.notice(ofAbsent: row.student, at: place, from: roster, of: assignment, row: row) {
                    selection.absentRows.append(row)
                    selection.report.append(notice)
                } else if row.assignment == nil, roster.candidates(for: row.student).isEmpty {
                    selection.unmatchedRows[row.line] = place + error.description
                } else {
                    mistakes.append(place + error.description)
                }
            }
        }
        try Problem.check(mistakes)
        selection.allRows = found.mapValues { $0.map(\.row) }
        selection.rows = found.mapValues { own in
            own.filter { row, rank in !own.contains { $0.row.change.kind == row.change.kind && $0.rank > rank } }.map(
                \.row)
        }
        return selection
    }

    /// Of a student's extensions or times, the highest rank wins: one assignment over all, then a person over a team.
    private static func rank(of row: Row, in roster: Roster) -> Int {
        guard row.change.isExtension || row.change.isTime else { return 0 }
        return (row.assignment == nil ? 0 : 2) + (row.isPersonal(in: roster) ? 1 : 0)
    }
}
