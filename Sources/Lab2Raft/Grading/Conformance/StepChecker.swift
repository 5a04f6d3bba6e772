import Harness
import KitSupport
import RunRecord

extension RaftRules {
    /// Checks a group's invariants. In a replay that asks for it, the group's steps are also compared with the paper.
    package convenience init<Replica>(
        of group: ReplicaGroup<Replica>, stage: Stage?, trials: Double = 1,
        probe: @escaping (Replica, SimulatedPlatform) -> RaftProbe
    ) {
        self.init(observing: group, stage: stage, trials: trials, probe: probe)
        if stage != nil { group.world.hasPaperRules = true }
        guard let stage, let recorder = group.world.recorder, recorder.validators != nil else { return }
        let checker: StepChecker = StepChecker(of: group, rules: self, stage: stage)
        group.observeSteps(by: checker)
        group.observeLifecycle(by: checker)
        didRecord = { [weak checker] in checker?.didInspect($0, $1, log: $2) }
        recorder.didRecord = { [weak checker, earlier = recorder.didRecord] event in
            earlier?(event)
            checker?.didRecord(event)
        }
        recorder.validators?.append(checker.result)
    }
}

/// Assembles a group's messages and states into the steps that `PaperRules` are about.
final class StepChecker: StepObserver, LifecycleObserver {
    /// A request whose handler has begun.
    private struct OpenRequest {
        let request: PaperRequest?
        let sender, step: Int
        let time: VirtualTime
        let before: ServerState
        let disk: Storage
        /// Whether the server has received nothing else that it could have handled meanwhile.
        var isAlone: Bool
        var reply: [UInt8]?
    }

    /// What is known about one incarnation of a server.
    private final class Server {
        var state: ServerState
        var term: TermObserver
        var timers: TimerObserver
        var sent: [(request: PaperRequest, number: Int, peer: Int)] = []
        var arrived: [(request: PaperRequest?, message: Message)] = []
        var open: [OpenRequest] = []
        /// The snapshots that it has answered, and whose last entries it still lacks.
        var uninstalled: [(step: Handling, place: DepartureLog.Place)] = []
        var lastReplyArrival: VirtualTime?
        /// Its state at its last immediate reply.
        var revealed: ServerState?
        /// Its disk after the latest save, and its term and last index then.
        var saved: (disk: Storage, term: Int, lastIndex: Int)?
        /// Its commit index after its previous step.
        var commitIndex: Int = 0

        init(state: ServerState, term: TermObserver, timers: TimerObserver) {
            self.state = state
            self.term = term
            self.timers = timers
        }
    }

    /// Bounds the time that a report takes.
    private static let mostMessages: Int = 10_000
    /// A server may need this long to hand a snapshot to its service, and to install it then.
    private static let longestInstallation: Duration = .seconds(1)

    private let group: ObservedGroup
    private let stage: Stage
    private let disks: [SimulatedDisk]
    private var servers: [Server?]
    /// The state that each server must restore.
    private var durable: [ServerState?]
    private var kinds: [ObjectIdentifier: PaperName?] = [:]
    /// The paper's requests, by the numbers of their messages.
    private var requests: [Int: PaperRequest] = [:]
    /// The latest on each link. A stall repeats one request, and decoding it is slow.
    private var latest: [Int: PaperRequest] = [:]
    private var lastReply: [UInt8]?
    private var nextTimerCheck: VirtualTime = .zero
    private var hasOverlaps: Bool = false
    /// Why the comparison ended before the run.
    private var earlyEnd: String?

    private var world: World { group.world }
    private var log: DepartureLog { group.log }

    init<Replica>(of replicas: ReplicaGroup<Replica>, rules: RaftRules, stage: Stage) {
        self.stage = stage
        group = ObservedGroup(names: replicas.names, numbers: replicas.numbers, rules: rules, world: replicas.world)
        disks = replicas.disks
        servers = Array(repeating: nil, count: replicas.size)
        durable = Array(repeating: nil, count: replicas.size)
    }

