import CourseFile
import Foundation
import GradePolicy
import Grading

/// The name of a file or folder in a class folder.
struct UploadName {
    /// The common prefix of a submission's uploads; nil if no course system named the file.
    private(set) var prefix: String?
    /// The name that the student gave the file; empty if the course system made it.
    private(set) var own: String
    private(set) var author: Author
    /// Whether it is the text file that Blackboard adds to each attempt.
    private(set) var isReceipt: Bool = false

    init(_ name: String) {
        let blackboard = /(.+?)_attempt_([0-9]{4}(?:-[0-9]{2}){2})-([0-9]{2}(?:-[0-9]{2}){2})(?:_(.+)|(\.txt))?/
        let brightspace = /(([0-9]+)-[0-9]+ - (.+?) - ([^-]*[0-9]{4},? [0-9][^-]*?))(?: - (.+))?/
        // The cheap tests come first, because compiling a pattern takes longer than reading a small submission.
        if name.contains("_attempt_"), let match = name.wholeMatch(of: blackboard) {
            // ASSIGNMENT_USER_attempt_TIME_FILE. Both the assignment and the user may have underscores.
            let attempt = "\(match.2)-\(match.3)"
            prefix = "\(match.1)_attempt_\(attempt)"
            own = String(match.4 ?? "")
            isReceipt = match.5 != nil
            author = Author(
                students: [[.id(String(match.1))]], system: .blackboard, attempt: attempt,
                time: "\(match.2) \(match.3.replacing("-", with: ":"))")
        } else if name.contains("_assignsubmission_"),
            let match = name.wholeMatch(of: /(.*?)_([0-9]+)_assignsubmission_[a-z]+_?(.*)/)
        {
            // NAME_NUMBER_assignsubmission_PLUGIN_FILE.
            prefix = "\(match.1)_\(match.2)_assignsubmission_file"
            own = String(match.3)
            author = Author(students: [[.moodle(String(match.2)), .name(String(match.1))]], system: .moodle)
        } else if name.contains(" - "), let match = name.wholeMatch(of: brightspace) {
            // USER-ASSIGNMENT - NAME - TIME - FILE. No roster has the user's number.
            prefix = String(match.1)
            own = String(match.5 ?? "")
            let time = Timestamp(String(match.4))?.description
            author = Author(
                students: [[.brightspace(String(match.2)), .name(String(match.3))]], system: .brightspace,
                attempt: time, time: time)
        } else if name.contains("@"), let match = name.wholeMatch(of: /(([^@ ]+@[^_ ]+)_([0-9]{1,6}))(?:_(.+))?/) {
            // EMAIL_VERSION_FILE.
            prefix = String(match.1)
            own = String(match.4 ?? "")
            author = Author(
                students: [[.id(String(match.2))]], system: .autolab,
                attempt: String(repeating: "0", count: 6 - match.3.count) + match.3)
        } else if name.contains("@"),
            let match = name.wholeMatch(of: /(([^@ ]+@[^_ ]+)_[0-9]{7,}_.+?_([0-9]{1,12}))_(.+)/)
        {
            // UID_UIN_QUESTION_SUBMISSION_FILE.
            prefix = String(match.1)
            own = String(match.4)
            author = Author(
                students: [[.id(String(match.2))]], system: .prairielearn,
                attempt: String(repeating: "0", count: 12 - match.3.count) + match.3)
        } else if name.contains("anon_"),
            let match = name.wholeMatch(of: /((?:LATE_)?anon_[A-Za-z0-9]+)_[0-9]+_(.+)/)
        {
            prefix = String(match.1)
            own = String(match.2)
            author = Author(students: [[]], system: .canvas, isLate: name.hasPrefix("LATE_"), upload: name)
        } else if name.contains("_"),
            let match = name.wholeMatch(of: /((.+?)(_LATE|_late)?_([0-9]+))_(?:[0-9]+_(.+)|((?:text|link)\.html))/)
        {
            // NAME_USER_ATTACHMENT_FILE.
            prefix = String(match.1)
            own = String(match.5 ?? match.6 ?? "")
            author = Author(
                students: [[.canvas(String(match.4)), .name(String(match.2))]], system: .canvas,
                isLate: match.3 != nil, upload: match.5 == nil ? nil : name)
        } else {
            self = UploadName(plain: name)
        }
    }

    /// A name that follows no course system's layout.
    init(plain name: String) {
        let stem = Archive.stem(of: name) ?? name
        prefix = nil
        own = name
        author = Author(students: [[.id(stem), .name(stem)]], system: .plain)
    }
}
