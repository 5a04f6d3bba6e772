import Bookkeeping
import Foundation
import GradePolicy
import Grading

/// `labs grade --class DIR --to OUT`: grades a class, one submission after another, and resumes where it stopped.
struct ClassGrading {
    let grading: any SheetMaker
    let list: ClassList
    let shard: Shard
    /// The submissions of this shard.
    let entries: [(ClassList.Entry, Submission.Intake)]
    let out: String

    /// Grades every submission whose record is missing or outdated. One that cannot be graded does not stop the others.
    /// - Returns: whether all have full points.
    func grade() throws -> Bool {
        // Reload the folder, because the preview has applied this command's options to the first in-memory copy.
        let folder = try GradesFolder(out)
        let options = grading.options
        for sentence in folder.unreadable { note("note: \(sentence), so it gives no grade") }
        let parts = Set(grading.exam.tests.map(\.part))
        let assignment = folder.resolve(
            options.requested, command: options.named, tests: grading.exam.tests, column: options.forClass.column)
        // Only the built graders know for certain which assignment this is.
        let haveGradersChanged: Bool = try folder.checkGraders(
            of: assignment, in: Kit.root, shard: (shard.number, shard.count), regrades: options.regrades)
        try folder.store(shard, of: assignment, isFinished: false)
        try folder.retire(allBut: Set(list.entries.map(\.name.capped)), of: assignment)
        try grading.checkReference(after: folder.latestSheet(of: assignment)?.referenceCheck)
        var basis = try grading.basis()
        let usual = Exam(tests: grading.usualExam.tests.filter { parts.contains($0.part) })
        var start = ContinuousClock.now
        var graded = 0
        var haveAllPassed = true
        // Cache the sheets by source, because team members often submit identical files.
        var twins: [[Data]: ScoreSheet] = [:]
        for (number, (entry, intake)) in entries.enumerated() {
            basis.submission = GradeRecord.Basis.digest(of: intake)
            let blank = grading.blankSheet(entry.name, of: intake)
            let (sheet, wasRun) = try folder.update(
                blank, by: entry.author, of: assignment, on: basis, usual: usual, format: options.format,
                // After an interruption, the submissions that the new graders have judged need not run again.
                isForced: options.regrades && !haveGradersChanged
            ) {
                if let twin = twins[intake.contents] { return twin }
                let left = Set(entries[number...].map { $0.1.contents }).subtracting(twins.keys)
                // Exclude this one-time build from the estimate of the remaining time.
                start += try ContinuousClock().measure { try grading.speedUp(for: left.count) }
                return try grading.grade(intake, as: entry.name, to: nil)
            }
            try Interruption.check()
            if sheet.status == .graded { twins[intake.contents] = sheet }
            if !sheet.passesStrictly { haveAllPassed = false }
            guard wasRun else { continue }
            graded += 1
            let left =
                (ContinuousClock.now - start) / .seconds(60) / Double(graded) * Double(entries.count - number - 1)
            let result =
                sheet.obstacle == nil ? " has \(sheet.points) of \(sheet.maximum) points" : ": \(sheet.status.rawValue)"
            note("\(number + 1) of \(entries.count): \(sheet.name)\(result), \(Int(left.rounded(.up))) min left")
        }
        try folder.adopt(options.forClass, for: [assignment])
        try folder.store(shard, of: assignment, isFinished: true)
        let lines: [String] = try ClassGrades(folder, about: [assignment], options: options.forClass).publish()
        let reports = folder.reportsPath(of: assignment)
        note("\(graded) graded, \(entries.count - graded) unchanged; see \(out)/scores.csv and \(reports)")
        // With a roster, the last line says what to do next. Without one, the warnings come last.
        let split: Int = try folder.roster(of: assignment) == nil ? lines.count : lines.count - 1
        for line in lines[..<split] { print(line) }
        fflush(nil)
        grading.warnOfHiddenTests(on: folder.records(of: assignment).map(\.sheet))
        for line in lines[split...] { print(line) }
        return haveAllPassed
    }
}