    func result(for failure: LabFailure?) -> Conformance {
        // An invariant can end the run between a change and its reply.
        for case (let id, let server?) in servers.enumerated() where failure != nil && earlyEnd == nil {
            for open in server.open where open.before !== server.state { check(open, on: server, id) }
            // If all servers are asleep, no step has checked their timers.
            checkTimers(of: server)
        }
        for case let server? in servers where earlyEnd == nil {
            for (step, place) in server.uninstalled where world.now - place.time > Self.longestInstallation {
                log.check(step, against: [PaperRules.installation], at: place)
            }
        }
        if kinds.values.contains(nil) {
            let hasInstalled: Bool = group.histories.contains { history in
                zip(history, history.dropFirst()).contains { $1.state.snapshotIndex > $0.state.lastIndex }
            }
            let unseen: [PaperName] = PaperName.requests.filter { !kinds.values.contains($0) }
            log.missing.formUnion(unseen.filter { $0 != .installSnapshot || hasInstalled })
        }
        if stage == .election { log.missing.subtract(PaperName.ofReplication) }
        let overlaps: String? = hasOverlaps ? "Requests whose handling overlapped with other events." : nil
        let members: String? =
            group.hasFixedMembers
            ? nil
            : "Raft's rules on timers, counting votes and commits, and most on replies, because the members can change."
        let found: StallFinder.Found? = failure.flatMap { StallFinder(group: group, failure: $0).found }
        return Conformance(
            departures: log.departures(with: failure.map { FailureLinks(of: $0, stall: found, in: group) }),
            gaps: [log.gap, members, overlaps, earlyEnd].compactMap(\.self),
            stall: found?.stall)
    }

    // MARK: - Messages

    func didRecord(_ event: TraceEvent) {
        guard let id = group.id(of: event.subject) else { return }
        if event.kind.code == TraceKind.paused.code { servers[id]?.timers.isPaused = true }
        guard let peer = group.id(of: event.object), let message = event.message else { return }
        group.add(message, event.kind, at: id, peer: peer)
        guard earlyEnd == nil, let server = servers[id] else { return }
        switch event.kind.code {
        case TraceKind.requestSent.code:
            server.timers.didSend(to: peer)
            if let request = read(message, from: id, to: peer) { server.sent.append((request, message.number, peer)) }
        case TraceKind.requestArrived.code: server.arrived.append((requests[message.number], message))
        case TraceKind.replySent.code: lastReply = message.reply
        case TraceKind.replyArrived.code:
            server.lastReplyArrival = world.now
            server.timers.didReceiveReply(from: peer)
            for index in server.open.indices { server.open[index].isAlone = false }
            guard let request = requests[message.requestNumber ?? 0], let reply = message.reply else { return }
            server.term.didReceive(reply, to: request, from: peer)
        default: break
        }
    }

    private func read(_ message: Message, from id: Int, to peer: Int) -> PaperRequest? {
        let method: ObjectIdentifier = ObjectIdentifier(message.method)
        if kinds[method] == nil {
            let named: PaperName? = PaperName.named(message.method.name).first(where: PaperName.requests.contains)
            kinds[method] = .some(named ?? (group.ledTerms[id].isEmpty ? nil : MessageFields(message.arguments).kind))
        }
        guard case let kind?? = kinds[method] else { return nil }
        let link: Int = id * servers.count + peer
        if let known = latest[link], known.kind == kind, known.hasBytes(message.arguments) {
            return PaperRequest(repeating: known)
        }
        let request: PaperRequest? = try? PaperRequest(
            kind, message.arguments, from: group.names[id], to: group.names[peer])
        latest[link] = request
        if request == nil { log.missing.insert(.term) }
        return request
    }

    func handlerWillBegin(at id: Int, from caller: Int?, _ method: any LabRPC.Method.Type, arguments: [UInt8]) {
        guard earlyEnd == nil, let caller, let server = servers[id] else { return }
        let candidates: [Int] = server.arrived.indices.filter {
            server.arrived[$0].message.sender == group.numbers[caller] && server.arrived[$0].message.method == method
        }
        guard let index = candidates.first(where: { server.arrived[$0].message.arguments == arguments }) else { return }
        let request: PaperRequest? = server.arrived.remove(at: index).request
        // A handler that returns nil is never seen to end.
        server.open.removeAll { world.now - $0.time > .seconds(1) }
        for index in server.open.indices { server.open[index].isAlone = false }
        server.open.append(
            OpenRequest(
                request: request, sender: caller, step: world.simulator.steps, time: world.now, before: server.state,
                disk: disks[id].storage, isAlone: server.open.isEmpty && server.lastReplyArrival != world.now))
        server.timers.didReceive(
            isFromLeader: request.map { $0.kind != .requestVote && $0.term >= server.state.term }
                ?? group.ledTerms[caller].contains { $0 >= server.state.term })
    }

