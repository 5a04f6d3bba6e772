import CourseFile
import Foundation
import GradePolicy
import Grading

extension ClassGrades {
    /// Writes the files that match submissions to students, for the chosen assignments.
    package func writeMatching() throws {
        guard chosenGrades.contains(where: { $0.facts.roster != nil }) else { return }
        for (path, file) in matchings.sorted(by: { $0.key < $1.key }) {
            let isLost: Bool = path == folder.ownFile(GradesFolder.copy(ofOwn: MatchingFile.name))
            try file.write(to: isLost ? "\(folder.path)/\(MatchingFile.name)" : path)
        }
    }

    /// Stores the facts and the changes, and writes the reports, the tables and the feedback.
    /// - Parameter plan: the same command's grades before its tests ran. Some doubts arise only then.
    /// - Returns: a line for each change and each problem that the instructor should check. If the command ran tests,
    ///   the table of scores comes first.
    /// - Throws: `Problem` if the gradebook or the feedback cannot be made. Nothing is written then.
    package func publish(after plan: ClassGrades? = nil) throws -> [String] {
        let exports: ClassExports = try ClassExports(self)
        let planned: Set<String> = plan?.folder.askedCodes ?? []
        folder.askedCodes.formUnion(planned)
        folder.storeCodes(of: options, in: chosen)
        try store(exports)
        let lines: [String] = summary(of: exports)
        try folder.save()
        return lines
    }

    private func store(_ exports: ClassExports) throws {
        folder.state.exports = exports.log
        try writeMatching()
        try writeReports()
        try withdrawExposedTests()
        try folder.writeTable(ClassTable(all.flatMap(tableRecords)).csv, as: "scores")
        if lateHours.isEmpty {
            try folder.retireTable(LateHoursLedger.tableName)
        } else {
            try folder.writeTable(lateHours.csv, as: LateHoursLedger.tableName)
        }
        if let gradebook = exports.gradebook, !gradebook.columns.isEmpty {
            for (key, column) in gradebook.records { folder.facts[key]?.lastColumn = column }
            try write(gradebook)
        }
        if let feedback = exports.feedback {
            try setAside("feedback", ".zip", for: feedback, of: chosen)
            try GradesFolder.write(feedback, to: "\(folder.path)/feedback.zip")
        }
        folder.state.stale = staleExports(after: exports)
        try logChanges()
    }

    private func write(_ gradebook: Gradebook) throws {
        let export: GradebookExport = gradebook.export
        let whole: String = "\(folder.path)/\(Gradebook.wholeFile)"
        if export.isPartial { try GradesFolder.write(Data(export.wholeCSV.utf8), to: whole) } else { unlink(whole) }
        guard !gradebook.keepsFile(in: folder) else { return }
        let held: [Assignment] = gradebook.columns.map(\.grades.assignment).filter(isChosen)
        try setAside("gradebook", ".csv", for: Data(export.csv.utf8), of: held)
        try folder.writeTable(export.csv, as: "gradebook")
    }

    private func writeReports() throws {
        // Nobody should hand out a sheet that no longer counts. It is written again if the assignment returns.
        for var record in folder.retiredAssignments.flatMap(folder.records) where record.format != nil {
            record.removed = true
            try folder.writeReport(of: record)
        }
        for grades in all {
            let assignment = grades.assignment
            // A legacy record does not store its report's format, so keep that report unless adjustments must be shown.
            for record in grades.records where record.format != nil || record.sheet.adjustedResult != nil {
                try folder.writeReport(of: record)
            }
            folder.state.lists[assignment.key] = lists[assignment.key]
            if isChosen(assignment) { folder.facts[assignment.key]?.times = grades.times.receipts }
            try folder.keepCopies(of: grades.facts)
        }
    }

