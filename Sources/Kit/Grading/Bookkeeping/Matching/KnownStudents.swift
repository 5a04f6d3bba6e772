/// Everybody who is or was on the roster of one of a folder's assignments. It tells a student who has left, or has a
/// new name, from a typing mistake.
struct KnownStudents {
    /// A student has one entry for each name and set of IDs.
    private let everybody: Roster
    private let latest: Roster?

    /// - Parameter latest: the roster that was passed last.
    init(_ tables: [CSVTable] = [], latest: CSVTable? = nil) {
        var seen: Set<Set<String>> = []
        everybody = Roster(
            (tables + [latest].compactMap(\.self)).flatMap(\.students).filter { seen.insert($0.identity).inserted })
        self.latest = try? latest.map(Roster.init)
    }

    /// The roster, with the other names that its students have had.
    func addingNames(to roster: Roster) -> Roster {
        var result: Roster = roster
        for student in everybody.students
        where !student.name.isEmpty && roster.find(student.shown, as: [.shown]).isEmpty {
            guard let index = roster.row(withIDsOf: student), roster.students[index].name != student.name else {
                continue
            }
            let isUnique: Bool =
                roster.candidates(for: student.name).isEmpty
                && everybody.find(student.name, as: [.name]).allSatisfy {
                    roster.row(withIDsOf: everybody.students[$0]) == index
                }
            result.addName(student.name, to: index, isUnique: isUnique)
        }
        return result
    }

    /// What this roster calls the student whom another roster knows by this text; otherwise the text itself.
    func label(for text: String, in roster: Roster) -> String {
        guard roster.table != nil, roster.candidates(for: text).isEmpty else { return text }
        let rows: Set<Int?> = Set(
            everybody.find(text, as: Roster.Kind.ids).map { roster.row(withIDsOf: everybody.students[$0]) })
        guard rows.count == 1, case let row?? = rows.first else { return text }
        return roster.students[row].shown
    }

    /// The notice for a row of the instructor's that names a known student whom this roster lacks; nil for other rows.
    /// - Parameters:
    ///   - place: the row's file and line.
    ///   - row: the row, if it is an adjustment.
    func notice(
        ofAbsent text: String, at place: String, from roster: Roster, of assignment: Assignment,
        row: Adjustments.Row? = nil
    ) -> Notice? {
        guard roster.table != nil, roster.candidates(for: text).isEmpty else { return nil }
        let students: [Roster.Student] = everybody.candidates(for: text).map { everybody.students[$0] }
        guard !students.isEmpty, students.allSatisfy(roster.lacks) else { return nil }
        if let latest, !students.allSatisfy(latest.lacks) {
            // A late joiner's row for all assignments is not meant for the earlier ones.
            let kind: Notice.Kind = row != nil && row?.assignment == nil ? .note : .unused
            return Notice(
                kind,
                "\(place)\(text.debugDescription) is not on the roster of \(assignment.title). To apply "
                    + "the row, run labs merge with --assignment \(assignment.key) and a newer --roster.")
        }
        let effect: String = row?.change.isTime == true ? "counts only for any teammates" : "is unused"
        return Notice(.dropped, "\(place)\(text.debugDescription) is no longer on the roster, so the row \(effect)")
    }
}

extension CSVTable {
    /// The students of a stored roster.
    var students: [Roster.Student] { (try? Roster(self))?.students ?? [] }
}

extension Roster {
    fileprivate func row(withIDsOf other: Student) -> Int? {
        row(of: other).flatMap { students[$0].hasSameIDs(as: other) ? $0 : nil }
    }

    /// Whether it has a student, an ID or a time that an earlier roster lacks.
    func hasNews(since old: Roster) -> Bool {
        func texts(_ student: Student) -> Set<String> { Set(student.values.filter { $0.kind != .team }.map(\.text)) }
        return students.contains { student in
            guard let earlier = old.row(of: student).map({ old.students[$0] }) else { return true }
            return texts(student) != texts(earlier)
                || timeColumn.map { student.cells[$0] } != old.timeColumn.map { earlier.cells[$0] }
        }
    }

    /// Whether nobody here can be this student from another roster.
    func lacks(_ other: Student) -> Bool {
        let isComparable: Bool =
            other.lastingIDs.contains { kinds.contains($0.kind) } || kinds.contains(.name) && !other.name.isEmpty
        return isComparable
            && other.lastingIDs.allSatisfy { find($0.text, as: kinds(like: $0.kind, of: other)).isEmpty }
            && find(other.name, as: [.name]).allSatisfy { row in
                // If only one ID differs, it may have been corrected.
                let kinds: [Kind] = students[row].kindsOfID(sharedWith: other)
                return kinds.count > 1 || kinds == [.canvas]
            }
    }
}

extension Roster.Student {
    var lastingIDs: [(kind: Roster.Kind, text: String)] { values.filter { Roster.Kind.lasting.contains($0.kind) } }
    /// The name and the IDs, whatever the order of their columns.
    var identity: Set<String> { Set([name] + lastingIDs.map(\.text)) }

    fileprivate func kindsOfID(sharedWith other: Self) -> [Roster.Kind] {
        Roster.Kind.lasting.filter { value($0) != nil && other.value($0) != nil }
    }

    fileprivate func hasSameIDs(as other: Self) -> Bool {
        func ids(_ student: Self, _ kind: Roster.Kind) -> Set<String> {
            Set(student.values.filter { $0.kind == kind }.map { Roster.normalized($0.text) })
        }
        let kinds: [Roster.Kind] = kindsOfID(sharedWith: other)
        let same: [Roster.Kind] = kinds.filter { !ids(self, $0).isDisjoint(with: ids(other, $0)) }
        // A login often changes with the name, but Canvas's number never does.
        if kinds.contains(.canvas) { return same.contains(.canvas) }
        // A short number may only count the rows, and so pass to somebody else.
        return !kinds.isEmpty && same == kinds && (kinds != [.number] || ids(self, .number).contains { $0.count > 3 })
    }
}