    func messageDidLeave(_ id: Int, _ message: LeavingMessage) {
        guard let step = message.handledSince, let index = servers[id]?.open.firstIndex(where: { $0.step == step })
        else { return }
        servers[id]?.open[index].reply = lastReply
    }

    // MARK: - States

    func didInspect(_ id: Int, _ reported: RaftState, log terms: [Int]) {
        let state: ServerState = ServerState(reported, log: terms)
        let previous: ServerState = group.states[id]
        group.add(state, of: id)
        guard earlyEnd == nil else { return }
        checkSnapshot(of: id, from: previous, to: state)
        guard let server = servers[id] else { return start(id, in: state) }
        let old: ServerState = server.state
        checkTimers(of: server)
        server.state = state
        server.uninstalled.removeAll { step, _ in
            (try? state.holds(step.request.end, term: step.request[.lastIncludedTerm])) != false
        }
        server.timers.didChange(from: old, to: state)
        if state.term != old.term { server.term = TermObserver(of: id, in: state, group: group) }
    }

    func serverDidStep(_ id: Int) {
        guard earlyEnd == nil, let server = servers[id] else { return }
        if server.timers.isPaused {
            server.timers = TimerObserver(of: id, in: group)
            server.term.didResume()
        }
        if server.saved?.disk.raftState !== disks[id].storage.raftState {
            server.saved = (disks[id].storage, server.state.term, server.state.lastIndex)
        }
        while !server.sent.isEmpty, earlyEnd == nil {
            let (request, number, peer): (PaperRequest, Int, Int) = server.sent.removeFirst()
            // A request for votes in a term that has not begun is a PreVote.
            if request.kind == .requestVote, request.term > server.state.term { continue }
            requests[number] = request
            check(request, from: server, id, to: peer)
        }
        while let index = server.open.firstIndex(where: { $0.reply != nil }) {
            check(server.open.remove(at: index), on: server, id)
        }
        checkCommit(of: server, id)
        if earlyEnd == nil { server.term.didStep(to: server.state) }
        if world.now >= nextTimerCheck {
            nextTimerCheck = world.now + .milliseconds(100)
            for case let other? in servers { checkTimers(of: other) }
        }
        if world.recorder?.sent.count ?? 0 > Self.mostMessages {
            earlyEnd = "Raft's steps after the run's first \(Self.mostMessages) messages."
        }
    }

    private func checkSnapshot(of id: Int, from old: ServerState, to new: ServerState) {
        let isRestart: Bool = servers[id] == nil
        // A leader's snapshot may replace a follower's uncommitted entry with another.
        guard isRestart || new.snapshotIndex > old.snapshotIndex,
            new.snapshotIndex <= old.commitIndex || !isRestart && old.leads(new.term)
        else { return }
        let place: DepartureLog.Place = .init(server: id, time: world.now) {
            StepScope(terms: [new.term], entries: new.snapshotIndex...new.snapshotIndex + 1)
        } details: { [names = group.names] in
            ["Before: \(old.words(names: names))", "After: \(new.words(names: names))"]
        }
        log.check(Compaction(before: old, after: new, isRestart: isRestart), against: PaperRules.compaction, at: place)
    }

    private func checkCommit(of server: Server, _ id: Int) {
        let state: ServerState = server.state
        defer { server.commitIndex = state.commitIndex }
        guard state.role == .leader, state.commitIndex > server.commitIndex, group.hasFixedMembers else { return }
        let step: Commit = Commit(
            leader: state, followers: group.states.filter { $0 !== state }, savedIndex: server.saved?.lastIndex ?? 0)
        let place: DepartureLog.Place = .init(server: id, time: world.now) {
            .log(of: state, including: [step.savedIndex + 1])
        } details: { [names = group.names] in
            ["After: \(state.words(names: names))"]
        }
        log.check(step, against: PaperRules.commit, at: place)
    }

