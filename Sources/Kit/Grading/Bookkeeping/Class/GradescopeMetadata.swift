import Foundation

/// Reads the `submission_metadata.yml` of a Gradescope export, which is YAML as Ruby writes it.
enum GradescopeMetadata {
    static let fileName: String = "submission_metadata.yml"

    /// The authors, by the name of each submission's folder.
    static func authors(in lines: [String]) -> [String: Author] {
        var people: [String: [[String: String]]] = [:]
        var times: [String: String] = [:]
        var submission = ""
        var isInSubmitters = false
        let heading = /(\S.*):\s*/
        let field = #/  :?(\w+):(.*)/#
        let detail = /\s+(- )?:?(\w+):(.*)/
        for line in lines {
            if let match = line.wholeMatch(of: heading) {
                submission = unquoted(match.1)
                isInSubmitters = false
            } else if let match = line.wholeMatch(of: field) {
                // Earlier attempts, under `history`, have submitters and times too. Those are indented further.
                isInSubmitters = match.1 == "submitters"
                if match.1 == "created_at" { times[submission] = unquoted(match.2) }
            } else if isInSubmitters, let match = line.wholeMatch(of: detail) {
                var team = people[submission] ?? []
                if match.1 != nil || team.isEmpty { team.append([:]) }
                let value = unquoted(match.3)
                if !value.isEmpty { team[team.count - 1][String(match.2)] = value }
                people[submission] = team
            }
        }
        var authors: [String: Author] = [:]
        for (submission, team) in people {
            let students = team.map { person in
                [person["sid"], person["email"]].compactMap { $0.map(Author.Key.id) }
                    + [person["name"].map(Author.Key.name)].compactMap(\.self)
            }
            authors[submission] = Author(students: students, system: .gradescope, time: times[submission])
        }
        return authors
    }

    private static func unquoted(_ value: Substring) -> String {
        value.trimmingCharacters(in: CharacterSet(charactersIn: " '\""))
    }
}
