import Foundation
import GradePolicy
import Grading

/// A grade as the instructor last saw it.
struct ListedGrade: Codable, Equatable {
    /// Such as `22 of 30`.
    let earned: String
    /// The score after adjustments; nil if there were none.
    var result: String?

    var text: String { result.map { "\(earned), adjusted to \($0)" } ?? earned }
}

extension ListedGrade {
    init(_ sheet: ScoreSheet) {
        self.init(earned: sheet.score, result: sheet.adjustedResult)
    }
}

extension GradesFolder {
    func grades(of assignment: Assignment) -> [String: ListedGrade] {
        Dictionary(uniqueKeysWithValues: records(of: assignment).map { ($0.sheet.name, ListedGrade($0.sheet)) })
    }

    /// Compares an assignment's grades with those that were listed last, and adds the differences to `changes.csv`.
    /// - Parameter absent: the outcomes of students who have an adjustment, but no submission.
    /// - Returns: a line for each grade that has changed.
    func listChanges(of assignment: Assignment, absent: [Outcome]) throws -> [String] {
        let before = state.listed[assignment.key] ?? [:]
        var now = grades(of: assignment)
        let nothing = ListedGrade(earned: "no submission")
        for outcome in absent { now[outcome.student] = ListedGrade(earned: nothing.earned, result: outcome.resultText) }
        // A resubmission has another name in most systems.
        var earlier: [String: String] = [:]
        for name in before.keys.sorted() {
            if let identity = identity(of: name, in: assignment) { earlier[identity] = name }
        }
        var (changes, replaced): ([(name: String, old: String, new: String, cause: String)], Set<String>) = ([], [])
        for (name, grade) in now.sorted(by: { $0.key < $1.key }) where grade != before[name] {
            if let old = before[name] ?? (grade.earned == nothing.earned ? nothing : nil) {
                let cause = record(of: name, in: assignment)?.cause ?? "the record was replaced"
                changes.append((name, old.text, grade.text, old.earned == grade.earned ? "adjustments changed" : cause))
            } else if let other = identity(of: name, in: assignment).flatMap({ earlier[$0] }), let old = before[other] {
                changes.append((name, old.text, grade.text, "the earlier submission was \(other)"))
                replaced.insert(other)
            }
        }
        for (name, old) in before.sorted(by: { $0.key < $1.key }) where now[name] == nil && !replaced.contains(name) {
            let cause = old.earned == nothing.earned ? "adjustments changed" : "it is no longer in the class folder"
            changes.append((name, old.text, "no grade", cause))
        }
        if !changes.isEmpty {
            let (file, time) = ("\(path)/changes.csv", Timestamp(Date()).description)
            let header = CSV.text(of: [["time", "assignment", "submission", "old", "new", "cause"]])
            let rows = CSV.text(of: changes.map { [time, assignment.title, $0.name, $0.old, $0.new, $0.cause] })
            try Self.write((FileManager.default.contents(atPath: file) ?? Data(header.utf8)) + rows.utf8, to: file)
        }
        state.listed[assignment.key] = now
        guard !changes.isEmpty else { return before.isEmpty ? [] : ["no earlier grade of \(assignment.title) changed"] }
        return changes.map { "changed: \($0.name): \($0.old) -> \($0.new) (\($0.cause))" }
    }

    private func identity(of name: String, in assignment: Assignment) -> String? {
        record(of: name, in: assignment).flatMap { Author.of($0).identity }
    }
}
