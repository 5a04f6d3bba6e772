import CourseFile
import Foundation
import GradePolicy
import Grading

extension ClassGrades {
    /// What is known before any test runs.
    package struct Preview {
        /// The output of a dry run.
        package let lines: [String]
        /// The lines with doubts about the whole class, which stop the command.
        package let obstacles: [String]
    }

    /// It throws the same errors as `publish`, except those that depend on test results.
    /// - Parameter refused: the names of the submissions that intake refuses.
    /// - Throws: `Problem` if the gradebook or the feedback could not be written.
    package func preview(refused: [String] = []) throws -> Preview {
        var lines: [Notice] =
            unseen(generalNotices) + changeNotices(.wouldChange) + chosenGrades.flatMap { unseen($0.report, of: $0) }
        lines += refused.map { Notice(.noGrade, "\($0) is refused, for the reason above") }
        if options.writesFeedbackArchive { _ = try chosenGrades.map(ClassExports.feedbackSystem) }
        var totals: [String] = []
        var obstacles: [Notice] = chosenGrades.flatMap(\.obstacles)
        let view: GradebookView = try GradebookView(self)
        if let gradebook = try Gradebook(self, view: view) {
            lines += unseen(gradebook.report)
            obstacles += gradebook.obstacles
            for column in gradebook.columns where isChosen(column.grades.assignment) {
                lines += gradebook.preview(column, log: view.log, overwrites: options.overwrites)
                let worth: String = column.column.worth.map { ", which is worth \(decimalText($0)) points" } ?? ""
                totals += ["the grades go into \(column.column.shown)\(worth)", column.grades.match.summary]
            }
        }
        return Preview(lines: (totals + lines.arranged).map(\.capped), obstacles: obstacles.distinct.map(\.line.capped))
    }

    /// The output of `labs report`, which stores no changes.
    package var pageNotices: [String] {
        let changes: [Notice] = changeNotices(.changed)
        let advice: String =
            "The page shows these changes. To write them into the sheets and the gradebook, run \(folder.mergeCommand)"
        let others: [Notice] = unseen(generalNotices).map { $0.confirmed(by: folder.mergeCommand) }
        return (changes + (changes.isEmpty ? [] : [Notice(.advice, advice)]) + others).arranged.map(\.capped)
    }

    /// The output of `publish`. Call it after the files are written, because writing them can add notices.
    func summary(of exports: ClassExports) -> [String] {
        var lines: [Notice] =
            unseen(
                generalNotices + changeNotices(.changed) + (exports.gradebook?.report ?? []) + staleLines
                    + exports.advice.warnings)
        for grades in chosenGrades {
            let own: [Notice] = grades.report + (exports.notices[grades.assignment.key] ?? [])
            // The details of a whole term, or of grades that were listed before, would bury the rest.
            let showsDetails: Bool = chosen.count == 1 && (runsTests || changes[grades.assignment.key] == nil)
            lines += unseen(own, of: grades).filter { showsDetails || $0.urgency != .detail }
                .map { chosen.count > 1 ? $0.tagged(grades.name) : $0 }
        }
        // A hand-made gradebook also has the other assignments' columns, where a changed grade may not be entered.
        for grades in all where !isChosen(grades.assignment) {
            let key: String = grades.assignment.key
            let isDue: Bool = changes[key]?.isEmpty == false || exports.advice.pending.contains(key)
            lines += (exports.notices[key] ?? []).filter { $0.doubt != nil || isDue && $0.urgency == .information }
                .map { $0.tagged(grades.name) }
        }
        if !options.isWholeClass {
            lines.add(.shard, "run labs merge on the folders of all shards before you use these results")
        }
        let table: [String] =
            runsTests ? ClassTable(chosenGrades.flatMap(\.records)).text.split(separator: "\n").map(String.init) : []
        let rest: [String] = overview + lines.arranged + [exports.advice.lastLine].compactMap(\.self)
        return table + rest.map { $0.capped.replacing("\n", with: " ") }
    }

    /// Leaves out the notes that an earlier command has shown, and remembers the others.
    private func unseen(_ notices: [Notice], of grades: AssignmentGrades? = nil) -> [Notice] {
        var seen: Set<Int> = Set(folder.state.notes ?? [])
        defer { folder.state.notes = seen.sorted() }
        let key: String = grades?.assignment.key ?? ""
        return notices.filter { $0.urgency != .note || seen.insert(crc32((key + $0.line).utf8)).inserted }
    }

    private var runsTests: Bool { options.testOptions != nil }

    private var overview: [String] {
        let regraded: [String] = folder.regraded.sorted { $0.key < $1.key }
            .map { "\(counted($0.value, "submission")) graded again, because \($0.key)" }
        let unchanged: [String] = chosenGrades.filter { changes[$0.assignment.key]?.isEmpty == true }.map(\.name)
        let hours: String = "late hours: \(lateHours.summary); see \(folder.path)/\(LateHoursLedger.tableName).csv"
        let first: [String] = chosenGrades.filter { !runsTests && changes[$0.assignment.key] == nil }.map {
            "\($0.name) has \(counted($0.records.count, "submission")); see \(folder.path)/scores.csv"
        }
        return first + regraded + (lateHours.isEmpty ? [] : [hours])
            + (unchanged.isEmpty ? [] : ["no earlier grade of \(unchanged.joined(separator: " or ")) changed"])
    }

    /// A warning for each exported file that is out of date. `ImportAdvice` covers changes that the gradebook lacks.
    private var staleLines: [Notice] {
        var others: [Notice] = folder.retiredExports
        if changes.values.contains(where: { !$0.isEmpty }), let page = folder.ownFile("class.html") {
            others.add(.stale, "\(page) lacks these changes; run labs report \(folder.path.shellQuoted)")
        }
        return others
            + all.map(\.assignment).filter { folder.state.stale?["feedback.zip"]?.contains($0.key) == true }.map {
                Notice(
                    .stale,
                    "\(folder.path)/feedback.zip lacks the changes of \($0.title); run labs merge with "
                        + "--assignment \($0.key) and --feedback-archive")
            }
    }
}
