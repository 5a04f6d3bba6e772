import Harness
import PlayProtocol

/// Takes over one run at some moment, and makes moves in it.
final class Player: Event, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The maximum duration of a game.
    static let timeLimit: Duration = .seconds(120)
    /// How long a message takes in a new cluster.
    static let latency: Duration = .milliseconds(5)

    /// The moves that have not begun.
    var queue: ArraySlice<String>
    /// Called when the queue is empty or a move is illegal. It must add moves, or call `stop` or `handBack`.
    var didFinishMoves: (Player) -> Void = { $0.stop() }
    /// Called with the index of each move before it begins.
    var willMove: (Int) -> Void = { _ in }
    /// Accumulates the completed moves and the reason for any rejected move. It also collects views, unless `views` is
    /// nil.
    var reply: PlayReply
    private(set) var board: Board?
    private(set) var cluster: (any Playable)?
    /// Nil until the player has taken over.
    private(set) var moves: Moves?
    /// The view at the moment when a failure ended the run. It is saved because all machines are then shut down.
    private(set) var lastView: PlayView?
    private var current: (move: String, plan: Plan)?
    /// The end of the pause after a move, which keeps moves apart in the timeline.
    private var pauseEnd: VirtualTime?
    private var deadline: VirtualTime = .zero

    init(_ game: MovesFile) {
        queue = game.moves[...]
        reply = PlayReply(start: game.start)
    }

    /// Call this before the run starts.
    func join(_ cluster: any Cluster, in world: World) {
        self.cluster = cluster as? any Playable
        board = Board(in: world)
        world.simulator.schedule(self, at: VirtualTime(nanoseconds: reply.start.at ?? 0))
        if self.cluster == nil {
            reply.problem = "the cluster of this test cannot be played. \(NewCluster.advice)"
            stop()
        }
    }

    var machine: Machine? { nil }

    func happen() { board?.world.simulator.director = { self.direct() } }

    // MARK: - Taking over

    private func takeOver(_ cluster: any Playable, _ board: Board, as part: LabName) {
        let world = board.world
        // As under an adversary, only violations of safety and misuse of the kit count.
        world.findings.circumstances = .underAdversary
        world.reduction = nil
        deadline = world.now + Self.timeLimit
        world.simulator.choices?.allowsOmissions = false
        if reply.start.test == nil { world.setLatency(Self.latency...Self.latency) }
        world.beginFaults(named: "faults that a player chose")
        board.collect()
        let free = board.flightCount
        endScriptedFaults(in: world)
        board.collect()
        for flight in board.flights where flight.number >= free { flight.isHeld = true }
        let rules = cluster.makeRules(for: part, in: world)
        board.details = rules.details
        // Reset the clock rates, because the adversary may have slowed some clocks almost to a halt.
        for number in world.names.numbers where rules.clockError == nil {
            if let machine = world.machine(number), abs(machine.clockRate - 1) > 0.02 {
                world.setClockRate(1, of: number)
            }
        }
        // Save the final view on cancellation: the end of a run cancels this task before it crashes the servers.
        world.spawn {
            await withTaskCancellationHandler {
                await Gate().wait()
            } onCancel: {
                self.keepLastView()
            }
        }
        moves = Moves(board: board, rules: rules) { [unowned self] in ask($0, $1, on: board) }
    }

    /// Ends the test's network faults, so that only a move can drop a message. Crashes, partitions and pauses remain.
    private func endScriptedFaults(in world: World) {
        var conditions = world.faults.reliable
        conditions.repliesOutliveServers = true
        world.network.conditions = conditions
        world.network.gate = nil
        world.nemesis.rest()
        world.messages.endAll()
    }

    // MARK: - Moves

    /// Called whenever no job is ready.
    private func direct() {
        guard let board, let cluster, let part = LabName(reply.start.lab) else { return stop() }
        guard let moves else { return takeOver(cluster, board, as: part) }
        let world = board.world
        board.collect()
        if reply.startDigest.isEmpty { noteStart() }
        do throws(Misfit) {
            if reply.misfit != nil || current == nil && queue.isEmpty {
                didFinishMoves(self)
            } else if let pauseEnd {
                if board.reach(pauseEnd) { endMove() }
            } else if let plan = current?.plan {
                guard world.now <= deadline, world.simulator.steps < world.simulator.limits.steps * 4 / 5 else {
                    throw Misfit("the game would be too long. The limits are 120 virtual seconds and 800,000 steps.")
                }
                if try plan.proceed() { pauseEnd = world.now + .milliseconds(isRunMove ? 0 : 1) }
            } else if let move = queue.popFirst() {
                willMove(reply.steps.count)
                // What is left of the test's script may have begun new faults.
                endScriptedFaults(in: world)
                current = (move, try moves.plan(Self.words(of: move)))
                if !isRunMove { world.simulator.trace.record(.move, subject: MachineNames.tester, text: move) }
            }
        } catch {
            reply.misfit = error.reason
        }
    }

    static func words(of move: String) -> [String] { move.split(whereSeparator: \.isWhitespace).map(String.init) }

    /// Whether the current move is `run`, which is left out of the trace so that two short runs equal a long one.
    private var isRunMove: Bool { current.map { Self.words(of: $0.move).first == "run" } ?? false }

    /// Extends the last move, a `run`, to the duration of `move`.
    /// - Returns: false if it is not a longer run.
    func extendLastMove(to move: String) -> Bool {
        guard let last = reply.steps.last, let board, let old = Moves.milliseconds(ofRun: Self.words(of: last.move)),
            let new = Moves.milliseconds(ofRun: Self.words(of: move)), new > old
        else { return false }
        let end = board.world.now + .milliseconds(new - old)
        reply.steps.removeLast()
        willMove(reply.steps.count)
        current = (move, Plan("\(new) ms pass") { board.run(until: end) })
        return true
    }

    private func endMove() {
        checkHistory()
        noteStep()
    }

    private var digest: String {
        var digest = board?.digest ?? Digest()
        digest.mix(board?.world.now.nanoseconds ?? 0)
        return digest.description
    }

    private func noteStart() {
        reply.startDigest = digest
        if let board { reply.views?.append(board.view) }
    }

    /// Records the current move as completed, even if a violation cut it short.
    func noteStep() {
        guard let (move, plan) = current, let board else { return }
        current = nil
        pauseEnd = nil
        reply.steps.append(
            .init(move: move, sentence: plan.sentence, digest: digest, time: board.world.now.nanoseconds))
        if reply.views != nil { reply.views?.append(lastView ?? board.view) }
    }

    private func keepLastView() {
        guard case .failure(let error) = board?.world.simulator.ending, (error as? LabFailure)?.kind != .gameOver else {
            return
        }
        board?.collect()
        lastView = board?.view
    }

    // MARK: - Operations

    private func ask(_ operation: PlayOperation, _ arguments: [String], on board: Board) {
        let world = board.world
        let index = board.operations.count
        let text = ([operation.name] + arguments).joined(separator: " ")
        board.operations.append(PlayView.Operation(machine: world.names[operation.machine], text: text))
        board.markBusy(machine: operation.machine)
        board.noteRequest(text, at: operation.machine)
        world.spawn { [self] in
            do {
                finish(index, with: try await operation.perform(arguments))
            } catch let misfit as Misfit {
                reply.misfit = misfit.reason
            } catch let failure as LabFailure where failure.severity == .safety && !world.checks.excludes(failure) {
                world.fail(failure)
            } catch {
                finish(index, with: "error: \((error as? LabFailure)?.message ?? "\(error)")")
            }
        }
    }

    private func finish(_ operation: Int, with result: String) {
        guard board?.world.simulator.ending == nil else { return }
        board?.operations[operation].result = result
        board?.digest.mix(result)
        checkHistory()
    }

    private func checkHistory() {
        if let failure = cluster?.verdict, failure.severity == .safety { board?.world.fail(failure) }
    }

    // MARK: - The end

    /// Ends the run without a failure.
    func stop() { board?.world.simulator.stop(with: LabFailure(.gameOver, message: "the game is over.")) }

    /// Ends the player's faults, and lets the run go on by itself.
    func handBack() {
        guard let board else { return }
        let world = board.world
        world.simulator.director = nil
        board.handBack()
        moves?.rules.endOperations()
        for server in world.names.numbers where world.names.isServer(server) { world.setRunning(server, true) }
        world.endFaults(among: Array(world.names.numbers))
    }
}

extension LabFailure.Kind {
    /// The player has stopped the run.
    static let gameOver: Self = Self(rawValue: "gameOver")
}

extension TraceKind {
    fileprivate static let move: TraceKind = TraceKind(code: 70, verb: "plays:")
}
