/// How much attention a line of a command's output needs. Its label decides, and an unknown label needs action.
enum Urgency {
    /// It is about one student, and a table in the folder says the same.
    case detail
    case information
    case action

    /// The phrases with which a line `kept:` says that a grade or one of the instructor's files was not applied.
    private static let unappliedInputs: [String] = [
        "which labs did not write", "keeps the roster", "is from an earlier version",
    ]

    init(of line: String) {
        switch line.prefix(while: { $0 != ":" }) {
        case "team", "corrected": self = .detail
        case "adjusted": self = line.contains("not applied without a score") ? .action : .detail
        case "late": self = line.contains("its time is unknown") ? .action : .detail
        case "duplicate": self = line.hasSuffix("the last attempt counts") ? .detail : .action
        case "kept": self = Self.unappliedInputs.contains(where: line.contains) ? .action : .information
        case "changed", "would change", "graded again", "replaced", "scaled", "roster", "superseded", "withdrawn",
            "note", "dropped", "excused", "feedback":
            self = .information
        default: self = .action
        }
    }

    /// Moves the lines that need action to the end, below a heading.
    static func arrange(_ lines: [(text: String, urgency: Urgency)]) -> [String] {
        let actions: [String] = lines.filter { $0.urgency == .action }.map(\.text)
        return lines.filter { $0.urgency != .action }.map(\.text) + (actions.isEmpty ? [] : ["", "Needs attention:"])
            + actions
    }
}
