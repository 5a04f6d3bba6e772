import Foundation
import Grading

/// A grades folder in the legacy format, which stored results but not the roster from which they were computed.
struct EarlierFolder: Decodable {
    private struct Listed: Decodable {
        let earned: String
        let result: String?
    }

    private struct Record: Decodable {
        struct Sheet: Decodable { let author: Author? }
        let sheet: Sheet
    }

    /// Keyed by assignment key, then by submission name, or by student name if there is no submission.
    private var listed: [String: [String: Listed]] = [:]
    private var exports: ExportLog = ExportLog()
    private var columns: [String: String] = [:]
    private var withTeams: [String] = []
    private var adjustments, matching, gradebook: String?

    /// - Parameter state: the contents of `state.json`; nil if there is none.
    /// - Returns: nil if it is damaged.
    init?(state: Data?) {
        guard let state else { return }
        guard let decoded = try? JSONDecoder().decode(Self.self, from: state) else { return nil }
        self = decoded
    }

    /// The legacy format stored the author in the sheet.
    static func author(inRecord data: Data) -> Author? {
        (try? JSONDecoder().decode(Record.self, from: data))?.sheet.author
    }

    /// Fills in the folder's facts and grade lists from the legacy data, in memory only.
    func convert(_ folder: GradesFolder) throws {
        folder.state.exports = exports
        folder.state.contents["gradebook.csv"] = gradebook
        let assignments: [Assignment] = folder.storedAssignments
        folder.state.contents["feedback.zip"] = assignments.count > 1 ? "earlier" : assignments.first?.key
        for assignment in assignments {
            let records = folder.records(of: assignment)
            guard records.allSatisfy({ $0.usualPoints == nil }) else { continue }
            var facts = Facts(column: columns[assignment.key], sharesWithTeams: withTeams.contains(assignment.key))
            facts.matching = matching.map { Self.path($0, in: folder) }
            facts.adjustments = adjustments.map { Self.path($0, in: folder) }
            var outcomes = Dictionary(uniqueKeysWithValues: records.map { ($0.sheet.name, $0.sheet.outcomes ?? []) })
            outcomes[""] = (listed[assignment.key] ?? [:]).sorted { $0.key < $1.key }.compactMap { student, grade in
                guard grade.earned == "no submission", let result = grade.result else { return nil }
                let step = Outcome.Step(text: "Adjusted without a submission", reason: nil)
                var outcome = Outcome(student: student, steps: [step], result: Double(result))
                outcome.isExcused = result == "excused"
                return outcome
            }
            if outcomes.values.joined().contains(where: { gradebook != nil || !$0.steps.isEmpty }) {
                facts.earlier = Facts.EarlierGrades(outcomes: outcomes, needsRoster: gradebook != nil)
            }
            folder.facts[assignment.key] = folder.facts[assignment.key] ?? facts
            folder.state.lists[assignment.key] = GradeList(
                try AssignmentGrades(
                    assignment, facts: facts, roster: nil, submissions: records.map(Submitted.init),
                    rules: CourseRules()))
        }
    }

    /// The legacy format stored absolute paths, so a missing file may have moved with the folder.
    private static func path(_ path: String, in folder: GradesFolder) -> StoredPath {
        let inside = "\(folder.path)/\(URL(fileURLWithPath: path).lastPathComponent)"
        return StoredPath([path, inside].first(where: FileManager.default.fileExists) ?? path, from: folder.path)
    }
}
