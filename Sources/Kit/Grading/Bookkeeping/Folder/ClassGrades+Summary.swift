import Foundation
import GradePolicy
import Grading

extension ClassGrades {
    /// The output of a dry run. It throws the same errors as `publish`, except those that depend on test results.
    /// - Throws: `Problem` if the gradebook or the feedback could not be written.
    package func preview() throws -> [String] {
        var lines = noteLines + changeLines("would change") + chosenGrades.flatMap(\.report)
        if options.writesFeedbackArchive { _ = try chosenGrades.map(ClassExports.feedbackSystem) }
        guard let gradebook = try Gradebook(self) else { return lines.map(\.capped) }
        for column in gradebook.columns where isChosen(column.grades.assignment) {
            lines += gradebook.preview(column, log: folder.state.exports, overwrites: options.overwrites)
        }
        return lines.map(\.capped)
    }

    /// The output of `publish`. Call it after the files are written, because writing them can add notices.
    func summary(of exports: ClassExports) -> [String] {
        var report: [String] = []
        for grades in chosenGrades {
            let mixed = grades.records.mixedInputs.joined(separator: " and ")
            if chosen.count > 1 { report.append("\(grades.assignment.title):") }
            if !mixed.isEmpty { report.append("mixed: the submissions were not graded alike; they differ in \(mixed)") }
            report += grades.report + (exports.notices[grades.assignment.key] ?? [])
        }
        if let gradebook = exports.gradebook {
            report[report.count - 1] += "; import \(folder.path)/gradebook.csv"
            report.insert(contentsOf: gradebook.report, at: 0)
        }
        report += staleLines + folder.retiredExports
        if changes.values.contains(where: { !$0.isEmpty }), let page = folder.ownFile("class.html") {
            report.append("stale: \(page) lacks these changes; run labs report \(folder.path)")
        }
        if !lateHours.isEmpty {
            report.append("late hours: \(lateHours.summary); see \(folder.path)/\(LateHoursLedger.tableName).csv")
        }
        let regraded = folder.regraded.sorted { $0.key < $1.key }
            .map { "\(counted($0.value, "submission")) graded again, because \($0.key)" }
        let unchanged = chosen.filter { changes[$0.key]?.isEmpty == true }
            .map { "no earlier grade of \($0.title) changed" }
        let table = ClassTable(chosenGrades.flatMap(\.records)).text.split(separator: "\n").map(String.init)
        let lines = regraded + noteLines + changeLines("changed") + unchanged + report
        return table + lines.map { $0.capped.replacing("\n", with: " ") }
    }

    /// A warning for each exported file that lacks the latest changes.
    private var staleLines: [String] {
        all.map(\.assignment).flatMap { assignment in
            [("gradebook.csv", "--roster"), ("feedback.zip", "--feedback-archive")]
                .filter { folder.state.stale?[$0.0]?.contains(assignment.key) == true }.map { name, option in
                    "stale: \(folder.path)/\(name) lacks the changes of \(assignment.title); run labs merge with "
                        + "--assignment \(assignment.key) and \(option)"
                }
        }
    }
}
