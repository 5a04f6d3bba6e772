import Harness
import PlayProtocol
import RunRecord

/// Computes the state that a list of moves leads to.
package struct Game {
    /// The test whose run the game continues, if the process was started with one.
    package typealias Test = (rubric: Rubric, series: (Judge) -> Series)

    package private(set) var start: PlayStart
    /// Which violations of safety end the game.
    package var checks: SafetyChecks = .all
    private let name: String
    private let series: Series
    private var outlook: String?

    /// - Throws: `Misfit` if the start names a lab that cannot be played.
    package init(_ start: PlayStart, in test: Test? = nil) throws(Misfit) {
        var start = start
        let profile: Profile = StoredProfile(start.profile)?.profile ?? .standard
        if let name = start.test, let test {
            self.name = name
            series = test.series(Judge(test: name, rubric: test.rubric, profile: profile))
        } else {
            let cluster = try NewCluster(for: &start)
            name = "The game of \(start.lab)"
            let judge = Judge(test: "\(start.lab)Tests.Play/play", rubric: cluster.rubric, profile: profile)
            series = Series(retries: false) { _ in cluster.scenario(judge) { await Gate().wait() } }
        }
        self.start = start
    }

    private var choices: ChoiceBook? {
        start.choices.map { ChoiceBook(seed: start.seedNumber, plan: ChoicePlan(script: $0), isKept: false) }
    }

    /// - Returns: the result, with a failure only if lab code has caused one.
    private func run(_ player: Player, isRecorded: Bool) -> RunResult {
        var scenario = series.scenario(start.seedNumber)
        scenario.checks = checks
        scenario.willStart = { player.join($0, in: $1) }
        var result = scenario.run(seed: start.seedNumber, isRecorded: isRecorded, choices: choices)
        if result.failure?.kind == .gameOver { result.verdict.finding = nil }
        return result
    }

    /// Makes a request's moves.
    /// - Parameters:
    ///   - willMove: receives the index of each move before it begins.
    ///   - answer: receives the reply, and returns the next request. The run continues if the next request only appends
    ///     moves.
    /// - Returns: the first request that needs a new run.
    @discardableResult
    package func play(
        _ first: PlayRequest, misfit: String? = nil, willMove: @escaping (Int) -> Void = { _ in },
        answer: @escaping (PlayReply) -> PlayRequest?
    ) -> PlayRequest? {
        var request: PlayRequest? = first
        var misfit: String? = misfit
        let player = Player(MovesFile(start: start, moves: first.game.moves))
        player.willMove = willMove
        player.reply.views = first.wantsEveryView ? [] : nil
        player.reply.outlook = outlook
        var isAnswered = false
        player.didFinishMoves = { player in
            guard player.reply.misfit == nil, let board = player.board, let cluster = player.cluster else {
                return player.stop()
            }
            var reply = player.reply
            reply.view = board.view
            reply.offers = player.moves?.offers ?? []
            reply.misfit = misfit
            misfit = nil
            if request?.wantsRecord == true {
                let world = board.world
                reply.record = record(
                    RunResult(seed: start.seedNumber, finding: nil, world: world, cluster.figures, wall: .zero))
            }
            request = board.world.simulator.unwatched { answer(reply) }
            isAnswered = request.map { !continues(player, with: $0) } ?? true
            if isAnswered { player.stop() }
        }
        let result = run(player, isRecorded: true)
        if isAnswered { return request }
        guard var request else { return nil }
        if let misfit = player.reply.misfit, result.failure == nil {
            // Replay the legal moves in a new run, because the illegal one may already have changed the state.
            request.game.moves = player.reply.steps.map(\.move)
            return play(request, misfit: misfit, willMove: willMove, answer: answer)
        }
        player.noteStep()
        var reply = player.reply
        reply.view = player.lastView ?? PlayView()
        if let failure = result.failure {
            var shown = PlayReply.Failure(kind: failure.kind.rawValue, report: result.reportOfPlay(named: name))
            shown.message = failure.message
            shown.index = failure.index
            shown.isHarm = failure.severity == .safety && !failure.kind.isPrecursor
            shown.machines = failure.nodes.compactMap { player.board?.names[$0] }
            reply.failure = shown
        }
        if request.wantsRecord { reply.record = record(result) }
        if player.moves == nil, reply.failure == nil, reply.problem == nil {
            let end = VirtualTime(nanoseconds: UInt64(result.virtualSeconds * 1e9))
            reply.problem = "the test's run ends at \(end), before the game begins. Choose an earlier time with --at."
        }
        return answer(reply)
    }

    /// Queues the request's additional moves on the running player.
    /// - Returns: false if the request needs a new run.
    private func continues(_ player: Player, with request: PlayRequest) -> Bool {
        let made = player.reply.steps.map(\.move)
        let moves = request.game.moves
        guard request.game.start == start, !request.findsMoment, !request.wantsEveryView, player.reply.views == nil,
            moves.count >= made.count, moves.starts(with: made.dropLast()),
            moves.starts(with: made) || player.extendLastMove(to: moves[made.count - 1])
        else { return false }
        player.queue = moves.dropFirst(made.count)
        return true
    }

    /// The run's record, with a new header, because the usual header's replay command would ignore the moves.
    private func record(_ result: RunResult) -> String {
        let header = RecordWriter()
        header.line(.run, at: 0, on: nil) { line in
            line.append("version", .number(RecordWriter.version))
            let texts: [(StaticString, String)] = [
                ("test", name), ("seed", start.seed), ("options", result.evidence.options), ("profile", start.profile),
            ]
            for (key, text) in texts { line.append(key, .text(text)) }
        }
        let lines = (result.fullRecord(of: name) ?? []).drop { $0 != UInt8(ascii: "\n") }.dropFirst()
        return String(decoding: header.bytes + lines, as: UTF8.self)
    }

    // MARK: - When to take over

    /// Chooses the seed and the time at which the player takes over from a test.
    ///
    /// The test's script stops when the player takes over, which can prevent the violation. So by default this tries a
    /// few takeover times, and picks the earliest at which simply running the cluster reproduces the violation.
    package mutating func findMoment() throws(Misfit) {
        guard start.test != nil else { return }
        guard series.scenario(start.seedNumber).willStart == nil else {
            throw Misfit("\(name) consists of saved moves. Play the file of those moves instead.")
        }
        let seed = start.seedNumber
        let result =
            choices.map { series.scenario(seed).run(seed: seed, isRecorded: false, choices: $0) }
            ?? series.decisiveRun(of: seed)
        start.seed = "0x" + String(result.seed, radix: 16)
        guard let failure = result.failure else {
            if start.at != nil { return }
            throw Misfit("\(name) passes with this seed. Choose a moment with --at, such as --at 1.5s.")
        }
        let time = (failure.lastEvent ?? failure.since)?.nanoseconds ?? UInt64(failure.virtualTime * 1e9)
        let moments = start.at.map { [$0] } ?? [50_000_000, 10_000_000, 1_000_000, 1000].map { time - min(time, $0) }
        let isSafety = failure.severity == .safety
        let moment = isSafety ? moments.first { recurs(failure.kind, from: $0, at: time) } : nil
        start.at = moment ?? moments[0]
        let advice =
            if moment != nil {
                "It happens again if you press Run."
            } else if isSafety {
                "Run alone may not repeat it, so make the test's remaining moves yourself. labs replay lists them."
            } else {
                "It will not be reported here, because a game checks only safety."
            }
        outlook = "The test fails with \(failure.kind.rawValue). \(advice)"
    }

    /// Whether the failure recurs near its original time if the player takes over at `moment` and simply runs the
    /// cluster.
    private func recurs(_ kind: LabFailure.Kind, from moment: UInt64, at time: UInt64) -> Bool {
        var start = start
        start.at = moment
        let milliseconds = min((max(time, moment) - moment) / 1_000_000 + 60, 120_000)
        let player = Player(MovesFile(start: start, moves: ["run \(milliseconds)"]))
        return run(player, isRecorded: false).failure?.kind == kind
    }
}
