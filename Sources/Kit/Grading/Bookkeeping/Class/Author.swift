import Grading

/// Where a download or a roster comes from.
enum CourseSystem: String, Codable, Sendable {
    case canvas, moodle, blackboard, brightspace, gradescope, autolab, prairielearn
    /// Files that the instructor named. GitHub Classroom's repositories look the same, unless the roster names them.
    case plain

    var name: String { rawValue.capitalized }
}

/// What a course system's file names, or its metadata, say about the author of a submission.
package struct Author: Codable, Equatable, Sendable {
    /// A way to find a student in a roster.
    enum Key: Codable, Hashable, Sendable {
        case canvas(String)
        /// The number of a participant, or of a group.
        case moodle(String)
        case brightspace(String)
        /// A user name, a student number or an email address. Blackboard's begins with the assignment's name.
        case id(String)
        /// The name of a student, or of a team.
        case name(String)

        var text: String {
            switch self {
            case .canvas(let text), .moodle(let text), .brightspace(let text), .id(let text), .name(let text): text
            }
        }
    }

    /// The keys of each student, the most reliable first. Only Gradescope lists the members of a team.
    var students: [[Key]]
    /// Nil in older records.
    var system: CourseSystem?
    var isLate: Bool = false
    /// Which attempt it is, in a form that sorts by time; nil if that is unknown.
    var attempt: String?
    /// The submission time, in a format that `Timestamp` parses; nil if the download has none.
    var time: String?
    /// The assignment that Blackboard's receipt names.
    var assignment: String?
    /// The name of one submitted file in a Canvas download. Canvas uses this name to route feedback to the student.
    var upload: String?
    /// The commit that the clone was at; nil if the submission is no clone, and in older records.
    var commit: String?

    /// A key that all attempts of a student or team share; nil if the download is anonymous.
    var identity: String? {
        let keys = students.compactMap(\.first?.text).sorted()
        return keys.isEmpty ? nil : "\(system?.rawValue ?? "") \(keys.joined(separator: " "))"
    }

    /// Reads the author from a record in the current or the legacy format.
    static func of(_ record: GradeRecord) -> Author {
        if let author = record.author, author.system != nil { return author }
        let parsed = UploadName(record.sheet.name).author
        guard var author = record.author, parsed.system == .plain else { return parsed }
        switch author.students.first?.first {
        case .canvas, nil: author.system = .canvas
        case .moodle: author.system = .moodle
        default: author.system = author.students == parsed.students ? .plain : .gradescope
        }
        return author
    }
}
