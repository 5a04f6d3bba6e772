import Foundation
import GradePolicy
import PlayProtocol

/// `labs puzzles --check`: checks that each puzzle can be solved, and that solving it requires both the puzzle's code
/// change and a fault.
struct PuzzleCheck {
    private let solutions: PuzzleProgress
    private let program: PuzzleProgram

    init(_ all: [Puzzle]) throws {
        guard FileManager.default.fileExists(atPath: Kit.path(Puzzle.solutions)) else {
            throw CommandError("--check needs \(Puzzle.solutions), which only the course's clone has.", status: 2)
        }
        solutions = try PuzzleProgress(at: Kit.path(Puzzle.solutions))
        program = try PuzzleProgram(all)
    }

    /// Prints a line for each puzzle.
    func passes(_ puzzles: [Puzzle]) throws -> Bool {
        var faulty = 0
        for puzzle in puzzles {
            try Interruption.check()
            let fault = try fault(of: puzzle)
            if fault != nil { faulty += 1 }
            let outcome = fault.map { "FAILED: \($0)" } ?? "\(puzzle.harm) in \(counted(puzzle.shortest, "move"))"
            print("puzzle \(puzzle.number): \(outcome)")
        }
        print("\(puzzles.count - faulty) of \(counted(puzzles.count, "puzzle")) passed")
        return faulty == 0
    }

    private func fault(of puzzle: Puzzle) throws -> String? {
        guard let moves = solutions.entries[puzzle.number]?.solution else { return "it has no stored solution." }
        let changed = program.engine(for: puzzle)
        let correct = program.engine(for: puzzle, isCorrect: true)
        defer { for engine in [changed, correct] { engine.end() } }
        if let (moves, kind) = try failureWithoutFaults(in: changed) {
            return "it ends with \(kind) without any fault: \(moves.joined(separator: "; "))"
        }
        let reply = try changed.play(moves, wantsRecord: false)
        guard let failure = reply.failure, failure.isHarm else {
            return "its solution does not work. \(try program.objection(to: moves, in: puzzle) ?? "")"
        }
        guard failure.kind == puzzle.harm, reply.steps.count == moves.count, moves.count == puzzle.shortest else {
            return "its solution causes \(failure.kind) in \(reply.steps.count) of its \(moves.count) moves, but its "
                + "file says \(puzzle.harm) and \(puzzle.shortest)."
        }
        // A move that the correct code does not allow is left out, so that the later ones are tried too.
        var fitting = moves
        while true {
            let spared = try correct.play(fitting, wantsRecord: false)
            if let kind = spared.failure?.kind { return "its solution also makes the correct code fail, with \(kind)." }
            guard spared.misfit != nil else { return nil }
            fitting.remove(at: spared.steps.count)
        }
    }

    /// Lets the cluster run, and asks for each operation that is offered, on a reliable network.
    private func failureWithoutFaults(in engine: PlayEngine) throws -> (moves: [String], kind: String)? {
        var moves = ["run 10000"]
        var reply = try engine.play(moves, wantsRecord: false)
        let operations = reply.offers.filter { $0.kind == "ask" }
            .map { ([$0.move] + $0.parameters.map(\.suggestion)).joined(separator: " ") }
        for operation in operations where reply.failure == nil {
            reply = try engine.play(moves + [operation, "run 300"], wantsRecord: false)
            moves = reply.steps.map(\.move)
        }
        return reply.failure.map { (moves, $0.kind) }
    }
}
