import Foundation
import GradePolicy
import Grading

/// The scores of a class.
package struct ClassTable {
    /// Records share a row if they have the same submission name and no part in common.
    private var rows: [[GradeRecord]] = []
    private let parts: [String]
    private let hasSeveralAssignments: Bool
    private let hasAdjustments: Bool

    package init(_ records: [GradeRecord]) {
        parts = Set(records.flatMap { $0.sheet.lines.map(\.test.part) }).sorted()
        hasSeveralAssignments = Set(records.map(\.assignment.key)).count > 1
        hasAdjustments = records.contains { $0.sheet.adjustedResult != nil }
        for record in records.sorted(by: { $0.sheet.name < $1.sheet.name }) {
            if let last = rows.last, last[0].sheet.name == record.sheet.name,
                Set(last.flatMap { $0.sheet.lines.map(\.test.part) }).isDisjoint(
                    with: record.sheet.lines.map(\.test.part))
            {
                rows[rows.count - 1].append(record)
            } else {
                rows.append([record])
            }
        }
    }

    /// A line for each submission. One whose tests did not run shows dashes instead of a misleading zero. A note on
    /// several submissions appears once, and `csv` says whose it is.
    package var text: String {
        let sheets = rows.joined().filter { !$0.isRemoved }.map(\.sheet)
        let width = max(10, sheets.map(\.name.count).max() ?? 0)
        func row(_ name: String, _ values: [String]) -> String {
            let columns = values.map { $0.rightAligned(in: 7, gap: 1) }
            return name.leftAligned(in: width) + columns.joined()
        }
        var lines = [row("", parts + ["all"] + (hasAdjustments ? ["result"] : []))]
        let shown: [[GradeRecord]] = rows.map { $0.filter { !$0.isRemoved } }.filter { !$0.isEmpty }
        let notes: [[String]] = shown.map { $0.flatMap { $0.sheet.intakeNotes ?? [] } }
        let counts: [String: Int] = Dictionary(notes.flatMap(Set.init).map { ($0, 1) }, uniquingKeysWith: +)
        for (records, ownNotes) in zip(shown, notes) {
            let own: [ScoreSheet] = records.map(\.sheet)
            let ran: [ScoreSheet] = own.filter { $0.status == .graded }
            let values: [String] = zip(values(own), values(ran)).map {
                ran.isEmpty || $1.isEmpty && $0 != $1 ? "-" : $1
            }
            let result: String = own.map { $0.adjustedResult ?? ($0.counts ? "\($0.points)" : "-") }.joined(
                separator: "+")
            let remarks: [String] = records.compactMap { record in
                remark(on: record.sheet).map { "  " + (own.count > 1 ? "\(record.assignment.title): " : "") + $0 }
            }
            lines.append(row(own[0].name, values + (hasAdjustments ? [result] : [])) + remarks.joined())
            var seen: Set<String> = []
            lines += ownNotes.filter { counts[$0] == 1 && seen.insert($0).inserted }.map { "    note: \($0)" }
        }
        for (note, count) in counts.sorted(by: { $0.key < $1.key }) where count > 1 {
            lines.append("note on \(count == shown.count ? "each submission" : "\(count) submissions"): \(note)")
        }
        if !sheets.isEmpty { lines.append("profile " + Self.profiles(of: sheets)) }
        return lines.map { $0.split(separator: "\n").joined(separator: " ") + "\n" }.joined()
    }

    private func remark(on sheet: ScoreSheet) -> String? {
        if let reason = sheet.exclusion { return reason }
        guard sheet.hasScore else { return sheet.status.rawValue }
        if let reason = sheet.obstacle?.sentences.first { return reason }
        let remarks: [String?] = [
            sheet.worstSeverity?.rawValue, sheet.totals.caps.isEmpty ? nil : "capped", sheet.isOpen ? "open" : nil,
        ]
        return remarks == [nil, nil, nil] ? nil : remarks.compactMap(\.self).joined(separator: ", ")
    }

    private static func profiles(of sheets: [ScoreSheet]) -> String {
        Set(sheets.map(\.profileLabel)).sorted().joined(separator: " and ")
    }

    /// `scores.csv`. New columns go at the end, because scripts read the others by position.
    package var csv: String {
        let header =
            ["points", "maximum", "complete", "remark", "profile", "severity", "status", "notes"]
            + (hasSeveralAssignments || hasAdjustments ? ["assignment", "adjustments", "result"] : [])
        let lines = rows.map { records in
            let sheets = records.map(\.sheet)
            let remarks: [String] = sheets.flatMap { sheet in
                (sheet.obstacle?.sentences.first ?? sheet.whyNoScore).map { [$0] } ?? sheet.totals.caps
            }
            var points: [String] = values(sheets.filter(\.hasScore))
            if !sheets.allSatisfy(\.hasScore) { points[parts.count] = "" }
            let removals = records.filter(\.isRemoved).map {
                "\($0.assignment.title) is no longer in the class folder."
            }
            let exclusions: [String] = records.compactMap { record in
                record.sheet.exclusion.map { "\(record.assignment.title) does not count, because \($0)." }
            }
            let cells: [String] = [
                "\(sheets.map(\.maximum).reduce(0, +))", sheets.allSatisfy(\.isComplete) ? "yes" : "no",
                remarks.joined(separator: " "), Self.profiles(of: sheets),
                sheets.compactMap(\.worstSeverity).min()?.rawValue ?? "",
                sheets.map(\.status).first { $0 != .graded }?.rawValue
                    ?? (sheets.contains(where: \.isOpen) ? "open" : "graded"),
                (sheets.flatMap { $0.intakeNotes ?? [] } + removals + exclusions).joined(separator: " "),
                records.map(\.assignment.title).joined(separator: " and "),
                sheets.flatMap { $0.adjustmentLines(withAllReasons: true) }.joined(separator: " "),
                sheets.map { $0.adjustedResult ?? ($0.counts ? "\($0.points)" : "no grade") }
                    .joined(separator: " and "),
            ]
            return [sheets[0].name] + points + cells.prefix(header.count - 1)
        }
        return CSV.text(of: [["submission"] + parts + header] + lines)
    }

    private func values(_ sheets: [ScoreSheet]) -> [String] {
        let totals = sheets.map(\.totals)
        let points = Dictionary(totals.flatMap(\.parts).map { ($0.name, $0.earned) }) { first, _ in first }
        return parts.map { points[$0].map(String.init) ?? "" } + ["\(totals.map(\.total.earned).reduce(0, +))"]
    }
}
