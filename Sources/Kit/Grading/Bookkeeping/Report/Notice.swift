/// A line of a command's output. Its kind, never its text, decides where it goes and what the last line says.
package struct Notice: Hashable, Comparable {
    enum Urgency {
        /// It is about one student, and a table in the folder says the same.
        case detail
        /// It needs no action, and stays true, so it is shown once.
        case note
        case information, action
    }

    enum Kind: String {
        case team, corrected, adjusted, late, laterAttempt, changed, replaced, scaled, roster, superseded, withdrawn
        case note, dropped, excused, feedback, fell, column, kept, check, stale, mixed, shard, unused, missing, older
        case unfinished, edited, undecided, unclear, duplicate, matched, ambiguous, conflict, unapplied, open, settled
        case byName = "matched by name only"
        case byWords = "matched by words in its name"
        case unknown = "not on the roster"
        case byHand, noDeadline, noFeedback, noGrade, noSubmission, nobodyMatches
        case archived, unchangedWork, rose, lowered, oldRoster, wouldChange, leftOut
        case advice = ""

        /// The kinds that the instructor must check before an import.
        static let doubts: [Kind] = [.fell, .rose, .lowered, .column, .kept, .leftOut, .oldRoster]

        var label: String {
            switch self {
            case .unapplied: "adjusted"
            case .archived, .unchangedWork: "note"
            case .laterAttempt: "duplicate"
            default: rawValue.map { $0.isUppercase ? " \($0.lowercased())" : String($0) }.joined()
            }
        }

        var urgency: Urgency {
            switch self {
            case .team, .corrected, .adjusted, .late, .laterAttempt: .detail
            case .note, .dropped, .scaled, .roster, .superseded, .withdrawn: .note
            case .changed, .wouldChange, .settled, .replaced, .excused, .feedback, .archived, .unchangedWork:
                .information
            default: .action
            }
        }
    }

    let kind: Kind
    var text: String
    private let label: String

    init(_ kind: Kind, _ text: String, in assignment: String? = nil) {
        (self.kind, self.text, label) = (kind, text, kind.label + (assignment.map { " in \($0)" } ?? ""))
    }

    package var line: String { label.isEmpty ? text : "\(label): \(text)" }

    /// The same notice, for a command about several assignments.
    func tagged(_ assignment: String) -> Notice { Notice(kind, "\(text) [\(assignment)]") }

    package static func < (first: Notice, second: Notice) -> Bool { first.line < second.line }
}

extension [Notice] {
    mutating func add(_ kind: Notice.Kind, _ text: String) { append(Notice(kind, text)) }

    var distinct: [Notice] {
        var seen: Set<Notice> = []
        return filter { seen.insert($0).inserted }
    }

    /// The lines, with those that need action at the end, below a heading.
    var arranged: [String] {
        let actions: [String] = filter { $0.kind.urgency == .action }.map(\.line)
        return filter { $0.kind.urgency != .action }.map(\.line) + (actions.isEmpty ? [] : ["", "Needs attention:"])
            + actions
    }
}
