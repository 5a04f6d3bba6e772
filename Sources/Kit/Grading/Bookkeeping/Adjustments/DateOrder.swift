import CourseFile
import GradePolicy

/// Reads a date such as 10/7/2026 in the order of day and month that the other dates of its file show.
struct DateOrder {
    private struct SlashDate {
        let first, second: Int
        let year, text: Substring

        var isAmbiguous: Bool { first != second && max(first, second) <= 12 }

        // Compiling a pattern takes far longer than matching it.
        nonisolated(unsafe) private static let form: Regex<(Substring, Substring, Substring, Substring)> =
            /([0-9]+)\/([0-9]{1,2})\/([0-9]{4})/

        init?(in cell: String) {
            guard cell.contains("/"), let match = cell.firstMatch(of: Self.form), let first = Int(match.1),
                let second = Int(match.2)
            else { return nil }
            (self.first, self.second, year, text) = (first, second, match.3, match.0)
        }
    }

    /// The first date that shows each order, with its line.
    private var dayFirst, monthFirst: String?
    /// Says which order is used; nil if no date depends on it.
    private(set) var note: Notice?

    init(of table: CSVTable?, columns: [Int]) {
        var isNeeded: Bool = false
        for row in table?.rows ?? [] {
            for cell in columns.map({ row.cells[$0] }) {
                guard let date = SlashDate(in: cell) else { continue }
                isNeeded = isNeeded || date.isAmbiguous
                let example: String = "\(date.text) in line \(row.line)"
                if date.first > 12, dayFirst == nil, Timestamp(cell) != nil { dayFirst = example }
                if date.second > 12, monthFirst == nil, Timestamp(cell) != nil { monthFirst = example }
            }
        }
        guard let table, isNeeded, isSettled, let example = dayFirst ?? monthFirst else { return }
        note =
            Notice(
                .note,
                "the dates in \(table.path) are read with the \(dayFirst == nil ? "month" : "day") first, "
                    + "like \(example)")
    }

    private var isSettled: Bool { (dayFirst == nil) != (monthFirst == nil) }

    static func isAmbiguous(_ cell: String) -> Bool { SlashDate(in: cell)?.isAmbiguous == true }

    func timestamp(_ cell: String) -> Timestamp? { Timestamp(unambiguous(cell)) }

    /// Why a cell cannot be read, and what to write instead.
    func advice(for cell: String) -> String {
        let text: String = unambiguous(cell)
        var advice: String = Timestamp.advice(for: text)
        if let dayFirst, let monthFirst, Self.isAmbiguous(text) {
            advice = "The file has both \(dayFirst) and \(monthFirst). \(advice)"
        }
        let mayBeConverted: Bool = text.drop(while: \.isNumber).hasPrefix("/")
        return advice + (mayBeConverted ? " In a spreadsheet, format the column as text first." : "")
    }

    private func unambiguous(_ cell: String) -> String {
        guard isSettled, let date = SlashDate(in: cell), date.isAmbiguous else { return cell }
        let (month, day): (Int, Int) = dayFirst == nil ? (date.first, date.second) : (date.second, date.first)
        return cell.replacing(date.text, with: "\(date.year)-\(month)-\(day)")
    }
}
