import GradePolicy
import PlayProtocol
import Weaving

extension PuzzleProgram {
    /// The profile is fixed, so that submitted moves replay identically in every course.
    private static let profile: Profile = .standard

    /// - Parameter isCorrect: whether to play the puzzle's cluster without its change.
    package func engine(for puzzle: Puzzle, isCorrect: Bool = false, moves: [String] = []) -> PlayEngine {
        let start = PlayStart(lab: puzzle.part, servers: puzzle.servers, seed: 1, profile: Self.profile)
        return PlayEngine(
            MovesFile(start: start, moves: moves), program: path,
            variables: [WovenSolution.variable: "\(isCorrect ? 0 : puzzle.number)"])
    }

    /// Why the moves do not solve the puzzle; nil if they do. Any safety violation counts, even if the goal names a
    /// different one.
    package func objection(to moves: [String], in puzzle: Puzzle) throws -> String? {
        let engine = engine(for: puzzle)
        defer { engine.end() }
        let reply = try engine.play(moves, wantsRecord: false)
        // A program that cannot start must not cost the student points.
        guard !reply.startDigest.isEmpty else {
            throw CommandError(
                "the puzzles' program does not start. Delete \(Kit.path(Self.home)), and try again.\n"
                    + (reply.failure?.report ?? ""), status: 2)
        }
        if let failure = reply.failure {
            return failure.isHarm ? nil : "The run ends with \(failure.kind), which is not a violation of safety."
        }
        guard let misfit = reply.misfit else { return "The moves cause no harm." }
        return "Move \(reply.steps.count + 1) cannot be made: \(misfit)"
    }
}
