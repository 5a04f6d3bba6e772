/// How much attention a line of a command's output needs. Its label decides, and an unknown label needs action.
enum Urgency {
    /// It is about one student, and a table in the folder says the same.
    case detail
    case information
    case action

    /// The labels of the lines that say that a grade fell, moved to another column or is missing from the file.
    private static let doubts: [Substring] = ["fell", "column", "kept", "left out"]

    init(of line: String) {
        switch line.prefix(while: { $0 != ":" }) {
        case "team", "corrected": self = .detail
        case "adjusted": self = line.contains("not applied without a score") ? .action : .detail
        case "late": self = line.contains("its time is unknown") ? .action : .detail
        case "duplicate": self = line.hasSuffix("the last attempt counts") ? .detail : .action
        case "changed", "would change", "graded again", "replaced", "scaled", "roster", "superseded", "withdrawn",
            "note", "dropped", "excused", "feedback":
            self = .information
        default: self = .action
        }
    }

    /// The labels of those lines that the instructor must check before an import.
    static func doubts(among lines: [String]) -> [Substring] {
        doubts.filter { label in lines.contains { $0.hasPrefix("\(label):") } }
    }

    /// Moves the lines that need action to the end, below a heading.
    static func arrange(_ lines: [(text: String, urgency: Urgency)]) -> [String] {
        let actions: [String] = lines.filter { $0.urgency == .action }.map(\.text)
        return lines.filter { $0.urgency != .action }.map(\.text) + (actions.isEmpty ? [] : ["", "Needs attention:"])
            + actions
    }
}
