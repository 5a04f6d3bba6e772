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
        /// The students whose cells somebody may have raised on purpose. Only a new roster settles that.
        var lowered: Set<Int> = []
        /// The students whose grades are open.
        let open: Set<Int>
        /// What the course system holds in the cells that get no grade.
        var kept: [Int: String] = [:]
        /// The changed grades that the file cannot enter; nil for one that is withdrawn.
        var gaps: [Int: String?] = [:]
    }

    private let roster: Roster
    private(set) var columns: [Filled] = []
    /// Whether there is a new excuse that the course system cannot import.
    private(set) var lacksExcuse: Bool = false

    /// Whether a course system would get nothing from this export.
    var isEmpty: Bool { roster.system != .plain && !lacksExcuse && columns.allSatisfy(\.cells.isEmpty) }

    init(_ roster: Roster) {
        self.roster = roster
    }

    /// Adds an assignment's grades. A cell that somebody else has filled keeps its value.
    /// - Parameters:
    ///   - outcomes: by the index on the roster.
    ///   - ungraded: the students who have no grade, and wait for none.
    ///   - disputed: the students who wait for the choice of a submission.
    ///   - open: the students whose cells stay as they are until their grades are settled.
    ///   - maximum: what the assignment is worth here.
    ///   - overwrites: whether numbers that somebody else entered are replaced.
    /// - Returns: warnings for the instructor.
    mutating func fill(
        _ column: GradeColumn, with outcomes: [Int: Outcome], ungraded: Set<Int>, disputed: Set<Int>, open: Set<Int>,
        maximum: Int, log: inout ExportLog,
        overwrites: Bool
    ) -> [Notice] {
        var filled = Filled(column: column, maximum: maximum, open: open)
        var report: [Notice] = []
        let scale = maximum > 0 ? column.worth.map { $0 / Double(maximum) } ?? 1 : 1
        for (index, student) in roster.students.enumerated() {
            let entry: ExportLog.Entry = log[student.shown, in: column.name] ?? ExportLog.Entry()
            let cell: GradeColumn.Cell = entry.cell
            let hasChanged: Bool = entry.change != nil
            filled.kept[index] = cell.text
            if open.contains(index) { continue }
            guard let outcome = outcomes[index] else {
                guard let old = cell.text else { continue }
                // A course system ignores an empty cell, but the instructor's own table is replaced as a whole.
                if cell.isOwn, roster.system == .plain, ungraded.contains(index) || column.index == nil {
                    filled.kept[index] = nil
                    report.add(.replaced, "\(student.shown): \(old) will become no grade")
                    continue
                }
                if disputed.contains(index) { continue }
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
                report.append(
                    hasChanged && cell.text == nil
                        ? Notice(.byHand, "\(student.shown) is excused; \(remedy)")
                        : Notice(.excused, "\(student.shown); \(remedy)"))
                continue
            }
            let new = outcome.result.map { decimalText($0 * scale) } ?? "EX"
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
                if cell.isManual || entry.isBehind == true, Double(new) ?? .infinity < Double(old) ?? 0 {
                    if cell.isOwn { filled.lowered.insert(index) }
                    report.add(
                        .lowered,
                        "\(student.shown) has \(old) in the gradebook, which will become \(new); to keep it, give "
                            + "\(grade) in \(Adjustments.fileName)")
                } else if column.index != nil || cell.isManual {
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

    /// Records what the course system holds once it has imported the file.
    func recordImport(in log: inout ExportLog) {
        for filled in columns {
            for (index, student) in roster.students.enumerated() where !filled.open.contains(index) {
                log[student.shown, in: filled.column.name]?.change = nil
                let text: String? = filled.cells[index]
                guard text != nil || filled.kept[index] == nil, !filled.lowered.contains(index) else { continue }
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
    var csv: String {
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
        for (index, student) in roster.students.enumerated()
        where roster.system == .plain || columns.contains(where: { $0.cells[index] != nil }) {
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
