import Foundation

/// What a course system's file names, or its metadata, say about the author of a submission.
package struct Author: Codable, Equatable, Sendable {
    /// A way to find a student in a roster.
    enum Key: Codable, Hashable, Sendable {
        case canvas(String)
        case moodle(String)
        /// A user name, a student number or an email address.
        case id(String)
        case name(String)
    }

    /// The keys of each student, the most reliable first. A team has several students.
    var students: [[Key]]
    var isLate: Bool = false
    /// When it was submitted, in a form that sorts by time; nil if that is unknown.
    var attempt: String?
}

/// The name of a file or folder in a class folder.
struct UploadName {
    /// What all uploads of one submission begin with; nil if no course system named it.
    let prefix: String?
    /// The name that the student gave the file; empty if the course system made it.
    let own: String
    let author: Author
    /// Whether it is the text file that Blackboard adds to each attempt.
    private(set) var isReceipt: Bool = false

    init(_ name: String) {
        let time = /(.+)_attempt_([0-9]{4}(?:-[0-9]{2}){5})(?:_(.+)|(\.txt))?/
        if let match = name.wholeMatch(of: time) {
            // Blackboard: ASSIGNMENT_USER_attempt_TIME_FILE. Both the assignment and the user may have underscores.
            let words = match.1.split(separator: "_", omittingEmptySubsequences: false)
            let users = words.indices.dropFirst().map { Author.Key.id(words[$0...].joined(separator: "_")) }
            (prefix, own, isReceipt) = ("\(match.1)_attempt_\(match.2)", String(match.3 ?? ""), match.4 != nil)
            author = Author(students: [users], attempt: String(match.2))
        } else if let match = name.wholeMatch(of: /(.*?)_([0-9]+)_assignsubmission_[a-z]+_?(.*)/) {
            // Moodle: NAME_PARTICIPANT_assignsubmission_PLUGIN_FILE.
            (prefix, own) = ("\(match.1)_\(match.2)_assignsubmission_file", String(match.3))
            author = Author(students: [[.moodle(String(match.2)), .name(String(match.1))]])
        } else if let match = name.wholeMatch(of: /((?:LATE_)?anon_[A-Za-z0-9]+)_[0-9]+_(.+)/) {
            // Canvas, with anonymous grading.
            (prefix, own) = (String(match.1), String(match.2))
            author = Author(students: [[]], isLate: name.hasPrefix("LATE_"))
        } else if let match = name.wholeMatch(of: /((.+?)(_LATE)?_([0-9]+))_(?:[0-9]+_(.+)|((?:text|link)\.html))/) {
            // Canvas: NAME_USER_ATTACHMENT_FILE.
            (prefix, own) = (String(match.1), String(match.5 ?? match.6 ?? ""))
            author = Author(students: [[.canvas(String(match.4)), .name(String(match.2))]], isLate: match.3 != nil)
        } else {
            let stem = Archive.stem(of: name) ?? name
            (prefix, own, author) = (nil, name, Author(students: [[.id(stem), .name(stem)]]))
        }
    }
}

/// Reads the `submission_metadata.yml` of a Gradescope export, which is YAML as Ruby writes it.
enum GradescopeMetadata {
    static let fileName: String = "submission_metadata.yml"

    /// The authors, by the name of each submission's folder.
    static func authors(in lines: [String]) -> [String: Author] {
        var people: [String: [[String: String]]] = [:]
        var (submission, isInSubmitters) = ("", false)
        for line in lines {
            if let match = line.wholeMatch(of: /(\S.*):\s*/) {
                (submission, isInSubmitters) = (unquoted(match.1), false)
            } else if let match = line.prefixMatch(of: #/  :?(\w+):/#) {
                // Earlier attempts, under `history`, have submitters too. Those are indented further.
                isInSubmitters = match.1 == "submitters"
            } else if isInSubmitters, let match = line.wholeMatch(of: /\s+(- )?:?(\w+):(.*)/) {
                var team = people[submission] ?? []
                if match.1 != nil || team.isEmpty { team.append([:]) }
                team[team.count - 1][String(match.2)] = unquoted(match.3)
                people[submission] = team
            }
        }
        return people.mapValues { team in
            Author(
                students: team.map { person in
                    [person["sid"], person["email"]].compactMap { $0.map(Author.Key.id) }
                        + [person["name"].map(Author.Key.name)].compactMap(\.self)
                })
        }
    }

    private static func unquoted(_ value: Substring) -> String {
        value.trimmingCharacters(in: CharacterSet(charactersIn: " '\""))
    }
}
