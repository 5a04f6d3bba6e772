import Foundation
import GradePolicy

/// The students of a class: a Canvas gradebook export, a Moodle grading worksheet, or any CSV with a header.
package struct Roster {
    /// A roster that cannot be used.
    package struct Problem: Error {
        package let sentence: String
    }

    enum System { case canvas, moodle, plain }

    struct Student {
        /// As many as the header has.
        let cells: [String]
        /// The name and an ID, for reports.
        let shown: String
        let keys: Set<Author.Key>
    }

    let path: String
    let system: System
    let header: [String]
    private(set) var students: [Student] = []
    /// Canvas's row of maximum points.
    private(set) var pointsPossible: [String]?

    /// Titles of columns, as `Roster.letters` gives them.
    private static let idTitles: Set<String> = [
        "id", "sid", "studentid", "studentnumber", "idnumber", "userid", "user", "username", "login", "loginid",
        "netid", "sisuserid", "sisloginid", "email", "emailaddress", "mail", "github", "githubusername", "identifier",
        "canvasid", "submission",
    ]
    private static let nameTitles: [String] = ["student", "name", "fullname", "studentname"]

    /// - Throws: `Problem` if the file cannot be read as a roster.
    package init(_ path: String) throws {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw Problem(sentence: "the roster \(path) cannot be read: check the path.")
        }
        let text: String
        do { text = try UserText.text(of: data) } catch { throw Problem(sentence: "\(path) \(error.reason)") }
        let rows = try Self.table(in: text, path: path)
        self.path = path
        header = Array(rows[0].cells.reversed().drop(while: \.isEmpty).reversed())
        let titles = header.map(Self.letters)
        system =
            titles.contains("section") && (titles.starts(with: ["student", "id"]) || titles.firstIndex(of: "id") == 2)
                && ["student", "lastname"].contains(titles[0])
            ? .canvas : titles.contains("identifier") && titles.contains("lastmodifiedgrade") ? .moodle : .plain
        for row in rows.dropFirst() { try add(row) }
        guard !students.isEmpty else { throw Problem(sentence: "\(path) has a header, but no students.") }
    }

    /// The header and the rows below it that are not blank. Titles and notes above the header are dropped.
    private static func table(in text: String, path: String) throws -> [CSV.Row] {
        let tables = [",", ";", "\t", "|"].map { (separator: Unicode.Scalar) in
            CSV.rows(of: text, separator: separator).map { row in
                var row = row
                row.cells = row.cells.map { $0.trimmingCharacters(in: .whitespacesAndNewlines) }
                return row
            }.filter { $0.cells.contains { !$0.isEmpty } }
        }
        func knownTitles(_ row: CSV.Row) -> Int {
            row.cells.map(letters).count { idTitles.contains($0) || (nameTitles + ["lastname"]).contains($0) }
        }
        var best: (count: Int, rows: ArraySlice<CSV.Row>) = (0, [])
        for table in tables {
            for index in table.indices.prefix(20) where knownTitles(table[index]) > best.count {
                best = (knownTitles(table[index]), table[index...])
            }
        }
        guard let header = best.rows.first else {
            throw Problem(
                sentence: "\(path) has no header with a column such as ID, Username, Email or Name: add one. Export "
                    + "a Moodle worksheet with the language set to English.")
        }
        if let open = best.rows.first(where: { !$0.isClosed }) {
            throw Problem(sentence: "\(path):\(open.line): a quotation mark is never closed: close it or remove it.")
        }
        // A spreadsheet's table may begin in a later column.
        let margin = best.rows.map { $0.cells.prefix(while: \.isEmpty).count }.min() ?? 0
        return ([header] + best.rows.dropFirst().filter { $0.cells != header.cells })
            .map { CSV.Row(line: $0.line, cells: Array($0.cells.dropFirst(margin))) }
    }

    private mutating func add(_ row: CSV.Row) throws {
        guard row.cells.dropFirst(header.count).allSatisfy(\.isEmpty) else {
            throw Problem(
                sentence: "\(path):\(row.line): the row has more cells than the header: put quotation marks around "
                    + "a cell that contains the separator.")
        }
        let cells = header.indices.map { $0 < row.cells.count ? row.cells[$0] : "" }
        if cells.map(Self.letters).contains("pointspossible") {
            guard system == .canvas else {
                throw Problem(
                    sentence: "\(path) comes from Canvas, but its columns do not begin with Student and ID, or lack "
                        + "Section. Canvas could not import it: export it again.")
            }
            pointsPossible = cells
            return
        }
        let columns = Array(zip(header.map(Self.letters), cells)).filter { !$0.1.isEmpty }
        func cell(_ titles: String...) -> String? { columns.first { titles.contains($0.0) }?.1 }
        let ids = columns.filter { Self.idTitles.contains($0.0) }
        if let id = ids.first(where: { $0.1.wholeMatch(of: /[0-9][.,][0-9]+[Ee]\+[0-9]+/) != nil }) {
            throw Problem(
                sentence: "\(path):\(row.line): a spreadsheet has rounded the ID \(id.1): export the roster again.")
        }
        let name =
            columns.first { Self.nameTitles.contains($0.0) }?.1
            ?? [cell("firstname", "givenname"), cell("lastname", "surname")].compactMap(\.self).joined(separator: " ")
        // Such as Canvas's row of posting policies.
        if ids.isEmpty, name.isEmpty { return }
        var keys = Set(Self.spellings(of: name).map(Author.Key.name))
        for (title, value) in ids {
            if title == "identifier", let match = value.wholeMatch(of: /Participant\s*([0-9]+)/) {
                keys.insert(.moodle(String(match.1)))
            }
            if title == "canvasid" || title == "id" { keys.insert(.canvas(value)) }
            // Canvas's own number could equal the student number of another student.
            if system == .canvas, title == "id" { continue }
            keys.formUnion([.id(value), .id(String(value.prefix { $0 != "@" }))])
        }
        let shown = name.isEmpty ? ids[0].1 : name + (ids.first.map { " (\($0.1))" } ?? "")
        students.append(Student(cells: cells, shown: shown.capped, keys: Set(keys.map(\.normalized))))
    }

    /// The index of a column, by its title as `letters` gives it.
    func index(of title: String) -> Int? { header.firstIndex { Self.letters($0) == title } }

    /// The letters and digits of a text, in lower case and without accents.
    static func letters(_ text: String) -> String {
        String(
            String.UnicodeScalarView(
                text.lowercased().decomposedStringWithCompatibilityMapping.unicodeScalars.filter {
                    $0.properties.generalCategory != .nonspacingMark
                        && ($0.properties.isAlphabetic || $0.properties.numericType != nil)
                }))
    }

    /// A name with the family name first or last.
    private static func spellings(of name: String) -> [String] {
        let words = name.split { $0.isWhitespace || $0 == "," }
        return words.indices.map { (words[$0...] + words[..<$0]).joined() }
    }
}

extension Author.Key {
    /// Without the differences that spreadsheets and course systems introduce.
    var normalized: Author.Key {
        func plain(_ id: String) -> String {
            let id = id.precomposedStringWithCompatibilityMapping
            return id.wholeMatch(of: /'?0*([0-9]+?)(?:[.,]0{1,2})?/).map { String($0.1) } ?? id.lowercased()
        }
        return switch self {
        case .canvas(let id): .canvas(plain(id))
        case .moodle(let id): .moodle(plain(id))
        case .id(let id): .id(plain(id))
        case .name(let name): .name(Roster.letters(name))
        }
    }
}
