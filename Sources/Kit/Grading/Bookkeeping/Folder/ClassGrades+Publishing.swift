import Foundation
import GradePolicy
import Grading

extension ClassGrades {
    private var chosenGrades: [AssignmentGrades] { all.filter { isChosen($0.assignment) } }

    /// The output of a dry run. It throws the same errors as `publish`, except those that depend on test results.
    /// - Throws: `ClassProblem` if the gradebook or the feedback could not be written.
    package func preview() throws -> [String] {
        var lines = noteLines + changeLines("would change") + chosenGrades.flatMap(\.report)
        if options.writesFeedbackArchive { _ = try chosenGrades.map(feedbackSystem) }
        guard let gradebook = try Gradebook(self) else { return lines.map(\.capped) }
        for column in gradebook.columns where isChosen(column.grades.assignment) {
            lines += gradebook.preview(column, log: folder.state.exports, overwrites: options.overwrites)
        }
        return lines.map(\.capped)
    }

    /// Writes the matching of the chosen assignments.
    package func writeMatching() throws {
        guard chosenGrades.contains(where: { $0.facts.roster != nil }) else { return }
        for (path, file) in matchings.sorted(by: { $0.key < $1.key }) {
            let isLost: Bool = path == folder.ownFile(GradesFolder.copy(ofOwn: MatchingFile.name))
            try file.write(to: isLost ? "\(folder.path)/\(MatchingFile.name)" : path)
        }
    }

    /// Stores the facts and the changes, and writes the reports, the tables and the feedback.
    /// - Returns: the table of scores, and a line for each change and each thing that the instructor should check.
    /// - Throws: `ClassProblem` if the gradebook or the feedback cannot be made. Nothing is written then.
    package func publish() throws -> [String] {
        var feedback: Data?
        var report: [String] = []
        var gradebook = try Gradebook(self)
        let filled = try gradebook?.fill(log: &folder.state.exports, overwriting: options.overwrites ? chosen : [])
        for grades in chosenGrades {
            let mixed = grades.records.mixedInputs.joined(separator: " and ")
            if chosen.count > 1 { report.append("\(grades.assignment.title):") }
            if !mixed.isEmpty { report.append("mixed: the submissions were not graded alike; they differ in \(mixed)") }
            report += grades.report
            if options.writesFeedbackArchive {
                let system = try feedbackSystem(of: grades)
                let made = try FeedbackArchive.make(
                    for: system, sheets: grades.records.map(\.sheet), match: grades.match)
                feedback = made.archive
                report += made.report
                report.append(
                    "feedback: \(folder.path)/feedback.zip has \(counted(made.count, "sheet")); upload it to "
                        + system.name)
            }
            report += filled?[grades.assignment.key] ?? []
        }
        try writeMatching()
        try writeReports()
        try folder.writeTable(ClassTable(all.flatMap(tableRecords)).csv, as: "scores")
        if let gradebook {
            try setAside("gradebook", ".csv", for: Data(gradebook.csv.utf8))
            try folder.writeTable(gradebook.csv, as: "gradebook")
            report[report.count - 1] += "; import \(folder.path)/gradebook.csv"
            report.insert(contentsOf: gradebook.report, at: 0)
        }
        if let feedback {
            try setAside("feedback", ".zip", for: feedback)
            try GradesFolder.write(feedback, to: "\(folder.path)/feedback.zip")
        }
        report += staleLines(exported: gradebook?.columns.map(\.grades.assignment.key) ?? [])
        try logChanges()
        try folder.save()
        let regraded = folder.regraded.sorted { $0.key < $1.key }
            .map { "\(counted($0.value, "submission")) graded again, because \($0.key)" }
        let unchanged = chosen.filter { changes[$0.key]?.isEmpty == true }
            .map { "no earlier grade of \($0.title) changed" }
        let table = ClassTable(chosenGrades.flatMap(\.records)).text.split(separator: "\n").map(String.init)
        let lines = regraded + noteLines + changeLines("changed") + unchanged + report
        return table + lines.map { $0.capped.replacing("\n", with: " ") }
    }

