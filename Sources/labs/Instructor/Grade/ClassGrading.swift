import Foundation
import Grading

/// `labs grade --class DIR --to OUT`: grades a class, one submission after another, and resumes where it stopped.
struct ClassGrading {
    let grading: SubmissionGrading
    let list: ClassList
    /// The submissions of this shard.
    let entries: [(ClassList.Entry, Submission.Intake)]
    let out: String

    /// Grades every submission that is new or has changed. One that cannot be graded does not stop the others.
    /// - Returns: whether all have full points.
    func grade() throws -> Bool {
        let records = try ClassRecords(out)
        let start = ContinuousClock.now
        var graded = 0
        var haveAllPassed = true
        // The same source has the same score, and team members often submit the same.
        var twins: [[Data]: ScoreSheet] = [:]
        for (number, (entry, intake)) in entries.enumerated() {
            let fingerprint = try fingerprint(of: intake)
            let known = records.sheet(of: entry.name, fingerprint: fingerprint)
            let twin = twins[intake.contents]
            var sheet = try known ?? twin ?? grading.grade(intake, as: entry.name, to: nil)
            try Interruption.check()
            if sheet.status == .graded { twins[intake.contents] = sheet }
            (sheet.name, sheet.author, sheet.intakeNotes) = (entry.name.capped, entry.author, intake.notes)
            try records.report(sheet, of: entry.name, as: grading.options.format)
            try records.keep(sheet, of: entry.name, fingerprint: fingerprint)
            if !sheet.hasAllPoints { haveAllPassed = false }
            guard known == nil else { continue }
            try records.writeTable()
            graded += 1
            let left =
                (ContinuousClock.now - start) / .seconds(60) / Double(graded) * Double(entries.count - number - 1)
            let result =
                sheet.obstacle == nil ? " has \(sheet.points) of \(sheet.maximum) points" : ": \(sheet.status.rawValue)"
            note("\(number + 1) of \(entries.count): \(sheet.name)\(result), \(Int(left.rounded(.up))) min left")
        }
        try records.writeTable()
        let (sheets, names) = (records.sheets, Set(list.entries.map(\.name.capped)))
        print(ClassTable(sheets).text, terminator: "")
        for sheet in sheets where !names.contains(sheet.name) {
            print("removed: \(sheet.name) is no longer in the class folder; it stays in scores.csv only")
        }
        try grading.options.gradebook?.write(sheets.filter { names.contains($0.name) }, to: out)
        fflush(nil)
        note("\(graded) graded, \(entries.count - graded) unchanged; see \(out)/scores.csv and \(out)/reports")
        return haveAllPassed
    }

    /// What a score depends on: the submission, the exam and the seeds.
    private func fingerprint(of intake: Submission.Intake) throws -> String {
        var fingerprint = Fingerprint()
        for piece in try [grading.fingerprint] + intake.contents { fingerprint.add(piece) }
        return fingerprint.description
    }
}
