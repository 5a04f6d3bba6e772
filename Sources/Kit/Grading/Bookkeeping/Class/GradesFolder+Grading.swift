import Foundation
import GradePolicy
import Grading

extension GradesFolder {
    /// Brings the record of one submission up to date. The tests run only if its verdicts may have changed.
    /// - Parameters:
    ///   - blank: its sheet without results, which has the current points.
    ///   - isForced: whether to run the tests in any case.
    ///   - grade: runs the tests.
    /// - Returns: the sheet, and whether `grade` was called.
    package func update(
        _ blank: ScoreSheet, by author: Author, of assignment: Assignment, on basis: GradeRecord.Basis,
        format: SheetFormat, isForced: Bool = false, grade: () throws -> ScoreSheet
    ) throws -> (sheet: ScoreSheet, wasRun: Bool) {
        let old = record(of: blank.name, in: assignment)
        let reason = old?.reasonToGrade(on: basis, blank: blank) ?? (isForced ? "--regrade was passed" : nil)
        let reusable = reason == nil ? old?.sheet : nil
        var sheet = blank.filled(from: try reusable ?? grade())
        let isRescored = reusable.map { $0.lines != sheet.lines || $0.score != sheet.score } ?? false
        if !isRescored { sheet.outcomes = reusable?.outcomes }
        let record = GradeRecord(
            sheet: sheet, author: author, basis: basis, title: assignment.title,
            cause: reason ?? (isRescored ? "the points changed" : old?.cause), format: format,
            checked: Date().timeIntervalSince1970)
        try keep(record, archiving: reusable == nil || isRescored)
        if let old, old.basis == nil {
            notices.append(
                "graded again: \(sheet.name), whose record is from an earlier version: \(old.sheet.score) then, "
                    + "\(sheet.score) now")
        } else if let reason {
            notices.append("graded again, because \(reason)")
        }
        if reusable == nil { try writeScores() }
        return (sheet, reusable == nil)
    }

    /// Marks the records whose submissions have left the class folder. They are kept, but give no grade.
    package func retire(allBut names: Set<String>, of assignment: Assignment) throws {
        for var record in records(of: assignment) where !names.contains(record.sheet.name) {
            (record.removed, record.checked) = (true, Date().timeIntervalSince1970)
            try keep(record, archiving: false)
        }
    }

    /// Takes over the records of another folder. Of two records of a submission, the one that was checked later counts.
    /// - Throws: `ClassProblem` if one of them cannot be read.
    package func merge(_ other: GradesFolder) throws {
        try other.checkThatAllWereRead()
        for assignment in other.assignments {
            for record in other.allRecords(of: assignment) {
                let own = self.record(of: record.sheet.name, in: assignment)
                if let own, own.checked ?? 0 > record.checked ?? 0 {
                    guard own.sheet.score != record.sheet.score else { continue }
                    notices.append(
                        "older: \(other.path) has \(record.sheet.score) for \(record.sheet.name), but the later "
                            + "record with \(own.sheet.score) counts")
                    continue
                }
                if own == nil, let grade = other.state.listed[assignment.key]?[record.sheet.name] {
                    state.listed[assignment.key, default: [:]][record.sheet.name] = grade
                }
                let differs = own.map { $0.basis != record.basis || $0.sheet.score != record.sheet.score } ?? false
                try keep(record, archiving: differs)
                if record.format == nil { try copyReport(of: record, from: other) }
                // Two folders of one merge may disagree, and neither grade may vanish unmentioned.
                if let own, state.listed[assignment.key]?[own.sheet.name] == nil {
                    state.listed[assignment.key, default: [:]][own.sheet.name] = ListedGrade(own.sheet)
                }
            }
        }
        state.exports.merge(other.state.exports)
        state.columns.merge(other.state.columns) { own, _ in own }
        if adjustmentsPath == nil { state.adjustments = other.adjustmentsPath.map(Self.absolute) }
        if !FileManager.default.fileExists(atPath: matchingPath),
            FileManager.default.fileExists(atPath: other.matchingPath)
        {
            state.matching = Self.absolute(other.matchingPath)
            notices.append("matching: the corrections in \(other.matchingPath) apply here too")
        }
    }

    /// The adjustments file that was named last, or else the one in this folder; nil if there is none.
    var adjustmentsPath: String? {
        let own = "\(path)/\(Adjustments.fileName)"
        return state.adjustments ?? (FileManager.default.fileExists(atPath: own) ? own : nil)
    }

    var matchingPath: String { state.matching ?? "\(path)/\(MatchingFile.name)" }

    static func absolute(_ path: String) -> String { URL(fileURLWithPath: path).standardizedFileURL.path }

    /// The table of some assignments. A removed submission stays in it until its author hands in another.
    package func table(of assignments: [Assignment]) -> ClassTable {
        ClassTable(
            assignments.flatMap { assignment in
                let records = allRecords(of: assignment)
                let present =
                    records.contains(where: \.isRemoved)
                    ? Set(records.filter { !$0.isRemoved }.compactMap { Author.of($0).identity }) : []
                return records.filter { !$0.isRemoved || !present.contains(Author.of($0).identity ?? "") }
            })
    }

    func writeScores() throws { try writeTable(table(of: assignments).csv, as: "scores") }
}
