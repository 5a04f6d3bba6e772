import CourseFile
import Foundation
import GradePolicy
import KitSupport

/// A table that a course system exported or a person saved: with any usual separator, and perhaps a title above it.
struct CSVTable: Codable, Equatable {
    let path: String
    private(set) var header: [String]
    /// The header's cells, normalised by `letters`.
    private(set) var titles: [String]
    /// The rows that are not blank, each with as many cells as the header.
    private(set) var rows: [CSV.Row]

    /// - Parameters:
    ///   - data: the file's contents, if they have been read.
    ///   - kind: what errors call the file, such as `the roster`.
    ///   - advice: what to say if it has no header.
    ///   - isKnown: whether a title, normalised by `letters`, identifies the header row.
    /// - Throws: `Problem` if the file cannot be read as such a table.
    init(_ path: String, data: Data? = nil, kind: String, withoutHeader advice: String, isKnown: (String) -> Bool)
        throws
    {
        guard let data = data ?? FileManager.default.contents(atPath: path) else {
            throw Problem("\(kind) \(path) cannot be read: check the path.")
        }
        let text: String
        do { text = try UserText.text(of: data) } catch {
            let isEncoding: Bool = error.description == UserText.wrongEncoding.description
            throw Problem("\(path) \(error)" + (isEncoding ? " Spreadsheets call that format \"CSV UTF-8\"." : ""))
        }
        var best: (count: Int, rows: ArraySlice<CSV.Row>) = (0, [])
        for separator in CSV.separators {
            let table = CSV.rows(of: text, separator: separator).filter { $0.cells.contains { !$0.trimmed.isEmpty } }
            for index in table.indices.prefix(20) {
                let count = table[index].cells.count { isKnown($0.letters) }
                if count > best.count { best = (count, table[index...]) }
            }
        }
        guard !best.rows.isEmpty else { throw Problem("\(path) has no header \(advice)") }
        if let open = best.rows.first(where: { !$0.isClosed }) {
            throw Problem("\(path):\(open.line): a quotation mark is never closed: close or remove it.")
        }
        let all = best.rows.map { CSV.Row(line: $0.line, cells: $0.cells.map(\.trimmed)) }
        // Drop the empty columns to the left of the table.
        let margin = all.map { $0.cells.prefix(while: \.isEmpty).count }.min() ?? 0
        let header = Array(all[0].cells.dropFirst(margin).reversed().drop(while: \.isEmpty).reversed())
        self.path = path
        self.header = header
        titles = header.map(\.letters)
        rows = try all.filter { $0.cells != all[0].cells }.map { row in
            let cells = Array(row.cells.dropFirst(margin))
            guard cells.dropFirst(header.count).allSatisfy(\.isEmpty) else {
                throw Problem(
                    "\(path):\(row.line): the row has more cells than the header: put quotation marks around "
                        + "a cell that contains the separator.")
            }
            return CSV.Row(line: row.line, cells: header.indices.map { $0 < cells.count ? cells[$0] : "" })
        }
    }

    /// The same table, with the columns that have these titles moved to the front.
    func beginning(with names: [String]) -> CSVTable {
        let front: [Int] = names.compactMap(titles.firstIndex)
        let order: [Int] = front + titles.indices.filter { !front.contains($0) }
        return replacing(
            header: order.map { header[$0] },
            rows: rows.map { row in CSV.Row(line: row.line, cells: order.map { row.cells[$0] }) })
    }

    func replacing(header: [String], rows: [CSV.Row]) -> CSVTable {
        var table: CSVTable = self
        (table.header, table.titles, table.rows) = (header, header.map(\.letters), rows)
        return table
    }

    /// The same table with only these rows.
    func keeping(_ cells: Set<[String]>) -> CSVTable {
        var table: CSVTable = self
        table.rows.removeAll { !cells.contains($0.cells) }
        return table
    }

    /// The index of the column that has one of these titles.
    /// - Throws: `Problem` if there are several.
    func column(_ names: [String]) throws -> Int? {
        let found = titles.indices.filter { names.contains(titles[$0]) }
        guard found.count < 2 else {
            throw Problem("\(path) has \(found.count) columns for \"\(names[0])\": keep only one.")
        }
        return found.first
    }
}
