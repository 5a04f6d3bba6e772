import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading
import Puzzling

/// Grades puzzle solutions. They are lists of moves, so no student code is built and no sandbox is needed.
struct PuzzleGrading: SheetMaker {
    static let folders: LabFolders = LabFolders(dataFile: PuzzleProgress.fileName)

    let options: GradeOptions
    let exam: Exam
    /// Each version of a puzzle that students may have played, newest first.
    private var versions: [(puzzle: Puzzle, program: PuzzleProgram)] = []

    var usualExam: Exam { exam }

    init(_ options: GradeOptions) throws {
        let all = try Puzzle.all()
        let points = Course.current.puzzles
        let puzzles: [Puzzle] = all.filter { points[$0.number] != nil }
        guard puzzles.count == points.count else {
            throw CommandError(
                "this kit has no puzzles. Grade in the course's clone, or name it with --kit.", status: 2)
        }
        let tests = puzzles.map { Exam.Test(name: Course.test(ofPuzzle: $0.number), points: points[$0.number] ?? 0) }
        self.options = options
        exam = Exam(tests: tests)
        for edition in PuzzleEditions.all() { try add(edition) }
        let unreleased: [Puzzle] = puzzles.filter { puzzle in !versions.contains { $0.puzzle.number == puzzle.number } }
        guard !unreleased.isEmpty else { return }
        if try CourseLab.hasReference() {
            note(
                "note: \(PuzzleEditions.folder) lacks \(counted(unreleased.count, "puzzle")) of the course, so today's "
                    + "code is used. If students played a release, repeat labs release to record it.")
        }
        let program: PuzzleProgram = try PuzzleProgram(all)
        versions += unreleased.map { ($0, program) }
    }

    private mutating func add(_ edition: String) throws {
        do {
            let all: [Puzzle] = try Puzzle.all(in: edition)
            let set: [Puzzle] = all.filter { Course.current.puzzles[$0.number] != nil }
            guard !set.isEmpty else { return }
            let program: PuzzleProgram = try PuzzleProgram(all, in: edition)
            versions += set.map { ($0, program) }
        } catch {
            try Interruption.check()
            throw CommandError(
                "\(edition) cannot be used. If it is damaged, delete it and repeat labs release.\n"
                    + ((error as? CommandError)?.message ?? error.localizedDescription), status: 2)
        }
    }

    /// Why the moves fail to solve the puzzle; nil if they solve any version of it.
    private func objection(to moves: [String], inPuzzle number: Int) throws -> String? {
        let objections: [String?] = try versions.filter { $0.puzzle.number == number }
            .map { try $0.program.objection(to: moves, in: $0.puzzle) }
        guard !objections.contains(nil) else { return nil }
        return objections[0].map {
            "The saved moves do not solve the puzzle in this kit, but may have in another. \($0)"
        }
    }

    /// Refuses a submission whose moves file is damaged. Checking before grading lets a dry run report it too.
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

    func basis() throws -> GradeRecord.Basis {
        let programs: String = Set(versions.map(\.program.fingerprint)).sorted().joined(separator: " ")
        let clusters = versions.map(\.puzzle).map { "\($0.number) \($0.part) \($0.servers)" }.joined(separator: ", ")
        let labs: [CourseLab] = try Puzzle.labs(of: versions.map(\.puzzle))
        let own: [String] = Graders.folders(of: labs, plays: true) + ["Sources/Kit/Playing/PuzzleEngine"]
        let graders = Graders(folders: own + Graders.modules(importedBy: own, in: Kit.root), in: Kit.root)
        return GradeRecord.Basis(
            submission: "", tests: clusters, graders: graders, kit: programs, seeds: "", limits: "", rules: "")
    }

    func blankSheet(_ name: String, of intake: Submission.Intake) -> ScoreSheet {
        // Puzzles ignore the profile, but the next assignment graded into this folder inherits it from this sheet.
        var sheet = ScoreSheet(
            name, exam: exam, seeds: 1, notes: [], profile: options.profile, safetyCap: options.safetyCap)
        sheet.kit = .current
        return sheet
    }

    func grade(_ intake: Submission.Intake, as name: String, to file: SheetFile?, keeping _: [String: TestResult])
        throws -> ScoreSheet
    {
        var sheet = blankSheet(name, of: intake)
        switch intake {
        case .failure(let refusal): sheet.obstacle = .refused(refusal.sentences)
        case .success(let submission):
            let entries = try Self.progress(in: submission).entries
            for number in Course.current.puzzles.keys.sorted() {
                let moves: [String]? = entries[number]?.solution
                let objection: String? =
                    try moves.map { try self.objection(to: $0, inPuzzle: number) } ?? "No solution was handed in."
                // Ctrl-C also ends the engine, which must not count against the student.
                try Interruption.check()
                sheet.enter([Course.test(ofPuzzle: number): .puzzle(objection: objection, hasMoves: moves != nil)])
            }
        }
        sheet.isComplete = true
        try file?.write(sheet)
        try file?.show(sheet)
        return sheet
    }
}
