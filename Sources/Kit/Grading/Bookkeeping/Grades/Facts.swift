import GradePolicy
import Grading

/// The roster, times and options with which an assignment was graded. Only a command about that assignment changes
/// them.
struct Facts: Codable, Equatable {
    /// A time that a roster gave for one version of a submission.
    struct Receipt: Codable, Equatable {
        /// The digest of the sources.
        let source: String?
        /// The students whose rows gave the time.
        let authors: [String]
        let time: Timestamp
    }

    /// Grades in the legacy format, which did not store their inputs.
    struct EarlierGrades: Codable, Equatable {
        /// By the submission's name. Those of students without a submission are under the empty name.
        var outcomes: [String: [Outcome]]
        let needsRoster: Bool
    }

    /// Lists the students, their teams, and in some systems their submission times and extensions.
    var roster: CSVTable?
    /// The title of the gradebook's column; nil for the default.
    var column: String?
    var sharesWithTeams: Bool?
    /// By the submission's name, in the order of the commands that stored them.
    var times: [String: [Receipt]]?
    /// The legacy form of `times`, with one receipt per submission. It is converted when the folder is read.
    var receipts: [String: Receipt]?
    /// Nil to use the default file in the grades folder.
    var matching, adjustments: StoredPath?
    /// The values of the options with which the tests ran, such as `--allow`. A flag has none.
    var options: [String: [String]] = [:]
    /// The same for options that name files, such as `--hidden`.
    var paths: [String: [StoredPath]] = [:]
    /// While this is set, it takes the place of the roster, the deadline and the adjustments.
    var earlier: EarlierGrades?

    var hasRoster: Bool { earlier?.needsRoster ?? (roster != nil) }
}
