/// The teams of one assignment. Students change teams during a term, so a later roster does not replace them.
struct Teams: Codable, Equatable {
    /// A student, who may have no team.
    private struct Member: Codable, Equatable {
        struct Value: Codable, Equatable {
            let kind: Roster.Kind
            let text: String
        }

        let name, shown: String
        let values: [Value]

        init(_ student: Roster.Student) {
            (name, shown) = (student.name, student.shown)
            values = student.values.map { Value(kind: $0.kind, text: $0.text) }
        }

        var student: Roster.Student {
            Roster.Student(name: name, shown: shown, values: values.map { ($0.kind, $0.text) })
        }
    }

    private var members: [Member]

    /// - Returns: nil if the roster has neither teams nor repositories.
    init?(of roster: Roster) {
        guard !roster.kinds.isDisjoint(with: [.team, .repository]) else { return nil }
        members = roster.students.map(Member.init)
    }

    /// The roster with these teams instead of its own. A team of students who are all new stays as it is.
    func applied(to roster: Roster) -> Roster {
        let old: Roster = Roster(members.map(\.student))
        let known: [Roster.Student?] = rows(of: roster, in: old).map { $0.map { old.students[$0] } }
        let pairs: [(new: Roster.Student, known: Roster.Student?)] = Array(zip(roster.students, known))
        var result: Roster = roster
        guard old.kinds.contains(.team) else {
            // Repositories belong to one assignment, so a roster that has some is up to date.
            if !roster.kinds.contains(.repository) { result.set(.repository, to: known.map { $0?.value(.repository) }) }
            return result
        }
        let taken: Set<String?> = Set(pairs.flatMap { $1 == nil ? [] : [$0.team, $1?.team] })
        result.set(.team, to: pairs.map { ($1 ?? (taken.contains($0.team) ? nil : $0))?.value(.team) })
        // To move a student to another repository would join two of these teams.
        let repositories: [String?] = pairs.map { new, known in
            known?.value(.repository)
                ?? new.value(.repository).flatMap { old.find($0, as: [.repository]).isEmpty ? $0 : nil }
        }
        result.set(.repository, to: repositories)
        return result
    }

    /// Follows the students to a new roster, where they may have other names. Those whom it lacks may return.
    mutating func follow(to roster: Roster) {
        let present: Set<Int?> = Set(rows(of: roster, in: Roster(members.map(\.student))))
        members =
            applied(to: roster).students.map(Member.init)
            + members.indices.filter { !present.contains($0) }.map { members[$0] }
    }

    /// The students to whom a roster gives another team.
    func differences(from roster: Roster) -> [Int] {
        guard roster.kinds.contains(.team) else { return [] }
        let kept: Roster = applied(to: roster)
        return roster.students.indices.filter { kept.students[$0].team != roster.students[$0].team }
    }

    private func rows(of roster: Roster, in old: Roster) -> [Int?] {
        roster.students.map { student in
            let namesakes: [Int] = old.lacks(student) ? [] : old.find(student.name, as: [.name])
            return old.row(of: student) ?? (namesakes.count == 1 ? namesakes[0] : nil)
        }
    }
}

extension Roster.Student {
    /// The team's name, without the differences that a spreadsheet introduces.
    var team: String? { value(.team).map { Roster.normalized($0.letters) } }
}
