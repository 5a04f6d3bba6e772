import Foundation
import Grading
import Synchronization

/// `labs grade`: the score of a submission.
/// - Returns: the status to exit with: 0 graded, 1 a test failed with `--strict`, 3 it does not build, 5 it was
///   refused.
func grade(_ arguments: inout Arguments) throws -> Int32 {
    let options = try GradeOptions(&arguments)
    let labs = try CourseLab.all()
    Interruption.watch()
    do {
        try checkSubject(of: options, labs: labs)
        let (workshop, notes) = try Workshop.opened(for: options, labs: labs)
        if options.requiresSandbox, let gap = workshop.sandbox.gaps.first {
            throw CommandError("--require-sandbox: \(gap).", status: 2)
        }
        let screen = options.allowed.contains("all") ? nil : try workshop.screen(allowing: options.allowed)
        let grading = SubmissionGrading(workshop: workshop, labs: labs, options: options, screen: screen, notes: notes)
        guard !grading.exam.tests.isEmpty else {
            let labs = options.labs.joined(separator: ", ")
            throw CommandError(
                "the profile \(options.profile.label) has no tests of \(labs): choose another with --profile.",
                status: 2)
        }
        switch options.subject {
        case .solution(let solution):
            let name = URL(fileURLWithPath: solution).standardizedFileURL.lastPathComponent
            let sheet = try grading.grade(solution, as: name, to: SheetFile(format: options.format, path: options.out))
            return status(of: sheet, options)
        case .all(let directory, let out, let shard):
            let entries = try ClassList.entries(of: absolute(directory), shard: shard)
            let haveAllPassed = try ClassGrading(grading: grading, entries: entries, out: out).grade()
            return options.isStrict && !haveAllPassed ? 1 : 0
        }
    } catch let problem as Workshop.Problem {
        throw CommandError(problem.sentence, status: 2)
    } catch let refusal as Refusal {
        throw CommandError(refusal.sentence, status: 2)
    } catch let problem as ChildProcess.Problem {
        throw CommandError(problem.sentence, status: 2)
    } catch is Interruption.Notice {
        throw CommandError("interrupted.", status: 130)
    }
}

/// Finds a mistyped path or a missing program before minutes go into a build.
private func checkSubject(of options: GradeOptions, labs: [CourseLab]) throws {
    switch options.subject {
    case .all(let directory, _, let shard):
        let entries = try ClassList.entries(of: absolute(directory), shard: shard)
        try Programs.require(ClassList.programs(for: entries, labs: labs.map(\.name)))
    case .solution(let solution):
        if let out = options.out, access(URL(fileURLWithPath: out).deletingLastPathComponent().path, W_OK) != 0 {
            throw CommandError(
                "--out \(out) can't be written: name a file in a folder that you may write to.", status: 2)
        }
        // An autograder needs a sheet even for a missing submission, and only the built graders know its rows.
        if options.out == nil, options.format == .text, !FileManager.default.fileExists(atPath: solution) {
            throw CommandError("there is no submission \(solution.debugDescription): check --solution.", status: 5)
        }
    }
}

private func status(of sheet: ScoreSheet, _ options: GradeOptions) -> Int32 {
    switch sheet.obstacle {
    case .refused: 5
    case .doesNotBuild: 3
    case nil: options.isStrict && sheet.points < sheet.maximum ? 1 : 0
    }
}