    /// Stores the corrected records of tests that were wrongly public, and removes the feedback that shows them.
    private func withdrawExposedTests() throws {
        for (key, names) in folder.exposed.sorted(by: { $0.key < $1.key }) {
            guard let assignment = all.map(\.assignment).first(where: { $0.key == key }) else { continue }
            folder.notices.add(
                .event,
                "earlier score sheets of \(assignment.title) showed hidden tests as public, and are now "
                    + "corrected. If students have them, replace those tests.")
            if let file = folder.ownFile("feedback.zip"), let data = FileManager.default.contents(atPath: file),
                [key, "earlier", nil].contains(folder.state.contents["feedback.zip"])
            {
                let kept: String = try folder.archive(data, as: "feedback-with-hidden-tests", suffix: ".zip")
                folder.notices.add(.event, "the earlier feedback.zip may show hidden tests, so it is now \(kept)")
                unlink(file)
            }
            for record in names.sorted().compactMap({ folder.record(of: $0, in: assignment) }) {
                try folder.keep(record, archiving: false)
            }
        }
    }

    /// The assignments whose changes each exported file lacks. A change stays here until it is exported.
    private func staleExports(after exports: ClassExports) -> [String: [String]] {
        let file: String = "feedback.zip"
        let isOld: Bool = exports.feedback == nil && folder.ownFile(file) != nil
        let outdated: [String] = all.map(\.assignment.key).filter { isOld && folder.state.contents[file] == $0 }
            .filter { changes[$0]?.isEmpty == false || folder.state.stale?[file]?.contains($0) == true }
        return ["gradebook.csv": exports.advice.pending, file: outdated]
    }

    private func logChanges() throws {
        let time = Timestamp(Date()).description
        let rows: [[String]] = all.flatMap { grades in
            (changes[grades.assignment.key] ?? []).map {
                [time, grades.name, $0.submission, $0.old, $0.new, $0.cause, $0.student] + $0.cells
            }
        }
        let file = "\(folder.path)/changes.csv"
        let log: Data = folder.contents(of: file) ?? Data()
        let new: Data = Data(CSV.text(of: rows).utf8)
        // If the log already ends with these changes, an interrupted command wrote them, so do not append them again.
        let ends = [log, new].map { CSV.rows(in: $0).suffix(rows.count).map { $0.dropFirst() } }
        guard ends[0] != ends[1] else { return }
        // A spreadsheet may have saved the log in another encoding, or with other separators.
        if (try? UserText.text(of: log)) == nil {
            let kept: String = try folder.archive(log, as: "changes", suffix: ".csv")
            folder.notices.add(.event, "changes.csv was not UTF-8 text, so the original is now \(kept)")
        }
        let header: String = "time,assignment,submission,old,new,cause,student,old in gradebook,new in gradebook\r\n"
        try GradesFolder.write(Data((header + CSV.text(of: Array(CSV.rows(in: log).dropFirst()))).utf8) + new, to: file)
    }

    /// A removed submission stays in the table until its author hands in another.
    private func tableRecords(of grades: AssignmentGrades) -> [GradeRecord] {
        let present = Set(grades.submissions.compactMap(\.author.identity))
        return grades.records
            + folder.allRecords(of: grades.assignment).filter {
                $0.isRemoved && !present.contains(Author.of($0).identity ?? "")
            }
    }

    /// Archives the existing export if it is for other assignments, because it may not have been uploaded yet.
    private func setAside(_ name: String, _ suffix: String, for new: Data, of assignments: [Assignment]) throws {
        let keys = assignments.map(\.key).joined(separator: "-")
        guard let earlier = folder.state.contents.updateValue(keys, forKey: name + suffix), earlier != keys,
            let data = FileManager.default.contents(atPath: "\(folder.path)/\(name)\(suffix)"), data != new
        else { return }
        let kept = try folder.archive(data, as: "\(name)-\(earlier.prefix(200))", suffix: suffix)
        folder.notices.add(.event, "the \(name) of \(earlier) is now \(kept)")
    }
}
