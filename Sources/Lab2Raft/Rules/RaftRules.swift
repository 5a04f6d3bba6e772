import LabKit
import LabRPC
import SimulatedWorld
import Simulation

/// Holds the Raft servers of a group to the paper's rules: whatever a scenario does, after every step and at every
/// message.
///
/// It sees what happens to the group and tells the monitor, which asks the rules. It knows no solution's types, so any
/// service with Raft inside can be held to the same rules.
package final class RaftRules: LifeObserver, StepObserver {
    private let names: [String]
    private let numbers: [Int]
    private let disks: [SimulatedDisk]
    private let world: World
    /// A look into a server that runs.
    private let probe: (_ server: Int) -> RaftProbe?
    /// A look into a server that is created on a copy of a disk, and gone when the look is over.
    private let tryStart: (_ server: Int, Storage, _ look: (RaftProbe) -> Void) -> Void

    /// A look into each server that runs.
    package private(set) var probes: [RaftProbe?]
    /// Asks the rules; nil if nothing but the scenario is checked.
    package private(set) var monitor: SafetyMonitor?
    /// Whether the servers are held to the rules.
    package var areChecked: Bool { monitor != nil }
    private var outside: StateOutsideDisk
    /// Nil until a message seems to have left before a save.
    private var durableQuorum: DurableQuorum?
    /// Each server's disk when its latest message left.
    private var earlierDisks: [Storage?]
    /// Randomness of its own for what isn't the scenario's affair, so that neither disturbs the other.
    private var trialChoices: ChoiceStream
    private let trialShare: Double
    /// What each server has sent in the step that is going on: of several messages an answer, or else the last.
    private var sent: [LeavingMessage?]
    /// When each server last began to handle a request of each other.
    private var heard: [[VirtualTime?]]
    /// The kinds of request that came from outside the group.
    private var clientsRequests: Set<ObjectIdentifier> = []
    /// Which kinds of request carry a term, and so are Raft's. There are so few that a search is faster than a
    /// dictionary.
    private var kinds: [(method: ObjectIdentifier, carriesTerm: Bool)] = []
    /// The latest request that a server began to handle, and in which step of the simulation.
    private var handled: (server: Int, step: Int, request: Request)?
    /// The same for any request of Raft's.
    private var begun: (server: Int, step: Int)?
    /// The server that has lost its power in the step which is going on.
    private var fallen: (server: Int, probe: RaftProbe)?
    /// Tells what changes in the servers, if the run is recorded.
    private let record: RaftRecord?
    /// How far each leader was last seen to have committed, while somebody wants to crash leaders for it.
    private var commitIndexes: [Int: Int] = [:]

    /// Begins to hold a group's servers to the rules.
    /// - Parameters:
    ///   - group: the servers; none of them runs yet.
    ///   - stage: how far the solution is expected to be; nil to hold it to no rule.
    ///   - trials: how many of the trials that are due are held, from 0 to 1: creating a large server takes long.
    ///   - probe: how to look into a server.
    package init<Replica>(
        of group: ReplicaGroup<Replica>, stage: Stage?, trials: Double = 1,
        probe: @escaping (Replica, SimulatedPlatform) -> RaftProbe
    ) {
        trialShare = trials
        (names, numbers, disks, world) = (group.names, group.numbers, group.disks, group.world)
        self.probe = { [unowned group] in group.running[$0].map { probe($0.replica, $0.platform) } }
        tryStart = { [unowned group] server, storage, look in
            group.tryStart(server, on: storage) { look(probe($0, $1)) }
        }
        probes = Array(repeating: nil, count: group.size)
        monitor = stage.map { SafetyMonitor(names: group.names, stage: $0) }
        outside = StateOutsideDisk(names: group.names)
        trialChoices = group.world.stream(for: "trials")
        sent = Array(repeating: nil, count: group.size)
        earlierDisks = Array(repeating: nil, count: group.size)
        heard = Array(repeating: Array(repeating: nil, count: group.size), count: group.size)
        record = group.world.recorder.map {
            RaftRecord($0, numbers: group.numbers, names: group.names, disks: group.disks)
        }
        group.observeLives(by: self)
        group.observeSteps(by: self)
        guard let monitor else { return }
        monitor.didSlip = { [unowned self] in violate($0) }
        monitor.didDoubt = { [unowned self] in doubtDurability($0) }
        monitor.cluster.hint = { [unowned world] in world.hint($0) }
        monitor.cluster.acceptsLibraryHabits = world.revision >= .second
        world.enforces(TermExchange.patience, .termIgnored)
        world.enforces(TermExchange.leadersPatience, .termIgnored)
        world.enforces(FollowsLeader.patience, .leaderNotFollowed)
        world.enforces(ElectionTimeout.shortest, .electionTooSoon)
        world.enforces(RoleTransitions.shortestCandidacy, .candidacyGivenUp)
        world.enforces(RoleTransitions.period, .leaderSteppedDown)
    }

    /// How many entries are known to be committed, by what the servers report.
    package var commitCount: Int { monitor?.cluster.committed.count ?? 0 }

    /// What a server was like after its last step, also if it has crashed since. It costs no look.
    package func lastSeen(_ server: Int) -> RaftState {
        (monitor?.cluster.servers[server] ?? ClusterView.Server()).state
    }

    /// From now on somebody else says whose agreement decides: until then it is a majority of all.
    package func follow(_ electorate: any Electorate) { monitor?.follow(electorate) }

    /// From now on an adversary decides which requests arrive, and how often.
    package func expectAdversary() { monitor?.cluster.requestKinds.needsEntries = true }

    // MARK: - Lives

    /// On a disk that says less a server must know less: that is tried before it restarts.
    package func serverWillStart(_ server: Int) {
        guard monitor?.followsCrashes == true else { return }
        for sight in outside.disks(of: server) {
            tryStart(server, sight.storage) { trial in
                report { () throws(LabFailure) in
                    try outside.check(server, trial.state(), service: trial.service(), against: sight)
                }
            }
        }
    }

    package func serverDidStart(_ server: Int, isRestart: Bool) {
        guard let probe = probe(server) else { return }
        probes[server] = probe
        if monitor?.followsCrashes == true, !outside.knows(server) {
            outside.serverWasBorn(server, probe.state(), service: probe.service())
        }
        // A solution that saves nothing yet is beyond all rules after a crash.
        if isRestart, monitor?.followsCrashes == false { monitor = nil }
        look(at: server, isRestart: isRestart)
        monitor?.serverDidStart(server, time: world.now)
    }

    package func serverWillLosePower(_ server: Int) { fallen = probes[server].map { (server, $0) } }

    package func serverDidCrash(_ server: Int) {
        probes[server] = nil
        sent[server] = nil
        record?.serverDidCrash(server)
        monitor?.cluster.noteCrash(of: server)
    }

    package func diskWasReplaced(of server: Int) { monitor?.forget(server) }

    /// Nothing of the step counts in which a server lost its power, for nobody will ever hear of it. But what it saved
    /// before may lack what it was about to replace.
    package func stepWithoutPowerDidEnd() {
        guard let (server, probe) = fallen else { return }
        fallen = nil
        monitor?.powerDidFail(on: server, probe.state(), logTerm: probe.logTerm)
    }

    // MARK: - Steps

    package func serverDidStep(_ server: Int, isIsolated: Bool) {
        guard isIsolated else { return }
        if areChecked {
            let request = takeRequest(of: server)
            look(at: server, handling: request)
            if let message = sent[server] {
                sent[server] = nil
                remember(message, of: server)
            } else if let begun, begun == (server, world.simulator.steps) {
                monitor?.didPutOffAnswer(server, since: begun.step)
            }
        } else if record != nil {
            look(at: server)
        }
        if world.nemesis.crashAfterCommit > 0 { noteCommit(of: server) }
    }

    /// Holds a server to the rules, as it is now.
    private func look(at server: Int, isRestart: Bool = false, handling request: Request? = nil) {
        guard areChecked || record != nil, let probe = probes[server] else { return }
        let state = probe.state()
        record?.look(at: server, state, probe)
        let before = durableQuorum?.cluster.committed.count
        check { (monitor) throws(LabFailure) in
            try monitor.look(
                at: server, state, isRestart: isRestart, time: world.now, handling: request,
                logTerm: probe.logTerm)
        }
        if let before, commitCount > before { checkDisks(afterCommitBy: server, from: before) }
    }

    /// The request that a server has begun to handle in the step that is over; nil if there is none.
    private func takeRequest(of server: Int) -> Request? {
        guard let (receiver, step, request) = handled else { return nil }
        handled = nil
        return receiver == server && step == world.simulator.steps ? request : nil
    }

    /// From now on a server must remember what it said, even if it crashes: now and then that is tried.
    private func remember(_ message: LeavingMessage, of server: Int) {
        defer { earlierDisks[server] = disks[server].storage }
        monitor?.didSend(message, from: server)
        if !message.isReply { report { () throws(LabFailure) in try durableQuorum?.didSendRequest(server) } }
        let isDue = monitor?.isTrialDue(for: server) { trialChoices.chance($0 * trialShare) }
        guard isDue == true else { return }
        let storage = disks[server].storage
        tryStart(server, storage) { trial in
            check { (monitor) throws(LabFailure) in
                try monitor.checkTrial(of: server, trial.state(), logTerm: trial.logTerm)
            }
            // Reading a long log back takes time, so an old disk with a short one is kept.
            if trial.state().lastIndex <= 50 { outside.remember(server, storage, trial.state()) }
        }
    }

    private func noteCommit(of server: Int) {
        guard let state = probes[server]?.state(), state.role == .leader else { return }
        let before = commitIndexes.updateValue(state.commitIndex, forKey: server) ?? 0
        if state.commitIndex > before { world.nemesis.leaderDidCommit(on: numbers[server]) }
    }

    // MARK: - Disks

    /// What a server would report if it crashed and restarted now.
    package func stateAfterRestart(of server: Int) -> RaftState? {
        var state: RaftState?
        tryStart(server, disks[server].storage) { state = $0.state() }
        return state
    }

    /// From the first doubt on, elections and commits are checked against the disks.
    private func doubtDurability(_ doubt: LabFailure) {
        guard let cluster = monitor?.cluster else { return }
        if isErased(doubt, in: cluster) { return violate(doubt) }
        if durableQuorum == nil {
            world.hint(
                "at \(world.now): \(doubt.message) That is safe only if nothing depended on the unsaved state. "
                    + (doubt.question ?? ""))
            durableQuorum = DurableQuorum(in: cluster, doubt: doubt) { [tryStart, disks] server, look in
                tryStart(server, disks[server].storage) { look($0.state(), $0.logTerm) }
            }
        }
        durableQuorum?.doubt = doubt
        report { () throws(LabFailure) in try durableQuorum?.checkPast() }
    }

    /// Whether the entry in doubt was saved, and then left the disk within one term although the server kept it.
    private func isErased(_ doubt: LabFailure, in cluster: ClusterView) -> Bool {
        guard let index = doubt.index, let server = doubt.nodes.first, let earlier = earlierDisks[server],
            let term = stateAfterRestart(of: server)?.term, term == cluster.servers[server].state.term
        else { return false }
        var wasSaved = false
        tryStart(server, earlier) {
            wasSaved = $0.state().term == term && $0.logTerm(index) == cluster.term(at: index, on: server)
        }
        return wasSaved
    }

    private func checkDisks(afterCommitBy server: Int, from before: Int) {
        guard let durableQuorum else { return }
        let cluster = durableQuorum.cluster
        let state = cluster.servers[server].state
        // Where members change, the quorum is that of the leader's last membership, unless a newer entry replaced it.
        if cluster.electorate != nil, state.role != .leader || state.lastIndex > state.commitIndex { return }
        // Reading a long log back takes time.
        guard trialChoices.chance(min(1, 200 / Double(before + 1))) else { return }
        report { () throws(LabFailure) in try durableQuorum.checkEntries(committedBy: server) }
    }

    // MARK: - Commands

    /// A server has answered `start`, outside of all steps.
    package func didSubmit(_ command: [UInt8], to server: Int, _ submission: Submission) {
        // First what it did, then what it said: who appends without leading promises other places, too.
        didAsk(server)
        check { (monitor) throws(LabFailure) in try monitor.didSubmit(command, to: server, submission) }
    }

    /// A server has done what a test asked it for, outside of all steps. If its power failed, an entry may be on the
    /// disk all the same, and a later life may commit it.
    package func didAsk(_ server: Int) {
        if fallen == nil { look(at: server) } else { stepWithoutPowerDidEnd() }
    }

    /// A server has handed an entry to its service.
    /// - Throws: the violation.
    package func didApply(_ command: [UInt8], index: Int, term: Int, by server: Int) throws(LabFailure) {
        try monitor?.didApply(command, index: index, term: term, by: server)
    }

    // MARK: - Messages

    /// The state that a message rests on is looked at when the step that sent it is over.
    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) {
        guard areChecked else { return }
        if message.isReply {
            monitor?.didAnswer(server, time: world.now)
        } else {
            monitor?.willSend(message, from: server)
        }
        guard isRafts(message.method, message.arguments), message.isReply || sent[server]?.isReply != true else {
            return
        }
        sent[server] = message
    }

    package func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8]) {
        guard areChecked else { return }
        if caller == nil { clientsRequests.insert(ObjectIdentifier(method)) }
        if isRafts(method, arguments) { begun = (server, world.simulator.steps) }
        guard let caller, caller != server else { return }
        let request = Request(sender: caller, method: method, arguments: arguments) {
            (method as? any LabelledMethod.Type)?.terms(in: arguments) ?? []
        }
        handled = (server, world.simulator.steps, request)
        heard[server][caller] = world.now
        monitor?.cluster.noteRequest(at: server, from: caller)
    }

    /// When a server last began to handle a request of another; nil if it never did.
    package func lastHeard(by server: Int, from other: Int) -> VirtualTime? {
        // In a run that was made smaller a test may name servers that aren't there.
        guard heard.indices.contains(server), heard.indices.contains(other) else { return nil }
        return heard[server][other]
    }

    /// The term of a server, which its answer will tell, if the request is one of Raft's. A service may have requests
    /// of its own between the servers, such as one that hands on what a client asked: their answers tell no term.
    package func postmark(at server: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int? {
        guard areChecked, carriesTerm(method, arguments) else { return nil }
        return monitor!.cluster.servers[server].state.term
    }

    /// Whether a request, or its answer, may tell what Raft must not forget: not if it is what clients ask, or if
    /// others name a term and this doesn't.
    private func isRafts(_ method: any Method.Type, _ arguments: [UInt8]) -> Bool {
        carriesTerm(method, arguments)
            || !clientsRequests.contains(ObjectIdentifier(method)) && !kinds.contains(where: \.carriesTerm)
    }

    private func carriesTerm(_ method: any Method.Type, _ arguments: [UInt8]) -> Bool {
        let id = ObjectIdentifier(method)
        if let known = kinds.first(where: { $0.method == id }) { return known.carriesTerm }
        let carriesTerm = (method as? any LabelledMethod.Type)?.terms(in: arguments).isEmpty == false
        kinds.append((id, carriesTerm))
        return carriesTerm
    }

    package func replyDidArrive(at server: Int, from other: Int, postmark: Int, asked: VirtualTime) {
        monitor?.replyDidArrive(at: server, from: other, term: postmark, asked: asked)
    }

    // MARK: - Failures

    /// Asks the monitor, if there is one.
    private func check(_ body: (SafetyMonitor) throws(LabFailure) -> Void) {
        guard let monitor else { return }
        report { () throws(LabFailure) in try body(monitor) }
    }

    /// A violation ends the run, unless it is a slip that the profile tolerates.
    package func report(_ body: () throws(LabFailure) -> Void) {
        do throws(LabFailure) { try body() } catch { violate(error) }
    }

    /// Rules know servers by their index in the group, the report by their machines.
    private func violate(_ failure: LabFailure) {
        var failure = failure
        failure.nodes = failure.nodes.map { numbers[$0] }
        world.violate(failure)
    }
}

