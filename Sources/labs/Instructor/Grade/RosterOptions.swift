import Foundation
import Grading

/// `--roster FILE` and `--roster-column TITLE`.
struct RosterOptions {
    let roster: Roster
    private let column: String?

    /// - Returns: nil without `--roster`.
    init?(_ arguments: inout Arguments) throws {
        column = try arguments.option("--roster-column")
        guard let path = try arguments.option("--roster") else {
            if column == nil { return nil }
            throw CommandError("--roster-column needs --roster FILE.", status: 2)
        }
        roster = try Roster(path)
    }

    /// - Parameter parts: the labs or parts that are graded; empty for all. They give the column its default title.
    func gradebook(for parts: [String]) throws -> Gradebook {
        // Lab2A, Lab2B and Lab2C together are Lab2.
        let labs = Set(parts.map { CourseLab.number(in: $0) })
        let title = parts.count == 1 ? parts[0] : labs.count == 1 ? labs.joined() : "Labs"
        return try Gradebook(roster, column: column, labs: title)
    }
}

extension Gradebook {
    /// Writes `gradebook.csv` into a folder, and prints what the instructor should check.
    func write(_ sheets: [ScoreSheet], to folder: String) throws {
        let (csv, report) = export(sheets)
        try Data(csv.utf8).write(to: URL(fileURLWithPath: "\(folder)/gradebook.csv"), options: .atomic)
        print(report.joined(separator: "\n") + "; import \(folder)/gradebook.csv")
    }
}
