import CourseFile
import GradePolicy

/// A command's options for a class. Omitted options keep the values stored in the grades folder.
package struct ClassOptions {
    package var course: Course
    /// The folder of the course file; nil if there is no such file.
    package var courseFolder: String?
    /// The labs and parts that the kit has.
    package var names: [String]
    package var roster: Roster?
    /// Classroom 50's `scores.csv`, if the class folder has one.
    package var download: Roster?
    /// The title of the gradebook's column.
    package var column: String?
    /// The paths of the matching file and the adjustments file.
    package var matching, adjustments: String?
    /// Whether a student's submission counts for the whole team.
    package var sharesWithTeams: Bool = false
    /// Whether the command has `--assignment`.
    package var namesAssignment: Bool = false
    /// Whether numbers that somebody else entered in the gradebook are replaced.
    package var overwrites: Bool = false
    /// Whether the submission times of earlier rosters are forgotten.
    package var resetsTimes: Bool = false
    /// The values of `--confirm`: the codes of doubts, and the names of hidden tests.
    package var confirmed: [String] = []
    package var writesFeedbackArchive: Bool = false
    /// False for a shard, which lacks most of the students that the adjustments name.
    package var isWholeClass: Bool = true
    /// The values of the options with which the tests run; nil if the command runs none.
    package var testOptions: [String: [String]]?

    /// A sentence for each group of hidden tests that the command would skip.
    package var skippedTests: [String] = []

    var confirmedCodes: Set<String> { Set(confirmed.filter(Doubt.isCode).map { $0.lowercased() }) }

    /// The options of `testOptions` whose values are paths.
    package static let pathOptions: [String] = ["--hidden", "--seeds-file"]

    package static let capOption: String = "--safety-cap"

    package init(course: Course, names: [String]) {
        self.course = course
        self.names = names
    }
}
