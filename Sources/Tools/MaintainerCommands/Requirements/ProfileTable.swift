import Foundation
import GradePolicy

/// The baseline for one version of the profiles. Each test has a row with its points in each profile, and the
/// digest, calls and bytes of its run with seed 1. Tests/Project/Graders/profiles.sh checks the runs against it.
struct ProfileTable {
    private static let columns: [String] =
        ["test"] + Profile.Name.allCases.map(\.rawValue) + ["digest", "calls", "bytes"]
    /// The placeholder for a test that is not in a profile, or for a run that is not recorded yet.
    private static let none: String = "-"

    let path: String
    /// By test, and then by column.
    private var cells: [String: [String: String]] = [:]

    /// A version that has no file has no rows.
    init(version: Int) {
        path = Kit.path("Tests/Project/Profiles/version-\(version).txt")
        let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
        for line in text.split(whereSeparator: \.isNewline).dropFirst() {
            let row = line.split(separator: " ").map(String.init)
            cells[row.first ?? ""] = Dictionary(uniqueKeysWithValues: zip(Self.columns, row))
        }
    }

    /// The points of a profile's tests; empty if it is not published.
    func points(in name: Profile.Name) -> [String: String] {
        cells.compactMapValues { $0[name.rawValue] }.filter { $0.value != Self.none }
    }

    mutating func add(_ points: [String: String], in name: Profile.Name) {
        for (test, worth) in points { cells[test, default: ["test": test]][name.rawValue] = worth }
    }

    func write() throws {
        let rows = cells.sorted { $0.key < $1.key }.map { _, row in Self.columns.map { row[$0] ?? Self.none } }
        let text = ([Self.columns] + rows).map { $0.joined(separator: " ") + "\n" }.joined()
        try text.write(toFile: path, atomically: true, encoding: .utf8)
    }
}
