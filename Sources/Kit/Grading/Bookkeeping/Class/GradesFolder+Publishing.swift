import Foundation
import GradePolicy
import Grading

extension GradesFolder {
    /// Matches and adjusts the scores of some assignments, and writes the reports, the tables and the feedback.
    /// - Returns: the table of scores, and a line for each change and each thing that the instructor should check.
    /// - Throws: `ClassProblem` if one of the instructor's files has a mistake.
    package func publish(_ chosen: [Assignment], options: ClassOptions) throws -> [String] {
        try checkThatOneIsChosen(chosen, options)
        if let path = options.adjustments { state.adjustments = Self.absolute(path) }
        if let path = options.matching { state.matching = Self.absolute(path) }
        state.withTeams.removeAll { key in chosen.contains { $0.key == key } }
        if options.sharesWithTeams { state.withTeams += chosen.map(\.key) }
        if let column = options.column, let key = chosen.first?.key { state.columns[key] = column }
        var (gradebook, changes, report) = (options.roster.map(GradebookExport.init), [String](), [String]())
        // The instructor's own table keeps the columns of earlier assignments. An import changes no other column.
        let earlier = assignments.filter { other in
            options.roster?.system == .plain && !chosen.contains { $0.key == other.key || $0.title == other.title }
        }
        for assignment in earlier + chosen {
            var options = options
            options.sharesWithTeams = state.withTeams.contains(assignment.key)
            let all = records(of: assignment).map(Submitted.init)
            let review = try ClassReview(assignment, of: all, options: options, folder: self)
            let grades = review.grades(from: records(of: assignment).map(\.sheet))
            try review.writeMatching()
            try store(grades, of: assignment)
            changes += try listChanges(of: assignment, absent: grades.absent)
            let sheets = records(of: assignment).map(\.sheet)
            var lines = mixedGradingWarning(for: assignment) + review.report + grades.report
            if options.writesFeedbackArchive, chosen.contains(assignment) {
                lines += try writeFeedback(sheets, review: review, roster: options.roster)
            }
            if let roster = options.roster {
                let maxima = Set(sheets.map(\.maximum)).sorted()
                guard maxima.count < 2 else {
                    throw ClassProblem(
                        sentence: "the sheets of \(assignment.title) have different maxima, \(maxima), so they cannot "
                            + "share a column: grade all of them with the same course file and tests.")
                }
                lines +=
                    gradebook?.fill(
                        try GradeColumn(in: roster, named: state.columns[assignment.key], assignment: assignment),
                        with: grades.students, maximum: maxima.first ?? 0, log: &state.exports,
                        overwrites: options.overwrites && chosen.contains(assignment)) ?? []
            }
            if chosen.contains(assignment) { report += (chosen.count > 1 ? ["\(assignment.title):"] : []) + lines }
        }
        try writeScores()
        if let gradebook, !report.isEmpty {
            try setAsideGradebook(before: chosen.map(\.key).joined(separator: "-"))
            try writeTable(gradebook.csv, as: "gradebook")
            report[report.count - 1] += "; import \(path)/gradebook.csv"
        }
        let isChanged = changes.contains { $0.hasPrefix("changed") }
        let outputs = [("gradebook.csv", gradebook != nil), ("feedback.zip", options.writesFeedbackArchive)]
        for (name, isWritten) in outputs where isChanged && !isWritten {
            guard FileManager.default.fileExists(atPath: "\(path)/\(name)") else { continue }
            report.append("stale: \(path)/\(name) is from an earlier run, and lacks these changes")
        }
        try saveState()
        let table = table(of: chosen).text.split(separator: "\n").map(String.init)
        return table + (takeNotices() + changes + report).map { $0.capped.replacing("\n", with: " ") }
    }

    /// Keeps the gradebook of other assignments, which may not have been imported yet.
    private func setAsideGradebook(before keys: String) throws {
        defer { state.gradebook = keys }
        guard let earlier = state.gradebook, earlier != keys,
            let data = FileManager.default.contents(atPath: "\(path)/gradebook.csv")
        else { return }
        notices.append(
            "kept: the gradebook of \(earlier) is now \(try archive(data, as: "gradebook-\(earlier)", suffix: ".csv"))")
    }

    /// A Moodle worksheet, a named column and an archive of feedback each belong to one assignment.
    private func checkThatOneIsChosen(_ chosen: [Assignment], _ options: ClassOptions) throws {
        let sharesColumn = options.roster != nil && Set(chosen.map(\.title)).count < chosen.count
        guard chosen.count > 1,
            sharesColumn || options.roster?.system == .moodle || options.column != nil || options.writesFeedbackArchive
        else { return }
        throw ClassProblem(
            sentence: "the grades are of several assignments: pass --assignment with "
                + "\(chosen.map(\.key).joined(separator: " or ")).")
    }

    private func store(_ grades: ClassReview.Grades, of assignment: Assignment) throws {
        for var record in records(of: assignment) where record.sheet.outcomes != grades.submissions[record.sheet.name] {
            let before = record.sheet.adjustmentLines()
            record.sheet.outcomes = grades.submissions[record.sheet.name]
            if record.sheet.adjustmentLines() != before { record.format = record.format ?? .text }
            try keep(record, archiving: false)
        }
    }

    /// A warning if an assignment's submissions were graded with different tests, seeds or options, as can happen with
    /// shards.
    private func mixedGradingWarning(for assignment: Assignment) -> [String] {
        let bases = records(of: assignment).compactMap(\.basis)
        guard let first = bases.first else { return [] }
        let differences = bases.flatMap { basis in
            var basis = basis
            basis.submission = first.submission
            return basis.differences(from: first)
        }
        guard !differences.isEmpty else { return [] }
        let list = Set(differences).sorted().joined(separator: " and ")
        return ["mixed: the submissions were not graded alike; they differ in \(list)"]
    }

    private func writeFeedback(_ sheets: [ScoreSheet], review: ClassReview, roster: Roster?) throws -> [String] {
        let system = try FeedbackArchive.system(of: records(of: review.assignment).map(Author.of), roster: roster)
        let (archive, count, report) = try FeedbackArchive.make(for: system, sheets: sheets, match: review.match)
        try Self.write(archive, to: "\(path)/feedback.zip")
        return report + ["feedback: \(path)/feedback.zip has \(counted(count, "sheet")); upload it to \(system.name)"]
    }

    /// Removes and returns the notices so far, with repeated ones merged and counted.
    private func takeNotices() -> [String] {
        defer { notices = [] }
        var counts = Dictionary(notices.map { ($0, 1) }, uniquingKeysWith: +)
        return notices.compactMap { notice in
            counts.removeValue(forKey: notice).map {
                notice.hasPrefix("graded again, ") ? "\(counted($0, "submission")) \(notice)" : notice
            }
        }
    }
}
