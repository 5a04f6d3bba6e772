import CourseFile
import Foundation
import GradePolicy
import Grading

/// Converts either of Classroom 50's exports into a roster with one row for each student. The web page's has a row for
/// each group, and the command line's has one for each attempt of each student.
struct ClassroomExport {
    static let fileName: String = "scores.csv"

    private let table: CSVTable
    private let user: Int
    private let time: Int?
    private let isFromWeb: Bool

    /// - Returns: nil if the table is no such export.
    init?(_ table: CSVTable) {
        self.table = table
        isFromWeb = table.titles.contains("usernames")
        time = table.titles.firstIndex(of: isFromWeb ? "submittedat" : "datetime")
        let hasScores: Bool = ["score", "maxscore", "submissiontag"].contains(where: table.titles.contains)
        guard let column = table.titles.firstIndex(of: isFromWeb ? "usernames" : "username"),
            isFromWeb || time != nil && hasScores
        else { return nil }
        user = column
    }

    var roster: CSVTable {
        var header: [String] = table.header
        header[user] = "username"
        if let time { header[time] = "submission_timestamp" }
        let groups: [(name: String, row: CSV.Row)] = isFromWeb ? groupsOfWeb : groupsOfAttempts
        let members: [String: [String]] = Dictionary(grouping: groups, by: \.name)
            .mapValues { $0.map { $0.row.cells[user] }.sorted() }
        let addsTeams: Bool = !table.titles.contains("team") && members.values.contains { $0.count > 1 }
        let rows: [CSV.Row] = groups.map { name, row in
            let team: String = members[name].flatMap { $0.count > 1 ? $0.joined(separator: "+") : nil } ?? ""
            return CSV.Row(line: row.line, cells: row.cells + [repository(of: row) ?? ""] + (addsTeams ? [team] : []))
        }
        return table.replacing(header: header + ["repository"] + (addsTeams ? ["Team"] : []), rows: rows)
    }

    private var groupsOfWeb: [(name: String, row: CSV.Row)] {
        let names: [Int] = table.titles.indices.filter { ["name", "firstname", "lastname"].contains(table.titles[$0]) }
        return table.rows.flatMap { row in
            let users: [Substring] = row.cells[user].split { $0.isWhitespace || ",;".contains($0) }
            return (users.isEmpty ? [""] : users).map { login in
                var own: CSV.Row = row
                own.cells[user] = String(login)
                // A group's row does not say whose name it has.
                for column in names where users.count > 1 { own.cells[column] = "" }
                return ("\(row.line)", own)
            }
        }
    }

    /// Each student's latest attempt. The members of a group share their attempts.
    private var groupsOfAttempts: [(name: String, row: CSV.Row)] {
        let dates: DateOrder = DateOrder(of: table, columns: [time].compactMap(\.self))
        func isEarlier(_ first: CSV.Row, _ second: CSV.Row) -> Bool {
            guard let time, let later = dates.timestamp(second.cells[time]) else { return false }
            guard let earlier = dates.timestamp(first.cells[time]) else { return first.cells[time].isEmpty }
            return later.minutes(after: earlier, in: nil) ?? 0 > 0
        }
        let attempts: [String: [CSV.Row]] = Dictionary(grouping: table.rows) {
            $0.cells[user].isEmpty ? " \($0.line)" : $0.cells[user].lowercased()
        }
        return attempts.values.compactMap { $0.max(by: isEarlier) }.sorted { $0.line < $1.line }.map { row in
            // A student can choose a tag's name, so only one with a time and a commit identifies an attempt.
            let tag: String? = cell("submissiontag", of: row)
                .flatMap { $0.wholeMatch(of: /submit\/[0-9]{4}-.*-[0-9a-f]{7,}/) == nil ? nil : $0 }
            return (repository(of: row) ?? tag ?? " \(row.line)", row)
        }
    }

    /// The name that the links give, which is also that of the repository's clone.
    private func repository(of row: CSV.Row) -> String? {
        let links: [String] = ["commit", "review", "release", "reviewurl"].compactMap { cell($0, of: row) }
        // As one expression, this takes the compiler ten seconds.
        let paths: [[Substring]] = links.map { $0.split(separator: "/") }
        return paths.first { $0.count > 3 && $0[0] == "https:" }.map { String($0[3]) }
    }

    private func cell(_ title: String, of row: CSV.Row) -> String? {
        table.titles.firstIndex(of: title).map { row.cells[$0] }
    }
}

extension Roster {
    /// Reads the list that `gh teacher download` puts beside the clones; nil if the folder has none.
    /// - Throws: `Problem` if the list is damaged.
    package init?(classroomIn folder: String) throws {
        let path: String = "\(folder)/\(ClassroomExport.fileName)"
        guard Disk.status(of: Array(path.utf8)).map({ $0.st_mode & S_IFMT == S_IFREG }) == true,
            let start = try? FileHandle(forReadingAtPath: path)?.read(upToCount: 1024),
            case let titles = String(decoding: start, as: UTF8.self).letters,
            titles.contains("submissiontag") || titles.contains("usernames") && titles.contains("submittedat")
        else { return nil }
        try self.init(path)
        guard listsRepositories, timeColumn != nil else {
            throw Problem("\(path) comes from Classroom 50, but lacks the user names or the times: download it again.")
        }
    }

    /// Whether its file has a column of repositories, as no course system's gradebook does.
    var listsRepositories: Bool { titles.contains("repository") || titles.contains("studentrepositoryname") }

    /// The start of the commit to which a row's time belongs. A student can choose a tag's name, so links come first.
    func commit(of student: Student) -> Substring? {
        ["commit", "reviewurl", "submissiontag"].compactMap(index).lazy
            .compactMap { student.cells[$0].firstMatch(of: /\b[0-9a-f]{7,64}$/)?.output }.first
    }

    /// When the row's commit was pushed, as its tag says. A commit's own date is whatever its author has set.
    func tagTime(of student: Student) -> Timestamp? {
        guard let tag = index(of: "submissiontag").map({ student.cells[$0] }),
            let match = tag.prefixMatch(of: /submit\/([0-9-]{10}T[0-9]{2})[-:]([0-9]{2})[-:]([0-9]{2}Z)/)
        else { return nil }
        return Timestamp("\(match.1):\(match.2):\(match.3)")
    }

    /// The roster with the repositories and groups of a download, unless it has repositories of its own.
    func joined(with download: CSVTable?) -> Roster {
        guard !listsRepositories, let list = try? download.map(Roster.init) else { return self }
        let rows: [Student?] = students.map { list.row(of: $0).map { list.students[$0] } }
        var result: Roster = self
        for kind in [Kind.repository, .team].filter(list.kinds.contains) {
            result.set(kind, to: rows.map { $0?.value(kind) })
        }
        return result
    }
}
