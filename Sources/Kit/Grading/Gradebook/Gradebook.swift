import Foundation

/// Writes grades in the form that the roster's own system imports.
package struct Gradebook {
    package let roster: Roster
    /// The title of the column that gets the grades.
    private let title: String
    /// Its index in the roster; nil if it is a new column.
    private let column: Int?
    /// What the assignment is worth in the gradebook; nil if the roster does not say.
    private let worth: Double?

    /// - Parameters:
    ///   - roster: the students.
    ///   - name: the title of the assignment's column, or how it begins; nil for the default.
    ///   - labs: what was graded, such as `Lab2A`, which is the default title.
    /// - Throws: `Roster.Problem` if the column is not clear.
    package init(_ roster: Roster, column name: String?, labs: String) throws {
        let wanted = name ?? (roster.system == .moodle ? "Grade" : labs)
        // Canvas appends " (ID)" to an assignment's name, and Blackboard " [Total Pts: 10 Score] |ID".
        let exact = roster.header.indices.filter { roster.header[$0] == wanted }
        let similar = roster.header.indices.filter { index in
            let title = roster.header[index].precomposedStringWithCompatibilityMapping
            return Roster.letters(title.replacing(/\ \([0-9]+\)$|\ \[Total Pts.*/, with: ""))
                == Roster.letters(wanted)
        }
        let matches = exact.isEmpty ? similar : exact
        guard matches.count == 1 || matches.isEmpty && roster.system != .moodle else {
            throw Roster.Problem(
                sentence: "\(roster.path) has \(matches.count) columns called \(wanted.debugDescription): pass "
                    + "--roster-column with one of \(roster.header.map(\.debugDescription).joined(separator: ", ")).")
        }
        (self.roster, column) = (roster, matches.first)
        title = matches.first.map { roster.header[$0] } ?? wanted
        worth = try Self.worth(of: column, in: roster)
    }

    /// The file to import, and a line for each thing that the instructor should check.
    ///
    /// Only a submission that was graded to the end gives a grade. Every other student keeps the grade that the
    /// gradebook has, so that a refusal never becomes a zero by itself.
    package func export(_ sheets: [ScoreSheet]) -> (csv: String, report: [String]) {
        let match = RosterMatch(roster, sheets.map { ($0.name, $0.author ?? UploadName($0.name).author) })
        let sheetsByName = Dictionary(sheets.map { ($0.name, $0) }) { first, _ in first }
        var (report, scales, grades) = (match.report, Set<String>(), [Int: String]())
        for (index, student) in roster.students.enumerated() {
            let own = (match.submissions[index] ?? []).compactMap { sheetsByName[$0] }
            guard let sheet = own.first else { continue }
            if let ungraded = own.first(where: { $0.status != .graded }) {
                report.append("no grade: \(student.shown): \(ungraded.status.rawValue)")
            } else if own.contains(where: { $0.points != sheet.points }) {
                report.append("no grade: \(student.shown): the duplicates have different scores, so remove all but one")
            } else if let maximum = worth, maximum != Double(sheet.maximum), sheet.maximum > 0 {
                grades[index] = Self.text(Double(sheet.points) * maximum / Double(sheet.maximum))
                scales.insert("scaled: \(sheet.maximum) points here are \(Self.text(maximum)) in the gradebook")
            } else {
                grades[index] = "\(sheet.points)"
            }
        }
        let summary =
            "\(grades.count) of \(roster.students.count) students have a grade in the "
            + "\(column == nil ? "new " : "")column \(title.debugDescription)"
        let rows = rows(grades, maximum: sheets.map(\.maximum).max() ?? 0)
        // Excel needs a byte order mark to recognise UTF-8.
        return ((roster.system == .plain ? "\u{feff}" : "") + CSV.text(of: rows), report + scales.sorted() + [summary])
    }

    private func rows(_ grades: [Int: String], maximum: Int) -> [[String]] {
        if roster.system == .canvas, let section = roster.index(of: "section") {
            // Canvas leaves students and assignments alone that are not in the file, but a blank cell clears a grade.
            let possible = worth ?? Double(maximum)
            return [
                roster.header[...section] + [title],
                ["Points Possible"] + Array(repeating: "", count: section) + [Self.text(possible)],
            ] + grades.sorted { $0.key < $1.key }.map { roster.students[$0.key].cells[...section] + [$0.value] }
        }
        func row(_ cells: [String], _ value: String?) -> [String] {
            guard let column else { return cells + [value ?? ""] }
            return cells.indices.map { $0 == column ? value ?? cells[$0] : cells[$0] }
        }
        return [row(roster.header, title)] + roster.students.enumerated().map { row($1.cells, grades[$0]) }
    }

    private static func worth(of column: Int?, in roster: Roster) throws -> Double? {
        guard let column else { return nil }
        let texts: [String?] =
            switch roster.system {
            case .canvas: [roster.pointsPossible?[column]]
            case .moodle:
                roster.index(of: "maximumgrade").map { index in roster.students.map { $0.cells[index] } } ?? []
            case .plain: [roster.header[column].firstMatch(of: /\[Total Pts: ([0-9.,]+)/).map { String($0.1) }]
            }
        guard let text = texts.compactMap(\.self).first(where: { !$0.isEmpty }) else { return nil }
        guard let worth = number(text.precomposedStringWithCompatibilityMapping) else {
            throw Roster.Problem(
                sentence: "\(roster.path): the maximum of \(roster.header[column].debugDescription) is "
                    + "\(text.debugDescription), which is not a number of points: export the roster again, or choose "
                    + "another column with --roster-column.")
        }
        return worth > 0 ? worth : nil
    }

    /// Reads `100`, `100.00`, `100,00` and `1,000.00`. Gradebooks write at most two decimals.
    private static func number(_ text: String) -> Double? {
        guard let match = text.wholeMatch(of: /([0-9][0-9.,' ]{0,11}?)(?:[.,]([0-9]{1,2}))?/) else { return nil }
        return Double("\(match.1.filter(\.isNumber)).\(match.2 ?? "0")")
    }

    private static func text(_ number: Double) -> String {
        String(format: "%.2f", number).replacing(/\.00$/, with: "")
    }
}
