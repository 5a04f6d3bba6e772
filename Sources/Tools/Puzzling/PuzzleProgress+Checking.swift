import CourseFile
import GradePolicy

extension PuzzleProgress {
    /// Repeats the solutions of the course's puzzles, because the kit may have changed since they were saved.
    /// - Returns: a sentence for each one that does not work.
    /// - Throws: `Interruption.Notice`.
    package func objections(in course: Course) throws -> [String] {
        let solutions: [Int: [String]] = entries.compactMapValues(\.solution).filter { course.puzzles[$0.key] != nil }
        do {
            let all: [Puzzle] = solutions.isEmpty ? [] : try Puzzle.all()
            guard !all.isEmpty else { return [] }
            Interruption.watch()
            let program = try PuzzleProgram(all)
            return try all.compactMap { puzzle in
                let objection: String? = try solutions[puzzle.number].flatMap {
                    try program.objection(to: $0, in: puzzle)
                }
                try Interruption.check()
                return objection.map {
                    "your saved moves no longer solve puzzle \(puzzle.number), and may earn nothing. \($0) "
                        + "Solve it again with labs puzzles \(puzzle.number)."
                }
            }
        } catch let error as CommandError {
            try Interruption.check()
            return ["your moves could not be checked: \(error.message)"]
        }
    }
}