/// How to look into a server that runs.
///
/// The closures know the solution's types, so that who looks needn't. At every step of every server, finding the
/// metadata of generic types took as long as the look itself.
package final class RaftProbe {
    /// What it reports of itself.
    package let state: () -> RaftState
    /// The term of its entry at an index; nil if it has none there.
    let logTerm: (_ index: Int) -> Int?
    /// A leader's `nextIndex` for each server; nil if it doesn't lead, or doesn't tell.
    let nextIndexes: () -> [Int]?
    /// What the service above Raft reports of itself; nothing if it is the harness's own.
    let service: () -> any Equatable & Sendable

    /// - Parameters:
    ///   - raft: the server.
    ///   - platform: its node's ground.
    ///   - world: the run it belongs to.
    ///   - service: what the service above reports of itself.
    package init<Raft: RaftPeer>(
        _ raft: Raft, on platform: SimulatedPlatform, in world: World,
        service: @escaping () -> any Equatable & Sendable = { "" }
    ) {
        self.service = service
        let inspect = world.visitor(of: raft, on: platform) { (raft, _: Void) in raft.inspect() }
        state = { inspect(()) }
        nextIndexes = { world.visit(raft, on: platform) { $0.nextIndexes() } }
        logTerm = world.visitor(of: raft, on: platform) { $0.logTerm(at: $1) }
    }
}
