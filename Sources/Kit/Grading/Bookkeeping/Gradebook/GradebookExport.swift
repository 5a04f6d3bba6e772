import CourseFile
import Foundation
import GradePolicy
import Grading

/// Writes grades in the import format of the course system that the roster came from.
struct GradebookExport {
    struct Filled {
        let column: GradeColumn
        let maximum: Int
        /// By the student's index in the roster.
        var cells: [Int: String] = [:]
        /// The students whose cells `--overwrite` would fill.
        var protected: Set<Int> = []
        /// The students whose cells stay as they are, because of a doubt.
        var open: Set<Int>
        /// Whether the roster may be an old export, so that any of its cells could undo an edit.
        var isHeld: Bool = false
        /// What the course system holds in the cells that get no grade.
        var kept: [Int: String] = [:]
        /// The changed grades that the file cannot enter; nil for one that is withdrawn.
        var gaps: [Int: String?] = [:]
    }

    private let roster: Roster
    /// Whether no earlier command has passed the roster, so that it shows the cells as they are now.
    private let isFresh: Bool
    /// The codes that this command confirms.
    private let confirmed: Confirmations
    private(set) var columns: [Filled] = []
    /// Whether there is a new excuse that the course system cannot import.
    private(set) var lacksExcuse: Bool = false

    /// Whether a course system would get nothing from this export.
    var isEmpty: Bool { !lacksExcuse && rows.isEmpty }

    /// Whether the file leaves out students whose grades the course system should already have.
    var isPartial: Bool { !Set(columns.flatMap(\.cells.keys)).isSubset(of: rows) }

    /// The students in the file. Without a fresh roster, a row that has not changed could only undo an unseen edit.
    private var rows: [Int] { rows(withUnchanged: isFresh) }

    private func rows(withUnchanged: Bool) -> [Int] {
        roster.students.indices.filter { index in
            roster.system == .plain
                || columns.contains { $0.cells[index] != nil && (withUnchanged || $0.cells[index] != $0.kept[index]) }
        }
    }

    init(_ roster: Roster, isFresh: Bool, confirmed: Confirmations) {
        self.roster = roster
        self.isFresh = isFresh
        self.confirmed = confirmed
    }

