import PlayProtocol

/// The puzzle that is open, and the player's progress.
final class PuzzleSession {
    /// What the page shows. It has only the hints that were requested, and the explanation only after a solution.
    struct Shown: Encodable {
        struct Title: Encodable {
            let number: Int
            let name, topic: String
            let isSolved: Bool
        }

        let all: [Title]
        let number: Int
        let name, about, goal, change: String
        let shortest: Int
        let hints: [String]
        let hintsLeft: Int
        let best: Effort?
        let rule, source: String?
        /// The number of moves after which the puzzle is solved; nil if the current moves do not solve it.
        let solvedAt: Int?
        /// The states that the correct code reaches after the solving moves, and at the current position.
        let correctEnd, correct: PlayReply?
        /// What is wrong with the saved progress.
        let problem: String?
    }

    /// Ranks solutions. Those without a `run` move rank higher, because one `run` does the work of many moves.
    struct Effort: Encodable, Comparable {
        let moves: Int
        let usesRun: Bool

        init(_ solution: [String]) {
            moves = solution.count
            usesRun = solution.contains { $0.split(whereSeparator: \.isWhitespace).first == "run" }
        }

        static func < (one: Self, other: Self) -> Bool {
            one.usesRun == other.usesRun ? one.moves < other.moves : other.usesRun
        }
    }

    private let puzzles: [Puzzle]
    private let program: PuzzleProgram
    private let path: String
    private var progress: PuzzleProgress
    private var puzzle: Puzzle
    private var engines: (changed: PlayEngine, correct: PlayEngine)
    private var solved: (moves: [String], correct: PlayReply)?
    private var hints: Int
    /// Caches `stillSolves` for each puzzle.
    private var verdicts: [Int: [[String]: Bool]] = [:]
    private(set) var game: Game

    init(_ puzzles: [Puzzle], opening puzzle: Puzzle, progressAt path: String) throws {
        let program = try PuzzleProgram(puzzles)
        let progress = try PuzzleProgress(at: path)
        self.puzzles = puzzles
        self.program = program
        self.path = path
        self.progress = progress
        let entry = progress.entries[puzzle.number]
        let changed = program.engine(for: puzzle, moves: entry?.attempt ?? [])
        self.puzzle = puzzle
        hints = entry?.hints ?? 0
        game = try Game(changed)
        engines = (changed, program.engine(for: puzzle, isCorrect: true))
    }

    /// Resumes another puzzle where the player left it.
    func open(_ number: Int) throws {
        guard let next = puzzles.first(where: { $0.number == number }) else {
            throw CommandError("there is no puzzle \(number).")
        }
        let entry = try PuzzleProgress(at: path).entries[number]
        let changed = program.engine(for: next, moves: entry?.attempt ?? [])
        game = try Game(changed, after: game.state.revision)
        end()
        engines = (changed, program.engine(for: next, isCorrect: true))
        puzzle = next
        hints = entry?.hints ?? 0
        solved = nil
    }

    func giveHint() { hints = min(hints + 1, puzzle.hints.count) }

    func end() {
        engines.changed.end()
        engines.correct.end()
    }

    /// Checks whether the moves solve the puzzle, and saves the progress.
    func update() throws -> Shown {
        let moves = game.file.moves
        if game.state.reply.failure?.isHarm == true {
            if solved?.moves != moves { solved = (moves, try engines.correct.play(moves, wantsRecord: false)) }
        } else if let known = solved?.moves, !game.state.moves.starts(with: known) {
            solved = nil
        }
        var problem = save(attempt: moves)
        if problem == nil, let stored = progress.entries[puzzle.number]?.solution, try !stillSolves(stored) {
            problem = "Your saved solution does not work in this version of the puzzle. Solve it again to replace it."
        }
        let best = [progress.entries[puzzle.number]?.solution, solved?.moves].compactMap { $0.map(Effort.init) }.min()
        return Shown(
            all: puzzles.map {
                Shown.Title(
                    number: $0.number, name: $0.name, topic: $0.topic,
                    isSolved: progress.entries[$0.number]?.solution != nil)
            },
            number: puzzle.number, name: puzzle.name, about: puzzle.about, goal: puzzle.goal, change: puzzle.change,
            shortest: puzzle.shortest, hints: Array(puzzle.hints.prefix(hints)),
            hintsLeft: max(0, puzzle.hints.count - hints), best: best, rule: best == nil ? nil : puzzle.rule,
            source: best == nil ? nil : puzzle.source, solvedAt: solved?.moves.count, correctEnd: solved?.correct,
            correct: try solved.map {
                $0.moves == moves ? $0.correct : try engines.correct.play(moves, wantsRecord: false)
            },
            problem: problem)
    }

    /// Revalidates a saved solution, because the puzzle or the progress file may have changed since it was saved.
    private func stillSolves(_ moves: [String]) throws -> Bool {
        let verdict: Bool = try verdicts[puzzle.number]?[moves] ?? (program.objection(to: moves, in: puzzle) == nil)
        verdicts[puzzle.number] = [moves: verdict]
        return verdict
    }

    /// - Returns: a message for the player if saving fails.
    private func save(attempt: [String]) -> String? {
        do {
            let stored = try PuzzleProgress(at: path).entries[puzzle.number]?.solution
            let isBetter = try solved.map { new in
                guard let stored, stored != new.moves else { return true }
                return try Effort(new.moves) < Effort(stored) || !stillSolves(stored)
            }
            progress = try PuzzleProgress.update(puzzle.number, at: path) { entry in
                entry.attempt = attempt.isEmpty ? nil : attempt
                if hints > entry.hints ?? 0 { entry.hints = hints }
                if isBetter == true { entry.solution = solved?.moves }
            }
            return nil
        } catch {
            return "Your progress is not saved: \((error as? CommandError)?.message ?? "\(error)")"
        }
    }
}
