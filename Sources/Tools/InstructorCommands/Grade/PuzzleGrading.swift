import Bookkeeping
import Foundation
import GradePolicy
import Grading
import Puzzling

/// Grades the moves that students hand in. They are only data, so nothing of theirs is built or needs a sandbox.
struct PuzzleGrading: SheetMaker {
    static let folders: LabFolders = LabFolders(dataFile: PuzzleProgress.fileName)

    let options: GradeOptions
    let exam: Exam
    private let puzzles: [Puzzle]
    private let program: PuzzleProgram

    var usualExam: Exam { exam }

    init(_ options: GradeOptions) throws {
        let (all, points) = (try Puzzle.all(), Course.current.puzzles)
        puzzles = all.filter { points[$0.number] != nil }
        guard puzzles.count == points.count else {
            throw CommandError(
                "this kit has no puzzles. Grade in the course's clone, or name it with --kit.", status: 2)
        }
        let tests = puzzles.map { Exam.Test(name: Course.test(ofPuzzle: $0.number), points: points[$0.number] ?? 0) }
        (self.options, exam, program) = (options, Exam(tests: tests), try PuzzleProgram(all))
    }

    /// Refuses a damaged file of moves, so that a dry run shows it too.
    static func checked(_ intake: Submission.Intake) -> Submission.Intake {
        intake.flatMap { submission in
            do { _ = try progress(in: submission) } catch {
                return .failure(Refusal(PuzzleProgress.fileName, (error as? CommandError)?.message ?? "\(error)"))
            }
            return intake
        }
    }

    private static func progress(in submission: Submission) throws -> PuzzleProgress {
        try PuzzleProgress(reading: submission.files.values.first ?? Data())
    }

    func basis() -> GradeRecord.Basis {
        let clusters = puzzles.map { "\($0.number) \($0.part) \($0.servers)" }.joined(separator: ", ")
        return GradeRecord.Basis(
            submission: "", tests: clusters, kit: program.fingerprint, seeds: "", limits: "", rules: "")
    }

    func speedUp(for left: Int) {}

    func blankSheet(_ name: String, of intake: Submission.Intake) -> ScoreSheet {
        // A folder of grades passes the profile and the cap on to its next assignment.
        var sheet = ScoreSheet(
            name, exam: exam, seeds: 1, notes: [], profile: options.profile, safetyCap: options.safetyCap)
        sheet.kit = .current
        return sheet
    }

    func grade(_ intake: Submission.Intake, as name: String, to file: SheetFile?) throws -> ScoreSheet {
        var sheet = blankSheet(name, of: intake)
        switch intake {
        case .failure(let refusal): sheet.obstacle = .refused(refusal.sentences)
        case .success(let submission):
            let entries = try Self.progress(in: submission).entries
            for puzzle in puzzles {
                var objection: String? = "No solution was handed in."
                if let moves = entries[puzzle.number]?.solution {
                    objection = try program.objection(to: moves, in: puzzle)
                }
                // Ctrl-C also ends the engine, which must not count against the student.
                try Interruption.check()
                sheet.enter([Course.test(ofPuzzle: puzzle.number): .puzzle(objection: objection)])
            }
        }
        sheet.isComplete = true
        try file?.write(sheet)
        try file?.show(sheet)
        return sheet
    }
}
