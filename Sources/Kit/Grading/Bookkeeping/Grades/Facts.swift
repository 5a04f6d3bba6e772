import CourseFile
import GradePolicy
import Grading

/// The roster, times and options with which an assignment was graded. Only a command about that assignment changes
/// them.
struct Facts: Codable, Equatable {
    /// The submission time that a roster reported for one version of a submission.
    struct Receipt: Codable, Equatable {
        /// The digest of the sources.
        let source: String?
        /// The students whose roster rows reported this time.
        let authors: [String]
        let time: Timestamp
        /// When Classroom 50 tagged the commit; nil elsewhere.
        var tagTime: Timestamp?
    }

    /// Grades in the legacy format, which did not store their inputs.
    struct EarlierGrades: Codable, Equatable {
        /// Keyed by submission name. The empty key holds the outcomes of students without a submission.
        var outcomes: [String: [Outcome]]
        let needsRoster: Bool
    }

    /// Lists the students, their teams, and in some systems their submission times and extensions.
    var roster: CSVTable?
    /// Classroom 50's list in the class folder. It gives the times and the groups that the roster lacks.
    var download: CSVTable?
    /// The rows of replaced rosters whose students have left, or have another name or ID now. Nil if there are none.
    var formerRosters: [CSVTable]?
    /// The title of the gradebook's column; nil for the default.
    var column: String?
    /// The column into which the grades were last exported.
    var lastColumn: GradeColumn.Record?
    /// The rows of students who are only on later rosters, in the columns of `roster`.
    var joiners: CSVTable?
    /// Nil while the teams of `roster` apply.
    var teams: Teams?
    var sharesWithTeams: Bool?
    /// The recorded submission times, keyed by submission name, in the order in which they were stored.
    var times: [String: [Receipt]]?
    /// The legacy form of `times`, with one receipt per submission. It is converted when the folder is read.
    var receipts: [String: Receipt]?
    /// Nil to use the default file in the grades folder.
    var matching, adjustments: StoredPath?
    /// The values of the options with which the tests ran, such as `--allow`. A flag has none.
    var options: [String: [String]] = [:]
    /// The values of the options that name files, such as `--hidden`.
    var paths: [String: [StoredPath]] = [:]
    /// What the course said when the tests ran. Nil without a course file, and in the facts of earlier versions.
    var selection: TestSelection?
    /// While this is set, it takes the place of the roster, the deadline and the adjustments.
    var earlier: EarlierGrades?
    /// The parts that the command asked for, including those without a test that counts. Nil in older facts.
    var requestedParts: [String]?
    /// The labs and parts on the command line; empty for all. Nil in older facts.
    var command: [String]?
    /// The codes of the doubts, and the keys of the hidden tests' faults, that the instructor has accepted.
    var confirmed: [String]?
    /// The instructor sets this to withdraw the assignment's grades. Grading it again resets it.
    var isWithdrawn: Bool? = false

    /// Whether the command would have graded a part, if the course had had tests of it; nil if that is not known.
    func wouldInclude(_ part: String) -> Bool? {
        if let command { return command.isEmpty || command.contains { LabName.part(part, isIn: $0) } }
        guard requestedParts != nil || selection != nil else { return nil }
        return requestedParts?.contains(part) == true || selection?.parts.contains(part) == false
    }
}
