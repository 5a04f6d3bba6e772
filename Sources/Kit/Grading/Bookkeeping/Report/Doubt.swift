import Grading

/// Why a line needs the instructor's action: a number that would be exported may be wrong.
struct Doubt: Hashable {
    /// The label of the line.
    enum Kind: String {
        case open, check, fell, rose, lowered, oldRoster, byHand, column, stale, mixed, unused, missing, noDeadline
        case undecided, unclear, duplicate, ambiguous, conflict, nobodyMatches
        case byName = "matched by name only"
        case byWords = "matched by words in its name"
    }

    /// What waits until the doubt is settled.
    enum Hold: Hashable {
        /// The grades of these students, named as `Roster.Student.shown` names them.
        case grades(Set<String>)
        /// The whole assignment. If the doubt is known before the tests run, they do not run.
        case export

        static func grade(of student: String) -> Hold { .grades([student]) }

        static func grades(of students: some Sequence<Int>, in roster: Roster) -> Hold {
            .grades(Set(students.map { roster.students[$0].shown }))
        }
    }

    let kind: Kind
    let hold: Hold
    /// What `--confirm` accepts; nil if only the remedy in the line settles the doubt. It names the facts in question,
    /// but no path or line number, so that a confirmation lasts exactly as long as those facts.
    var subject: String?
    /// The command that takes the code; nil if that is the command which prints the line.
    var command: String?

    /// The value for `--confirm`.
    var code: String? {
        subject.map { String(String(crc32("\(kind) \($0)".utf8) | 1 << 32, radix: 16).dropFirst()) }
    }

    /// Whether a value of `--confirm` has the form of a code. Any other value names a hidden test.
    static func isCode(_ text: String) -> Bool { text.count == 8 && text.allSatisfy(\.isHexDigit) }

    /// The sentence that ends the line; nil if its label says the same.
    var consequence: String? {
        guard kind != .open else { return nil }
        let effect: String =
            switch hold {
            case .export: "The export waits"
            case .grades(let students): students.count == 1 ? "The grade stays open" : "The grades stay open"
            }
        let way: String = command.map { "run \($0)" } ?? "pass"
        return effect + (code.map { " until you correct this, or \(way) --confirm \($0)" } ?? " until then.")
    }
}
