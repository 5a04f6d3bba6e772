import BuildLayout
import Foundation
import GradePolicy
import PlayProtocol
import RunRecord

/// A file of moves, as `labs replay` and `labs shrink` use it.
struct SavedMoves {
    private let path: String
    private let engine: PlayEngine
    /// The state after all moves.
    private let reply: PlayReply

    /// Builds the graders, and makes the moves.
    /// - Throws: `CommandError` if a move is not possible in its state.
    init(at path: String, graders: String?) throws {
        self.path = path
        engine = PlayEngine(try MovesFile(named: path), graders: graders)
        try engine.build(ProgressNote())
        let moves = engine.game.moves
        reply = try engine.play(moves)
        guard let misfit = reply.misfit else { return }
        let move = "move \(reply.steps.count + 1), '\(moves[reply.steps.count].plain)'"
        throw CommandError(
            "\(path): \(move), cannot be made: \(misfit.plain) Your code or the kit may have changed. "
                + "Use labs play to go on from there.", status: 2)
    }

    func record() throws -> Data {
        if let failure = reply.failure, Citation.fatalKinds.contains(failure.kind) {
            throw CommandError("\(path): \(failure.report)")
        }
        return Data((reply.record ?? "").utf8)
    }

    /// Removes the moves that the failure does not need, and saves the others.
    /// - Returns: the exit status: 0 if a file was saved, 1 if the moves violate nothing.
    func shrink(to destination: String?, seconds: Int) throws -> Int32 {
        guard let kind = reply.failure?.kind else {
            print("The moves of \(path) violate nothing: there is no failure to analyze.")
            return 1
        }
        let end = ContinuousClock.now + .seconds(seconds)
        var moves = engine.game.moves
        moves = try failing(moves, with: kind, until: end + .seconds(seconds)) ?? moves
        var length = max(1, moves.count / 2)
        while length > 0, .now < end {
            let before = moves.count
            // From the end, so that a removal does not shift the moves that are still to be tried.
            for first in stride(from: before - length, through: 0, by: -length) where first + length <= moves.count {
                var fewer = moves
                fewer.removeSubrange(first..<first + length)
                moves = try failing(fewer, with: kind, until: end) ?? moves
            }
            if length > 1 || moves.count == before { length /= 2 }
        }
        let stem = URL(fileURLWithPath: path).lastPathComponent.prefix { $0 != "." }
        let destination = destination ?? ".labs/runs/\(stem)-shrunk.moves.json"
        do {
            let file = URL(fileURLWithPath: destination)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(MovesFile(start: engine.game.start, moves: moves).text.utf8).save(to: destination)
        } catch {
            throw CommandError("\(destination) can't be written: name another file with --to.", status: 2)
        }
        print("\(path): \(kind) needs only \(moves.count) of its \(counted(engine.game.moves.count, "move")).")
        if length > 0 { print("The search gave up at its time limit. Raise the limit with --seconds \(seconds * 4).") }
        print("", moves.map { "    \($0.plain)\n" }.joined(), separator: "\n")
        print("  They are saved in \(destination). Give that file to labs play, or run:")
        print(SuggestedCommand(labs: ["replay", destination], in: .ofLabs).line)
        return 0
    }

    /// Replays moves, skipping any that are no longer possible.
    /// - Returns: the moves up to a failure of this kind; nil if there is none, or if the time is up.
    private func failing(_ moves: [String], with kind: String, until end: ContinuousClock.Instant) throws -> [String]? {
        var moves = moves
        while .now < end {
            let reply = try engine.play(moves, wantsRecord: false)
            // A move that ends the process is not among the steps.
            let count = reply.steps.count + (Citation.fatalKinds.contains(kind) ? 1 : 0)
            guard reply.misfit != nil else { return reply.failure?.kind == kind ? Array(moves.prefix(count)) : nil }
            moves.remove(at: reply.steps.count)
        }
        return nil
    }
}
