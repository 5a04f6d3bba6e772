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
        if case .all(let directory, _, let shard) = options.subject {
            let entries = try ClassList.entries(of: absolute(directory), shard: shard)
            try Programs.require(ClassList.programs(for: entries, labs: labs.map(\.name)))
        }
        let (workshop, notes) = try Workshop.opened(for: options, labs: labs)
        if options.requiresSandbox, let gap = workshop.sandbox.gaps.first {
            throw CommandError("--require-sandbox: \(gap).", status: 2)
        }
        let screen = options.allowed.contains("all") ? nil : try workshop.screen(allowing: options.allowed)
        let grading = SubmissionGrading(workshop: workshop, labs: labs, options: options, screen: screen, notes: notes)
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

private func status(of sheet: ScoreSheet, _ options: GradeOptions) -> Int32 {
    switch sheet.obstacle {
    case .refused: 5
    case .doesNotBuild: 3
    case nil: options.isStrict && sheet.points < sheet.maximum ? 1 : 0
    }
}