    /// Adds an assignment's grades. A cell that somebody else has filled keeps its value.
    /// - Parameters:
    ///   - outcomes: by the index on the roster.
    ///   - ungraded: the students who have no grade, and wait for none.
    ///   - open: the students whose cells stay as they are until their grades are settled.
    ///   - maximum: what the assignment is worth here.
    ///   - overwrites: whether numbers that somebody else entered are replaced.
    /// - Returns: warnings for the instructor.
    mutating func fill(
        _ column: GradeColumn, with outcomes: [Int: Outcome], ungraded: Set<Int>, open: Set<Int>, maximum: Int,
        log: inout ExportLog, overwrites: Bool
    ) -> [Notice] {
        var filled = Filled(column: column, maximum: maximum, open: open)
        let scale = maximum > 0 ? column.worth.map { $0 / Double(maximum) } ?? 1 : 1
        let grades: [Int: String] = outcomes.mapValues { $0.result.map { decimalText($0 * scale) } ?? "EX" }
        var report: [Notice] = holdEditedCells(in: &filled, from: grades, scale: scale, log: &log)
        for (index, student) in roster.students.enumerated() {
            let entry: ExportLog.Entry = log[student.shown, in: column.name] ?? ExportLog.Entry()
            let cell: GradeColumn.Cell = entry.cell
            let hasChanged: Bool = entry.change != nil
            filled.kept[index] = entry.lostEdit ?? cell.text
            if filled.open.contains(index) { continue }
            guard let outcome = outcomes[index], let new = grades[index] else {
                guard let old = cell.text else { continue }
                // A course system ignores an empty cell, but the instructor's own table is replaced as a whole.
                if cell.isOwn, roster.system == .plain, ungraded.contains(index) || column.index == nil {
                    filled.kept[index] = nil
                    report.add(.replaced, "\(student.shown): \(old) will become no grade")
                    continue
                }
                if ungraded.contains(index), cell.isOwn || hasChanged { filled.gaps[index] = .some(nil) }
                if cell.isOwn {
                    let remedy: String =
                        ungraded.contains(index)
                        ? "to keep it, set a score in \(Adjustments.fileName)"
                        : "grade the whole class with this roster"
                    report.add(
                        .stale, "\(student.shown) has \(old) from an earlier import, but no grade now; \(remedy)")
                }
                continue
            }
            guard !outcome.isExcused || [.canvas, .plain].contains(roster.system) else {
                if hasChanged { lacksExcuse = true }
                // An empty cell shows no wrong grade, so the rest of the class need not wait for it.
                if hasChanged, cell.text != nil { filled.gaps[index] = "excused" }
                let remedy: String = "\(roster.system.name) cannot import that, so enter it there"
                report.add(.excused, "\(student.shown); \(remedy)")
                continue
            }
            if let old = cell.text, old != new {
                let grade: String = Double(old).map { "a score of \(decimalText($0 / scale))" } ?? "that grade"
                guard cell.mayBeReplaced(overwriting: overwrites) else {
                    if cell.isNumber { filled.protected.insert(index) }
                    if hasChanged { filled.gaps[index] = new }
                    let remedy: String =
                        roster.system == .canvas && old.letters == "na"
                        ? "Canvas takes no grade until you assign that student the work, or post anonymous grades"
                        : "to accept it, give \(grade) in \(Adjustments.fileName); to enter \(new), "
                            + (cell.isNumber ? "pass --overwrite" : "clear the cell")
                    report.add(
                        .kept, "\(student.shown) has \(old) in the gradebook, which labs did not write; \(remedy)")
                    continue
                }
                if column.index != nil || cell.isManual {
                    report.add(.replaced, "\(student.shown): \(old) will become \(new)")
                }
            }
            filled.cells[index] = new
            log.add(new, of: student.shown, in: column.name)
        }
        if let worth = column.worth, scale != 1, !filled.cells.isEmpty {
            report.add(.scaled, "\(maximum) points here are \(decimalText(worth)) in the gradebook")
        }
        columns.append(filled)
        return report
    }

    /// Leaves alone the cells in which the file might undo an edit, although the last roster shows none.
    /// - Returns: the lines that ask about them.
    private func holdEditedCells(
        in filled: inout Filled, from grades: [Int: String], scale: Double, log: inout ExportLog
    )
        -> [Notice]
    {
        let column: String = filled.column.name
        var cases: [Doubt.Kind: [(index: Int, text: String)]] = [:]
        for (index, student) in roster.students.enumerated() where !filled.open.contains(index) {
            guard let entry = log[student.shown, in: column] else { continue }
            if let edit = entry.lostEdit {
                cases[.oldRoster, default: []].append((index, "the \(edit) that somebody entered for \(student.shown)"))
            } else if entry.isBehind == true, entry.cell.isOwn, let text = entry.cell.text, let old = Double(text),
                let new = grades[index], Double(new) ?? .infinity < old
            {
                let change: String = "\(text) in the gradebook (a score of \(decimalText(old / scale))), not \(new)"
                cases[.lowered, default: []].append((index, "\(student.shown) has \(change)"))
            }
        }
        return cases.sorted { $0.key.rawValue < $1.key.rawValue }.flatMap { kind, own -> [Notice] in
            let items: [String] = own.map(\.text)
            let list: String = items.prefix(10).joined(separator: "; ") + (own.count > 10 ? "; and more" : "")
            let text: String =
                kind == .oldRoster
                ? "the last roster may be an old export. It lacks \(list). Pass a new export."
                : "\(list). If somebody has raised a cell on purpose, give that score in \(Adjustments.fileName)."
            let hold: Doubt.Hold = kind == .oldRoster ? .export : .grades(of: own.map(\.index), in: roster)
            let doubts: [Notice] =
                confirmed.unsettled([Notice(kind, text, holding: hold, confirmable: "\(column) \(items)")])
            guard doubts.isEmpty else {
                filled.open.formUnion(own.map(\.index))
                filled.isHeld = filled.isHeld || hold == .export
                return doubts
            }
            for name in own.map({ roster.students[$0.index].shown }) {
                log[name, in: column]?.lostEdit = nil
                log[name, in: column]?.isBehind = nil
            }
            return []
        }
    }

