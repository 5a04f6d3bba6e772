import Bookkeeping
import Foundation
import GradePolicy
import Grading

/// `labs grade --class DIR --to OUT`: grades a class, one submission after another, and resumes where it stopped.
struct ClassGrading {
    let grading: any SheetMaker
    let work: GradePlan.Class
    let folder: GradesFolder

    private var shard: Shard { work.shard }
    private var entries: [(ClassList.Entry, Submission.Intake)] { work.entries }

    /// Grades every submission whose record is missing or outdated. One that cannot be graded does not stop the others.
    /// - Returns: the sheets of all submissions.
    func grade() throws -> [ScoreSheet] {
        let options = grading.options
        for sentence in folder.unreadable { note("note: \(sentence), so it gives no grade") }
        let parts = Set(grading.exam.tests.map(\.part))
        let assignment = folder.resolve(
            options.requested, command: options.request.named, tests: grading.exam.tests,
            column: options.forClass.column)
        // Only the built graders know for certain which assignment this is.
        let haveGradersChanged: Bool = try folder.checkGraders(
            of: assignment, in: Kit.root, shard: (shard.number, shard.count), regrades: options.request.regrades)
        try grading.checkHiddenTests(after: folder.latestSheet(of: assignment)?.referenceCheck) {
            try folder.checkHiddenTests($0, options: options.forClass)
        }
        try folder.store(shard, of: assignment, isFinished: false)
        try folder.retire(allBut: Set(work.list.entries.map(\.name.capped)), of: assignment)
        var basis = try grading.basis()
        let usual = Exam(tests: grading.usualExam.tests.filter { parts.contains($0.part) })
        let start = ContinuousClock.now
        var graded = 0
        var sheets: [ScoreSheet] = []
        // Cache the sheets by source, because team members often submit identical files.
        var twins: [[Data]: ScoreSheet] = [:]
        for (number, (entry, intake)) in entries.enumerated() {
            basis.submission = GradeRecord.Basis.digest(of: intake)
            let blank = grading.blankSheet(entry.name, of: intake)
            let (sheet, wasRun) = try folder.update(
                blank, by: entry.author, of: assignment, on: basis, usual: usual, format: options.format,
                // After an interruption, the submissions that the new graders have judged need not run again.
                isForced: options.request.regrades && !haveGradersChanged
            ) { known in
                if let twin = twins[intake.contents] { return twin }
                return try grading.grade(intake, as: entry.name, to: nil, keeping: known)
            }
            try Interruption.check()
            if sheet.status == .graded { twins[intake.contents] = sheet }
            sheets.append(sheet)
            guard wasRun else { continue }
            graded += 1
            let left =
                (ContinuousClock.now - start) / .seconds(60) / Double(graded) * Double(entries.count - number - 1)
            let result =
                sheet.status == .graded
                ? " has \(sheet.points) of \(sheet.maximum) points" : ": \(sheet.status.rawValue)"
            note("\(number + 1) of \(entries.count): \(sheet.name)\(result), \(Int(left.rounded(.up))) min left")
        }
        try folder.adopt(options.forClass, for: [assignment])
        try folder.store(shard, of: assignment, isFinished: true)
        let grades = try ClassGrades(folder, about: [assignment], options: options.forClass)
        let lines: [String] = try grades.publish(after: work.grades)
        let reports = folder.reportsPath(of: assignment)
        note("\(graded) graded, \(entries.count - graded) unchanged; see \(folder.path)/scores.csv and \(reports)")
        for line in lines { print(line) }
        return sheets
    }
}