    private func writeReports() throws {
        for grades in all {
            let assignment = grades.assignment
            // The report of an older record is in an unknown format, and stays unless adjustments must be shown.
            for record in grades.records where record.format != nil || record.sheet.adjustedResult != nil {
                try folder.writeReport(of: record)
            }
            folder.state.lists[assignment.key] = lists[assignment.key]
            if isChosen(assignment) { folder.facts[assignment.key]?.times = grades.times.receipts }
            try folder.keepCopies(of: grades.facts)
        }
    }

    private func logChanges() throws {
        let time = Timestamp(Date()).description
        let rows: [[String]] = all.map(\.assignment).flatMap { assignment in
            (changes[assignment.key] ?? []).map {
                [time, assignment.title, $0.submission, $0.old, $0.new, $0.cause, $0.student] + $0.cells
            }
        }
        let file = "\(folder.path)/changes.csv"
        let log: Data = FileManager.default.contents(atPath: file) ?? Data()
        let new: Data = Data(CSV.text(of: rows).utf8)
        // The same changes cannot happen twice in a row. If the log ends with them, an interrupted command wrote them.
        let ends = [log, new].map { CSV.rows(in: $0).suffix(rows.count).map { $0.dropFirst() } }
        guard ends[0] != ends[1] else { return }
        // Earlier versions had fewer columns.
        let header: String = "time,assignment,submission,old,new,cause,student,old in gradebook,new in gradebook\r\n"
        let earlier = log.drop { $0 != 0x0a }.dropFirst()
        try GradesFolder.write(Data(header.utf8) + earlier + new, to: file)
    }

    /// A removed submission stays in the table until its author hands in another.
    private func tableRecords(of grades: AssignmentGrades) -> [GradeRecord] {
        let present = Set(grades.submissions.compactMap(\.author.identity))
        return grades.records
            + folder.allRecords(of: grades.assignment).filter {
                $0.isRemoved && !present.contains(Author.of($0).identity ?? "")
            }
    }

    private func feedbackSystem(of grades: AssignmentGrades) throws -> CourseSystem {
        try FeedbackArchive.system(of: grades.submissions.map(\.author), roster: grades.match.roster)
    }

    /// Archives the existing export if it is for other assignments, because it may not have been uploaded yet.
    private func setAside(_ name: String, _ suffix: String, for new: Data) throws {
        let keys = chosen.map(\.key).joined(separator: "-")
        guard let earlier = folder.state.contents.updateValue(keys, forKey: name + suffix), earlier != keys,
            let data = FileManager.default.contents(atPath: "\(folder.path)/\(name)\(suffix)"), data != new
        else { return }
        let kept = try folder.archive(data, as: "\(name)-\(earlier.prefix(200))", suffix: suffix)
        folder.notices.append("kept: the \(name) of \(earlier) is now \(kept)")
    }

    /// A warning for each exported file that lacks the latest changes.
    private func staleLines(exported: [String]) -> [String] {
        all.filter { changes[$0.assignment.key]?.isEmpty == false }.flatMap { grades in
            let (key, title) = (grades.assignment.key, grades.assignment.title)
            let lacksGrades = !exported.contains(key) && folder.ownFile("gradebook.csv") != nil
            let lacksFeedback =
                folder.state.contents["feedback.zip"] == key && folder.ownFile("feedback.zip") != nil
                && !(options.writesFeedbackArchive && isChosen(grades.assignment))
            return [("gradebook.csv", "--roster", lacksGrades), ("feedback.zip", "--feedback-archive", lacksFeedback)]
                .filter(\.2).map { name, option, _ in
                    "stale: \(folder.path)/\(name) lacks the changes of \(title); run labs merge with --assignment "
                        + "\(key) and \(option)"
                }
        }
    }
}
