import Bookkeeping
import Foundation
import GradePolicy
import Grading

/// `labs grade`: grades a submission or a class.
/// - Returns: the exit status: 0 graded, 1 `--strict` rejects it, 3 it does not build, 5 it was refused.
func grade(_ arguments: inout Arguments) throws -> Int32 {
    try withCommandErrors {
        let options = try GradeOptions(&arguments)
        let labs = try CourseLab.all()
        let folders = options.isOfPuzzles ? PuzzleGrading.folders : LabFolders(grading: options.labs, of: labs)
        func checked(_ intake: Submission.Intake) -> Submission.Intake {
            options.isOfPuzzles ? PuzzleGrading.checked(intake) : intake
        }
        if let text = Course.current.upgradeNote { note("note: \(text)") }
        for name in Course.current.absentTests.map(\.name) {
            note("note: \(Course.fileName) names the hidden test \(name), which is not here. Is a --hidden missing?")
        }
        for sentence in options.unusedHiddenTests { note("note: \(sentence)") }
        if options.showsReplay { warnIfNotYetDue(options.assignment) }
        switch options.subject {
        case .solution(let solution):
            try checkPaths(solution, options)
            let name = URL(fileURLWithPath: solution).standardizedFileURL.lastPathComponent
            let intake = checked(try Submission.read(solution, labs: folders))
            if options.isDryRun { return DryRun.report([(name, intake)]) }
            let file = SheetFile(format: options.format, path: options.out)
            return status(of: try prepare(options, labs).grade(intake, as: name, to: file), options)
        case .all(let directory, let out, let shard):
            // A mistyped path or a missing program shows here, before minutes go into a build.
            let folder = options.grades
            let assignment = options.assignment
            try folder.adopt(options.forClass, for: [assignment])
            let roster: Roster? = try folder.roster(of: assignment)
            let list = try ClassList(absolute(directory), besides: options.ownPaths, roster: roster)
            let own: Set<String> = Set(list.entries.shard(shard.number, of: shard.count).map(\.name))
            var entries: [(ClassList.Entry, Submission.Intake)] = []
            let all: [Submitted] = try list.entries.map { entry in
                let intake: Submission.Intake = checked(try entry.read(folders))
                if own.contains(entry.name) { entries.append((entry, intake)) }
                return Submitted(entry, source: GradeRecord.Basis.digest(of: intake))
            }
            for sentence in list.skipped { note("skipped: \(sentence.capped)") }
            let download: [Submitted] = all.shard(shard.number, of: shard.count)
            let grades = try ClassGrades(folder, about: [assignment], options: options.forClass, download: download)
            let preview = try grades.preview()
            guard !options.isDryRun, let out else {
                let status = DryRun.report(entries.map { ($0.name, $1) })
                if options.forClass.matching != nil { try grades.writeMatching() }
                for line in preview { print(line) }
                return status
            }
            let given: Shard = Shard(shard.number, of: shard.count, in: all, command: options.named)
            // The build takes minutes, so a shard may well be stopped there.
            if shard.count > 1 { try folder.store(given, of: assignment, isFinished: false) }
            let grading = ClassGrading(
                grading: try prepare(options, labs), list: list, shard: given, entries: entries, out: out)
            do {
                return try grading.grade() || !options.isStrict ? 0 : 1
            } catch is Interruption.Notice {
                throw CommandError("interrupted. The same command continues from here.", status: 130)
            }
        }
    }
}

/// Turns the errors of the grading library into those of a command.
func withCommandErrors<Result>(_ body: () throws -> Result) throws -> Result {
    do {
        return try body()
    } catch let problem as Problem {
        throw CommandError(problem.description, status: 2)
    } catch let refusal as Refusal {
        throw CommandError(refusal.sentence, status: 2)
    } catch is Interruption.Notice {
        throw CommandError("interrupted.", status: 130)
    }
}

/// Builds the graders, and checks that this machine can grade.
private func prepare(_ options: GradeOptions, _ labs: [CourseLab]) throws -> any SheetMaker {
    Interruption.watch()
    if options.isOfPuzzles { return try PuzzleGrading(options) }
    let (builder, notes) = try SubmissionBuilder.opened(for: options, labs: labs)
    let screen: Screen? = try builder.screen(for: options)
    let grading = SubmissionGrading(builder: builder, options: options, screen: screen, notes: notes)
    guard !grading.exam.tests.isEmpty else {
        let labs = options.labs.joined(separator: ", ")
        throw CommandError(
            "the profile \(options.profile.rawValue) has no tests of \(labs)"
                + (Course.current == Course()
                    ? ": choose another with --profile." : " in this course. Check \(Course.fileName)."),
            status: 2)
    }
    return grading
}

private func warnIfNotYetDue(_ assignment: Assignment) {
    let course = Course.current
    for (name, policy) in course.latePolicies.sorted(by: { $0.key < $1.key }) where assignment.overlaps(name) {
        guard let deadline = policy.deadline,
            deadline.minutes(after: Timestamp(Date()), in: course.timeZone ?? .current) ?? 0 >= 0
        else { continue }
        note("note: \(name) is not due until \(deadline), and --replay-commands shows students the seeds.")
    }
}

private func checkPaths(_ solution: String, _ options: GradeOptions) throws {
    if let out = options.out, access(URL(fileURLWithPath: out).deletingLastPathComponent().path, W_OK) != 0 {
        throw CommandError("--out \(out) can't be written: name a file in a folder that you can write to.", status: 2)
    }
    // An autograder needs a sheet even for a missing submission, and listing the sheet's tests requires building the
    // graders.
    if options.out == nil, options.format == .text, !FileManager.default.fileExists(atPath: solution) {
        throw CommandError("there is no submission \(solution.debugDescription): check --solution.", status: 5)
    }
}

private func status(of sheet: ScoreSheet, _ options: GradeOptions) -> Int32 {
    if options.exitsWithZero { return 0 }
    return switch sheet.obstacle {
    case .refused: 5
    case .doesNotBuild: 3
    case nil: options.isStrict && !sheet.passesStrictly ? 1 : 0
    }
}
