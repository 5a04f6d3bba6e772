import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading

/// `labs grade`: grades a submission or a class.
/// - Returns: the exit status: 0 graded, 1 `--strict` rejects it, 3 it does not build, 4 grading gave no score, 5 it
///   was refused.
func grade(_ arguments: inout Arguments) throws -> Int32 {
    try withCommandErrors {
        if arguments.asksForSeedsFile { return try makeSeedsFile(&arguments) }
        let request = try GradeRequest(&arguments)
        if let folder = request.folder, request.changesFolder {
            // Taking the lock creates its file, and a command whose plan fails must write nothing.
            if !FolderLock.hasFile(in: folder) { _ = try GradePlan(request) }
            try FolderLock.acquire(folder) { note($0) }
        }
        let plan = try GradePlan(request)
        for line in plan.notes { note(line) }
        for form in plan.forms { try form.graded.checkToolchain() }
        return try request.isDryRun ? plan.show() : run(plan)
    }
}

extension GradePlan {
    /// The forms of the submissions that this command grades.
    fileprivate var forms: [Form] {
        let intakes: [Submission.Intake] =
            switch work {
            case .solution(_, let intake): [intake]
            case .all(let own): own.entries.map(\.1)
            }
        return options.forms.filter { form in intakes.contains { (try? $0.get().form) == form } }
    }
}

private func run(_ plan: GradePlan) throws -> Int32 {
    let options: GradeOptions = plan.options
    try options.seedChoice.save()
    switch plan.work {
    case .solution(let name, let intake):
        let file = SheetFile(format: options.format, path: options.request.out)
        let sheet: ScoreSheet = try prepare(options).grade(intake, as: name, to: file, keeping: [:])
        if options.request.exitsWithZero, !file.omits(sheet) { return 0 }
        return switch sheet.status {
        case .refused: 5
        case .buildFailed: 3
        case .incomplete, .notJudged: 4
        case .graded: status(of: [sheet], options.request)
        }
    case .all(let work):
        // The plan has applied this command's options to its own copy of the folder.
        let folder = try GradesFolder(options.request.folder ?? "")
        folder.closeFiles()
        // The build takes minutes, so a shard may well be stopped there.
        if work.shard.count > 1 { try folder.store(work.shard, of: options.assignment, isFinished: false) }
        do {
            let grading = ClassGrading(grading: try prepare(options), work: work, folder: folder)
            return status(of: try grading.grade(), options.request)
        } catch is Interruption.Notice {
            throw CommandError("interrupted. The same command continues from here.", status: 130)
        }
    }
}

private func status(of sheets: [ScoreSheet], _ request: GradeRequest) -> Int32 {
    if !sheets.allSatisfy(\.isComplete), !request.exitsWithZero { return 4 }
    return request.isStrict && !sheets.allSatisfy(\.passesStrictly) ? 1 : 0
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
private func prepare(_ options: GradeOptions) throws -> any SheetMaker {
    Interruption.watch()
    if options.isOfPuzzles { return try PuzzleGrading(options) }
    let (builder, notes) = try KitBuilder.opened(for: options, labs: CourseLab.all())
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
    try grading.checkHiddenTestsOfNoPart()
    return grading
}
