import Foundation

/// The scores of a class.
package struct ClassTable {
    private let sheets: [ScoreSheet]
    private let parts: [String]

    /// - Parameter sheets: one for each submission.
    package init(_ sheets: [ScoreSheet]) {
        self.sheets = sheets.sorted { $0.name < $1.name }
        parts = Set(sheets.flatMap { $0.totals.parts.map(\.name) }).sorted()
    }

    /// A line for each submission. One that did not run has dashes, because it has not earned a zero.
    package var text: String {
        let width = max(10, sheets.map(\.name.count).max() ?? 0)
        func row(_ name: String, _ values: [String]) -> String {
            let columns = values.map { String(repeating: " ", count: max(0, 7 - $0.count)) + $0 }
            return name + String(repeating: " ", count: width - name.count) + columns.joined()
        }
        var lines = [row("", parts + ["all"])]
        for sheet in sheets {
            let values = values(sheet).map { sheet.obstacle == nil ? $0 : "-" }
            let remark = sheet.obstacle?.sentences.first ?? (sheet.isComplete ? worst(of: sheet) : "incomplete")
            lines.append(row(sheet.name, values) + (remark.isEmpty ? "" : "  \(remark)"))
            lines += (sheet.intakeNotes ?? []).map { "    note: \($0)" }
        }
        if !sheets.isEmpty {
            lines.append("profile " + Set(sheets.map(\.profileLabel)).sorted().joined(separator: " and "))
        }
        return lines.map { $0.split(separator: "\n").joined(separator: " ") + "\n" }.joined()
    }

    private func worst(of sheet: ScoreSheet) -> String {
        sheet.worstSeverity.map { "\($0.rawValue)\(sheet.totals.caps.isEmpty ? "" : ", capped")" } ?? ""
    }

    /// `scores.csv`. New columns go at the end, because scripts read the others by position.
    package var csv: String {
        let header = ["points", "maximum", "complete", "remark", "profile", "severity", "status", "notes"]
        let rows = sheets.map { sheet in
            [sheet.name] + values(sheet)
                + [
                    "\(sheet.maximum)", sheet.isComplete ? "yes" : "no",
                    sheet.obstacle?.sentences.first ?? sheet.totals.caps.joined(separator: " "), sheet.profileLabel,
                    sheet.worstSeverity?.rawValue ?? "", sheet.status.rawValue,
                    (sheet.intakeNotes ?? []).joined(separator: " "),
                ]
        }
        return CSV.text(of: [["submission"] + parts + header] + rows)
    }

    private func values(_ sheet: ScoreSheet) -> [String] {
        let points = Dictionary(uniqueKeysWithValues: sheet.totals.parts.map { ($0.name, $0.earned) })
        return parts.map { points[$0].map(String.init) ?? "" } + ["\(sheet.points)"]
    }
}
