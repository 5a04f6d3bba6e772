import Foundation
import GradePolicy
import PlayProtocol

/// The player's moves, including those that were undone, and the state to which they lead.
final class Game {
    /// What the page shows.
    struct State: Encodable {
        /// Changes whenever any other part of the state changes.
        var revision: Int = 0
        var moves: [String]
        /// The moves that have been made with the current code. Undone moves are kept for their descriptions and
        /// digests.
        var steps: [PlayReply.Step]
        /// The number of moves that lead to `reply`.
        var position: Int = 0
        var reply: PlayReply
        /// How the original test fails, if the game continues one. A rebuild clears it.
        var outlook: String?
        var isBuilding: Bool = false
        var buildErrors: String?
        /// What the last rebuild changed, until the next move.
        var comparison: String?
        /// The first move that had a different effect after that rebuild, counted from 1; 0 for the start.
        var firstDifference: Int?
        var puzzle: PuzzleSession.Shown?
    }

    private static let busy: CommandError = CommandError("your code is being rebuilt. Try again when that has ended.")

    private let engine: PlayEngine
    /// The lab part that the player asked for. A lesson may switch to an earlier part.
    private let ownPart: String
    /// The position in the move list that the player chose. After a code change the replay may stop earlier, so this is
    /// kept for the next rebuild.
    private var target: Int
    private(set) var state: State

    var isBuilding: Bool { state.isBuilding }
    /// The moves up to the current position.
    var file: MovesFile { MovesFile(start: engine.game.start, moves: Array(state.moves.prefix(state.position))) }

    /// - Parameter revision: the last revision of the previous game.
    init(_ engine: PlayEngine, after revision: Int = 0) throws {
        let moves = engine.game.moves
        let reply = try engine.play(moves, wantsRecord: false)
        self.engine = engine
        target = moves.count
        state = State(moves: moves, steps: reply.steps, reply: reply)
        ownPart = engine.game.start.lab
        state.outlook = engine.outlook
        state.revision = revision
        show(reply)
    }

    /// Repeats the moves with the faults and the invariants of another part.
    /// - Parameter part: nil for the one that the player named.
    func change(toPart part: String?) throws {
        guard !isBuilding else { throw Self.busy }
        try engine.change(toPart: part ?? ownPart)
        state.steps = []
        try go(to: target)
    }

    /// Undoes or redoes moves.
    func go(to position: Int) throws {
        guard (0...state.moves.count).contains(position) else { throw CommandError("there is no move \(position).") }
        let reply = try play(state.moves.prefix(position))
        target = position
        show(reply)
    }

    /// Makes moves at the current position, in place of those that were undone. If one is illegal, none is made.
    /// - Parameter continuesRun: merges consecutive `run` moves, so that running until a pause is one move.
    func make(_ added: [String], continuesRun: Bool) throws {
        guard state.reply.failure == nil else { throw CommandError("the run has failed. Undo a move first.") }
        try MovesFile.check(added)
        var moves = file.moves + added
        let durations = moves.suffix(2).compactMap { $0.wholeMatch(of: /run ([0-9]{1,9})/).flatMap { Int($0.1) } }
        if continuesRun, durations.count == 2 { moves = moves.dropLast(2) + ["run \(durations[0] + durations[1])"] }
        try MovesFile.check(moves)
        let reply = try play(moves[...])
        if let misfit = reply.misfit {
            let culprit = moves[min(reply.steps.count, moves.count - 1)]
            throw CommandError(added.count > 1 ? "no move was made, because of '\(culprit)': \(misfit)" : misfit)
        }
        state.moves = moves
        state.steps = []
        target = moves.count
        state.comparison = nil
        state.firstDifference = nil
        show(reply)
    }

    /// Repeats the moves up to the current position, for the timeline or a saved page.
    func recording(withEveryView: Bool) throws -> PlayReply {
        try play(file.moves[...], wantsRecord: true, wantsEveryView: withEveryView)
    }

    func beginBuild() {
        state.isBuilding = true
        state.revision += 1
    }

    /// Repeats all moves with the new code. After a failed build, the old code keeps running.
    func endBuild(_ outcome: Result<Void, any Error>) {
        state.isBuilding = false
        state.buildErrors = nil
        state.comparison = nil
        state.firstDifference = nil
        state.revision += 1
        do {
            try outcome.get()
            state.outlook = nil
            try compare(with: play(state.moves[...]))
            try go(to: target)
        } catch {
            // The page has its own heading.
            state.buildErrors = String(sentence(for: error).trimmingPrefix("The code does not compile:\n"))
        }
    }

    private func compare(with new: PlayReply) {
        // A move that ends the process has no step, so the failure's kind is compared instead of a digest.
        let wasAtEnd = state.position > state.steps.count || state.reply.startDigest.isEmpty
        let before = [state.reply.startDigest] + state.steps.map(\.digest) + (wasAtEnd ? state.reply.death : [])
        let after = [new.startDigest] + new.steps.map(\.digest) + new.death
        let common = zip(before, after).prefix { $0 == $1 }.count
        state.steps = new.steps
        state.firstDifference = before == after ? nil : common
        state.comparison =
            switch state.firstDifference {
            case nil: "Your code was rebuilt. The run is the same as before."
            case 0: "Your code was rebuilt. The run already differs before the first move."
            case _ where common > state.moves.count: "Your code was rebuilt. The run ends differently."
            default: "Your code was rebuilt. The run first differs at move \(common): \(state.moves[common - 1])."
            }
    }

    private func play(_ moves: ArraySlice<String>, wantsRecord: Bool = false, wantsEveryView: Bool = false) throws
        -> PlayReply
    {
        guard !isBuilding else { throw Self.busy }
        return try engine.play(Array(moves), wantsRecord: wantsRecord, wantsEveryView: wantsEveryView)
    }

    private func show(_ reply: PlayReply) {
        // A move in which lab code traps or hangs produces no step, but still counts as made, so that it can be saved
        // and undone.
        state.position = min(target, reply.steps.count + reply.death.count)
        if reply.steps.count > state.steps.count { state.steps = reply.steps }
        state.reply = reply
        // Sending the steps twice would slow down every move of a long game.
        state.reply.steps = []
        state.revision += 1
    }
}

extension PlayReply {
    /// The kind of its failure, if lab code has ended the process; otherwise empty.
    fileprivate var death: [String] { Citation.fatalKinds.filter { $0 == failure?.kind } }
}

/// An error as a sentence for the page.
func sentence(for error: any Error) -> String {
    let text =
        (error as? CommandError)?.message ?? error.localizedDescription
    return text.prefix(1).uppercased() + text.dropFirst()
}
