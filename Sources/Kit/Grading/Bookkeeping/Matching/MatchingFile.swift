import Foundation
import GradePolicy
import Grading

/// `matching.csv`, which lists each submission's student and the evidence for the match. If a row's `student` differs
/// from its `proposed` column, the row is a correction by the instructor and is never overwritten.
struct MatchingFile {
    private struct Row {
        var line: Int = 0
        let assignment, submission, student, proposed, evidence: String
        /// The cells of columns that the instructor has added.
        var others: [String] = []

        var isCorrection: Bool { student != proposed }

        func belongs(to other: Assignment) -> Bool { assignment.isEmpty || other.isCalled(assignment) }
    }

    static let name: String = "matching.csv"
    private static let header: [String] = ["assignment", "submission", "student", "proposed", "evidence"]

    let path: String
    private var rows: [Row] = []
    private var otherTitles: [String] = []

    /// Reads the file, if it exists.
    /// - Throws: `Problem` if it is not a matching file.
    init(_ path: String, data: Data?) throws {
        self.path = path
        guard FileManager.default.fileExists(atPath: path) else { return }
        let advice = "with the columns submission and student: restore it, or delete the file to get the last one back."
        let table = try CSVTable(
            path, data: data, kind: "the matching", withoutHeader: advice, isKnown: Self.header.contains)
        let columns = try Self.header.map { try table.column([$0]) }
        guard columns[1] != nil, columns[2] != nil else { throw Problem("\(path) has no header \(advice)") }
        let others = table.header.indices.filter { !columns.contains($0) }
        otherTitles = others.map { table.header[$0] }
        rows = table.rows.map { row in
            let cells = columns.map { $0.map { CSV.unguarded(row.cells[$0]) } ?? "" }
            return Row(
                line: row.line, assignment: cells[0], submission: cells[1], student: cells[2], proposed: cells[3],
                evidence: cells[4], others: others.map { row.cells[$0] })
        }
    }

    /// The corrections that apply to an assignment, as text.
    func corrections(of assignment: Assignment) -> Set<String> {
        Set(rows.filter { $0.isCorrection && $0.belongs(to: assignment) }.map { "\($0.submission) to \($0.student)" })
    }

    /// The students that the instructor named for submissions, and a line for each correction that has no effect.
    /// - Throws: `Problem` listing every row that cannot be resolved.
    func corrections(of assignment: Assignment, among all: [Submitted], in roster: Roster, known: KnownStudents) throws
        -> (students: [String: [Int]], report: [Notice])
    {
        let names = Names(all)
        var students: [String: [Int]] = [:]
        var report: [Notice] = []
        var mistakes: [String] = []
        for row in rows where row.isCorrection && row.belongs(to: assignment) {
            let place = "\(path):\(row.line): "
            guard let name = names[row.submission] else {
                let text: String = "\(place)there is no submission \(row.submission.debugDescription)"
                // A row that labs has written is for work that has left. Only a typed name can be wrong.
                report.append(
                    row.evidence.isEmpty
                        ? Notice(.unused, text, holding: .export, confirmable: row.submission) : Notice(.unused, text))
                continue
            }
            do {
                let named = row.student.letters == "nobody" ? [] : row.student.split(separator: ";").map(\.trimmed)
                let absences: [Notice?] = named.map {
                    known.notice(ofAbsent: $0, at: place, from: roster, of: assignment)
                }
                report += absences.compactMap(\.self)
                let present: [String] = zip(named, absences).filter { !$0.isEmpty && $1 == nil }
                    .map { known.label(for: $0.0, in: roster) }
                let own = Set(try present.flatMap(roster.students(called:))).sorted()
                if students.updateValue(own, forKey: name) ?? own != own {
                    mistakes.append(place + "an earlier row names others for this submission. Use one row, with ';'.")
                }
            } catch let problem as Problem {
                mistakes.append(place + problem.description)
            }
        }
        try Problem.check(mistakes)
        return (students, report)
    }

    /// A doubt for each correction whose assignment has a wrong name.
    func corrections(where isMisnamed: (String) -> Bool) -> [Notice] {
        rows.filter { $0.isCorrection && isMisnamed($0.assignment) }.map {
            Notice(
                .unused, "\(path):\($0.line): no assignment \($0.assignment.debugDescription) is graded",
                holding: .export, confirmable: "corrections of \($0.assignment)")
        }
    }

    /// Replaces the rows of an assignment, except for the corrections.
    /// - Parameter sharesTitle: whether another assignment has the same title. New rows then name this one's parts,
    ///   and corrections stay as they are, because each may be meant for one assignment or for both.
    mutating func update(_ assignment: Assignment, sharesTitle: Bool, with match: RosterMatch, of all: [Submitted]) {
        let names = Names(all)
        var earlier: [String: Row] = [:]
        rows.removeAll { row in
            guard row.belongs(to: assignment) else { return false }
            guard let name = names[row.submission] else { return !row.isCorrection }
            if earlier[name]?.isCorrection != true { earlier[name] = row }
            return !(sharesTitle && row.isCorrection)
        }
        rows += all.filter { !sharesTitle || earlier[$0.name]?.isCorrection != true }.map { submission in
            let matches = match.matches[submission.name] ?? []
            let proposed = matches.flatMap(\.students).map { match.roster.students[$0].shown }.joined(separator: "; ")
            let old = earlier[submission.name]
            let correction: String? = old.flatMap {
                $0.isCorrection ? ($0.student.isEmpty ? "nobody" : $0.student) : nil
            }
            // If the new proposal equals the correction, keep the old proposal, so that the row stays a correction.
            return Row(
                assignment: sharesTitle ? assignment.key : assignment.title, submission: submission.name,
                student: correction ?? proposed, proposed: correction == proposed ? old?.proposed ?? "" : proposed,
                evidence: matches.map { "\($0.status.rawValue): \($0.evidence)" }.joined(separator: "; ").capped,
                others: old?.others ?? otherTitles.map { _ in "" })
        }
    }

    func write(to path: String) throws {
        let cells = rows.map { [$0.assignment, $0.submission, $0.student, $0.proposed, $0.evidence] + $0.others }
        try GradesFolder.write(Data(("\u{feff}" + CSV.text(of: [Self.header + otherTitles] + cells)).utf8), to: path)
    }

    /// Finds a submission by its name, even after a spreadsheet has dropped leading zeros.
    private struct Names {
        private let exact: Set<String>
        private let similar: [String: [String]]

        init(_ all: [Submitted]) {
            exact = Set(all.map(\.name))
            similar = Dictionary(grouping: exact) { Roster.normalized($0.trimmed) }
        }

        subscript(name: String) -> String? {
            if exact.contains(name) { return name }
            return similar[Roster.normalized(Archive.stem(of: name) ?? name)].flatMap { $0.count == 1 ? $0[0] : nil }
        }
    }
}
