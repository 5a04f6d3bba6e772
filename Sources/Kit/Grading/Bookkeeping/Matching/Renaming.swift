/// Follows students from the labels in stored files, such as `Jo Doe (jdoe)`, to those on a newer roster. A label
/// changes with the student's name, and with the order of the roster's columns.
final class Renaming {
    private let roster: Roster
    private let tables: [CSVTable]
    private lazy var earlier: [Roster] = tables.compactMap { try? Roster($0) }

    var hasRoster: Bool { roster.table != nil }

    init(to roster: Roster, from tables: [CSVTable]) {
        self.roster = roster
        // Only Moodle's numbers keep the grades of different worksheets apart, so no other ID may link them.
        self.tables = roster.system == .moodle ? [] : tables
    }

    /// The student's current label; the same one unless exactly one student on the roster has that student's IDs.
    func label(for old: String) -> String {
        // Without a roster, a label is the name of one of the student's attempts.
        var rows: [Int] = roster.find(old, as: hasRoster ? [.shown] : [.shown, .user])
        if rows.isEmpty, hasRoster {
            let known: [Roster.Student] = earlier.flatMap { own in
                own.find(old, as: [.shown]).map { own.students[$0] }
            }
            rows = known.first.map { roster.row(of: $0).map { [$0] } ?? [] } ?? roster.rows(onceShownAs: old)
        }
        return rows.count == 1 ? roster.students[rows[0]].shown : old
    }
}
