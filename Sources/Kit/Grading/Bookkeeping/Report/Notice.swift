/// A line of a command's output. It needs the instructor's action only if it has a `Doubt`, which holds something back.
package struct Notice: Hashable, Comparable {
    enum Urgency {
        /// It is about one student, and a table in the folder says the same.
        case detail
        /// It stays true, so it is shown once.
        case note
        case information
    }

    /// The lines that doubt no exported number.
    enum Kind: String {
        case team, corrected, adjusted, late, laterAttempt, changed, replaced, scaled, roster, superseded, withdrawn
        case note, dropped, excused, feedback, kept, stale, shard, unused, missing, older
        case unfinished, edited, duplicate, unapplied, settled, noFeedback, noGrade, noSubmission, wouldChange, leftOut
        case unknown = "not on the roster"
        /// Labelled like a note, but shown whenever it happens.
        case event
        case advice = ""

        fileprivate var label: String {
            switch self {
            case .unapplied: "adjusted"
            case .event: "note"
            case .laterAttempt: "duplicate"
            default: rawValue.asLabel
            }
        }

        fileprivate var urgency: Urgency {
            switch self {
            case .team, .corrected, .adjusted, .late, .laterAttempt: .detail
            case .note, .dropped, .scaled, .roster, .superseded, .withdrawn: .note
            default: .information
            }
        }
    }

    var text: String
    let urgency: Urgency
    private(set) var doubt: Doubt?
    private let label: String

    init(_ kind: Kind, _ text: String, in assignment: String? = nil) {
        (self.text, urgency, label) = (text, kind.urgency, kind.label + (assignment.map { " in \($0)" } ?? ""))
    }

    /// - Parameter subject: see `Doubt.subject`.
    init(_ kind: Doubt.Kind, _ text: String, holding hold: Doubt.Hold, confirmable subject: String?) {
        (self.text, urgency, label) = (text, .information, kind.rawValue.asLabel)
        doubt = Doubt(kind: kind, hold: hold, subject: subject)
    }

    package var line: String {
        let start: String = label.isEmpty ? text : "\(label): \(text)"
        return doubt?.consequence.map { "\(start)\(text.hasSuffix(".") ? "" : ".") \($0)" } ?? start
    }

    /// The same words as a note, for a doubt that cannot change any grade.
    var asNote: Notice { doubt == nil ? self : Notice(.note, text) }

    /// The same notice, for a command about several assignments.
    func tagged(_ assignment: String) -> Notice {
        var notice: Notice = self
        if doubt == nil { notice.text += " [\(assignment)]" } else { notice.text = "in \(assignment), \(text)" }
        return notice
    }

    /// The same notice, whose confirmation is valid for one assignment only.
    func limited(to assignment: Assignment) -> Notice {
        var notice: Notice = self
        notice.doubt?.subject = doubt?.subject.map { "\(assignment.key) \($0)" }
        return notice
    }

    /// The same notice, for a command that takes no `--confirm`.
    func confirmed(by command: String) -> Notice {
        var notice: Notice = self
        notice.doubt?.command = command
        return notice
    }

    package static func < (first: Notice, second: Notice) -> Bool { first.line < second.line }
}

extension [Notice] {
    mutating func add(_ kind: Notice.Kind, _ text: String) { append(Notice(kind, text)) }

    mutating func add(_ kind: Doubt.Kind, _ text: String, holding hold: Doubt.Hold, confirmable subject: String?) {
        append(Notice(kind, text, holding: hold, confirmable: subject))
    }

    /// Without repeated lines.
    var distinct: [Notice] {
        var seen: Set<String> = []
        return filter { seen.insert($0.line).inserted }
    }

    /// The lines, with those that need action at the end, below a heading.
    var arranged: [String] {
        let actions: [String] = filter { $0.doubt != nil }.map(\.line)
        return filter { $0.doubt == nil }.map(\.line) + (actions.isEmpty ? [] : ["", "Needs attention:"]) + actions
    }
}

extension String {
    fileprivate var asLabel: String { map { $0.isUppercase ? " \($0.lowercased())" : String($0) }.joined() }
}