    private func checkTimers(of server: Server) {
        guard !server.timers.isPaused else { return }
        server.term.reportOverdueReactions()
        server.timers.check(in: server.state)
    }

    private func check(_ request: PaperRequest, from server: Server, _ id: Int, to peer: Int) {
        let state: ServerState = server.state
        let step: Sending = Sending(
            request: request, state: state,
            hasCampaigned: group.seenRoles.contains(.candidate) ? group.campaignTerms[id].contains(request.term) : nil,
            hasLed: group.seenRoles.contains(.leader) ? group.ledTerms[id].contains(request.term) : nil,
            earlierCommitIndex: server.term.earlier.commitIndex, savedTerm: server.saved?.term ?? 0)
        let place: DepartureLog.Place = .init(server: id, peer: peer, time: world.now) {
            step.scope
        } details: { [names = group.names] in
            ["State: \(state.words(names: names))", "To \(request.to): \(request.words)"]
        }
        guard log.check(step, against: [PaperRules.numbering], at: place) else {
            return earlyEnd = "Later steps, because requests and \(word: .inspect) may number the entries differently."
        }
        log.check(step, against: PaperRules.sending, at: place)
        server.term.didSend(request, to: peer)
    }

    private func check(_ open: OpenRequest, on server: Server, _ id: Int) {
        guard let request = open.request else { return }
        let (before, after): (ServerState, ServerState) = (open.before, server.state)
        let reply: MessageFields? = open.reply.map { MessageFields($0, answering: request.kind) }
        if request.kind == .requestVote, reply?.flag == true { server.timers.reset() }
        // A reply without a term may be a mere receipt, for a request that is handled later.
        if let reply, (try? reply[.term]) == nil { return log.missing.formUnion([.term]) }
        if open.step == world.simulator.steps {
            server.revealed = after
        } else if !open.isAlone || after !== before && (after.role != .follower || before.role == .leader) {
            // Its own timer or a client may have changed a candidate or a leader.
            return hasOverlaps = true
        }
        let disk: Storage = disks[id].storage
        let step: Handling = Handling(
            request: request, sender: open.sender, before: before, after: after, reply: reply,
            hasSaved: disk.raftState !== open.disk.raftState, hasSavedSnapshot: disk.snapshot !== open.disk.snapshot,
            mayDisregardCandidates: before.role == .leader || !group.hasFixedMembers || server.timers.mayHaveLeader,
            highestCommitIndex: group.highestLeaderCommit, names: group.names, stage: stage)
        let place: DepartureLog.Place = .init(server: id, peer: open.sender, time: open.time) { [now = world.now] in
            step.scope(endingAt: now)
        } details: { [names = group.names] in
            [
                "Before: \(before.words(names: names))", "From \(request.from): \(request.words)",
                "Reply: \(open.reply.map(MessageFields.words) ?? "none yet")",
                "After: \(after === before ? "unchanged" : after.words(names: names))",
            ]
        }
        log.check(step, against: PaperRules.handling, at: place)
        if step.isCurrent(.installSnapshot), reply != nil, after.snapshotIndex == before.snapshotIndex {
            server.uninstalled.append((step, place))
        }
    }

    // MARK: - Crashes

    private func start(_ id: Int, in state: ServerState) {
        servers[id] = Server(
            state: state, term: TermObserver(of: id, in: state, group: group), timers: TimerObserver(of: id, in: group))
        guard let before = durable[id].take() else { return }
        let step: Restart = Restart(server: id, before: before, after: state)
        let place: DepartureLog.Place = .init(server: id, time: world.now) {
            step.scope
        } details: { [names = group.names] in
            ["Before: \(before.words(names: names))", "After: \(state.words(names: names))"]
        }
        log.check(step, against: PaperRules.restart, at: place)
    }

    func serverDidStart(_ id: Int, isRestart: Bool) { if isRestart { group.restarts[id].append(world.now) } }

    /// What the interrupted step has saved was never seen.
    func serverWillLosePower(_ id: Int) { servers[id]?.revealed = nil }

    func serverDidCrash(_ id: Int) {
        group.isRunning[id] = false
        guard let server = servers[id].take(), let revealed = server.revealed else { return }
        if revealed.persistentDifference(from: server.state) == nil { durable[id] = server.state }
    }

    func diskWasReplaced(of id: Int) { durable[id] = nil }
}
