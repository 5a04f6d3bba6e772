import Harness
import PlayProtocol
import XCTest

extension LabTestCase {
    /// Replays moves saved by `labs play` on a new cluster, and then checks that the cluster recovers from all faults.
    ///
    /// The moves depend on the random timeouts of the seed that they were saved with. The saved seed replaces the
    /// grader's seed if it produces a failure, or if the moves are not legal with the grader's seed. If they are legal
    /// with neither seed, the test makes only the legal moves and prints a note, which costs no points.
    /// - Parameters:
    ///   - part: such as `Lab2C`.
    ///   - servers: the number of servers; nil for the lab's usual number.
    ///   - seed: the seed that the moves were saved with.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - moves: the moves.
    ///   - file: the file in which a failure is reported. Omit this argument.
    ///   - line: the line at which a failure is reported. Omit this argument.
    public func play(
        _ part: String, servers: Int? = nil, seed: UInt64, points: Int, moves: [String], file: StaticString = #filePath,
        line: UInt = #line
    ) {
        guard PlayStart.serverCounts.contains(servers ?? 1) else {
            return XCTFail("a game has 1 to 9 servers.", file: file, line: line)
        }
        var start = PlayStart(lab: part, servers: servers, seed: seed, profile: .standard)
        do {
            let cluster = try NewCluster(for: &start)
            let game = MovesFile(start: start, moves: moves)
            grade(rubric: cluster.rubric, points: points, measuring: cluster.type, file: file, line: line) {
                Self.series(of: game, in: cluster, judge: $0)
            }
        } catch {
            XCTFail(error.reason, file: file, line: line)
        }
    }

    package static func series(of game: MovesFile, in cluster: NewCluster, judge: Judge) -> Series {
        let gate = Gate()
        var free = cluster.scenario(judge) { await gate.wait() }
        free.willStart = { cluster, world in
            let player = Player(game)
            let mark = world.mark("all saved moves fit the solution's messages")
            player.didFinishMoves = { player in
                mark.reach(if: player.reply.misfit == nil)
                player.handBack()
                gate.open()
            }
            player.join(cluster, in: world)
        }
        var saved = free
        saved.fixedSeed = game.start.seedNumber
        var savedSeedFails: Bool?
        return Series(retries: false) { seed, context in
            (saved.context, free.context) = (context, context)
            savedSeedFails = savedSeedFails ?? (saved.run(seed: seed, isRecorded: false, choices: nil).failure != nil)
            if savedSeedFails == true { return saved }
            let trial = free.run(seed: seed, isRecorded: false, choices: nil)
            return trial.failure == nil && trial.marks.values.contains(false) ? saved : free
        }
    }
}