    /// Records what the course system holds once it has imported the file.
    func recordImport(in log: inout ExportLog) {
        for filled in columns {
            for (index, student) in roster.students.enumerated() where !filled.open.contains(index) {
                log[student.shown, in: filled.column.name]?.change = nil
                let text: String? = filled.cells[index]
                guard text != nil || filled.kept[index] == nil else { continue }
                log[student.shown, in: filled.column.name] = ExportLog.Entry(
                    cell: .init(text: text, isOwn: text != nil))
            }
        }
    }

    /// How many students have a grade in each column.
    var summary: String {
        columns.enumerated().map { index, own in
            (index == 0 ? "\(roster.share(of: own.cells.keys)) have a grade" : "\(roster.count(of: own.cells.keys))")
                + " in \(own.column.shown)"
        }.joined(separator: ", ")
    }

    var openCount: Int { columns.map(\.open.count).reduce(0, +) }

    /// The file to import. A course system gets only the students with a grade, and only the columns that identify
    /// them, so that importing it changes nothing else. The instructor's own table stays whole.
    var csv: String { csv(of: rows) }

    /// The same with every grade, for an instructor who has skipped an import.
    var wholeCSV: String { csv(of: rows(withUnchanged: true)) }

    private func csv(of students: [Int]) -> String {
        let targets = columns.compactMap(\.column.index)
        let kept = roster.header.indices.filter { targets.contains($0) || identifies($0) }
        let added = columns.filter { $0.column.index == nil }
        // Brightspace's End-of-Line Indicator stays last.
        let last = roster.system == .brightspace ? roster.index(of: "endoflineindicator") : nil
        func row(_ cells: [String], _ value: (Filled) -> String?) -> [String] {
            let own = kept.filter { $0 != last }.map { index in
                columns.first { $0.column.index == index }.flatMap(value) ?? cells[index]
            }
            return own + added.map { value($0) ?? "" } + (last.map { [cells[$0]] } ?? [])
        }
        var rows = [row(roster.header, \.column.title)]
        if roster.system == .canvas {
            let start = ["Points Possible"] + roster.header.dropFirst().map { _ in "" }
            rows.append(
                row(start) {
                    $0.column.record.isWorthless == true ? "0" : decimalText($0.column.worth ?? Double($0.maximum))
                })
        }
        for index in students {
            let student: Roster.Student = roster.students[index]
            rows.append(row(student.cells) { $0.cells[index] ?? $0.column.text(keeping: $0.kept[index], of: student) })
        }
        // Excel needs a byte order mark to recognise UTF-8.
        return ([.plain, .blackboard].contains(roster.system) ? "\u{feff}" : "") + CSV.text(of: rows)
    }

    /// Whether a column identifies students, and so is exported although it receives no grades.
    private func identifies(_ index: Int) -> Bool {
        let title = roster.titles[index]
        return switch roster.system {
        case .canvas: index <= roster.index(of: "section") ?? 0 && !["team", "notes"].contains(title)
        case .moodle: ["identifier", "fullname", "maximumgrade", "lastmodifiedgrade"].contains(title)
        case .blackboard:
            ["lastname", "firstname", "username", "studentid", "lastaccess", "availability"].contains(title)
        case .brightspace:
            ["orgdefinedid", "username", "lastname", "firstname", "email", "endoflineindicator"].contains(title)
        case .plain, .gradescope, .autolab, .prairielearn: true
        }
    }
}
