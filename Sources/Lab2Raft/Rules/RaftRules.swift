import LabKit
import LabRPC
import SimulatedWorld
import Simulation

/// Checks Raft's invariants on a group of servers, after every step and at every message.
///
/// It observes the group and passes the events to a `SafetyMonitor`. It does not depend on a solution's types, so it
/// works for any service that is built on Raft.
package final class RaftRules: LifecycleObserver, StepObserver {
    private let names: [String]
    private let numbers: [Int]
    private let disks: [SimulatedDisk]
    private let world: World
    /// Creates a probe for a running server.
    private let probe: (_ server: Int) -> RaftProbe?
    /// Starts a temporary copy of a server on a given disk, and passes its probe to the closure.
    private let tryStart: (_ server: Int, Storage, _ look: (RaftProbe) -> Void) -> Void

    /// The probe of each running server.
    package private(set) var probes: [RaftProbe?]
    /// Nil if the invariants are off.
    package private(set) var monitor: SafetyMonitor?
    package var areChecked: Bool { monitor != nil }
    private var outside: StateOutsideDisk
    private var unwrittenCommits: UnwrittenCommits
    /// Nil until a message seems to have left before a save.
    private var durableQuorum: DurableQuorum?
    /// Each server's disk when its latest message left.
    private var earlierDisks: [Storage?]
    /// Decides when to run a trial restart (see `Durability`), without affecting the scenario's random choices.
    private var trialChoices: ChoiceStream
    private let trialShare: Double
    /// What each server has sent in the current step: a reply if there is one, and otherwise the last request.
    private var sent: [LeavingMessage?]
    /// When each server last began to handle a request from each other server.
    private var requestTimes: [[VirtualTime?]]
    /// The kinds of request that came from outside the group.
    private var clientsRequests: Set<ObjectIdentifier> = []
    /// Which kinds of request carry a term, and so belong to Raft. There are so few that an array is faster than a
    /// dictionary.
    private var kinds: [(method: ObjectIdentifier, carriesTerm: Bool)] = []
    /// The latest request that a server began to handle, and in which step of the simulation.
    private var handled: (server: Int, step: Int, request: Request)?
    /// The server and step of the latest Raft request whose handler began, from any sender.
    private var begun: (server: Int, step: Int)?
    /// The server that lost power in the current step.
    private var poweredOff: (server: Int, probe: RaftProbe)?
    /// The servers that lost power in the middle of a step, and have not restarted and been checked since.
    private var interrupted: Set<Int> = []
    /// Whether a server, or a copy of one, has started with a term from its disk.
    package private(set) var hasRestoredTerm: Bool = false
    /// Nil unless the run is recorded.
    private let record: RaftRecord?
    /// In a recorded run, receives each new state of a server, with the terms of its log.
    package var didRecord: ((_ server: Int, RaftState, _ log: [Int]) -> Void)? {
        get { record?.didRecord }
        set { record?.didRecord = newValue }
    }
    /// Maps the numbers of Quorum's requirements to those of the test's rubric, where they differ.
    package var renumbering: [String: String] = [:]
    /// Whether every quorum is a majority of all servers.
    package private(set) var hasFixedMembers: Bool = true
    /// Each leader's last commit index, while the nemesis crashes leaders after commits.
    private var commitIndexes: [Int: Int] = [:]

    /// - Parameters:
    ///   - group: the servers, none of which has started yet.
    ///   - stage: how complete the solution is expected to be; nil turns the invariants off.
    ///   - trials: the share of `Durability`'s trials that take place, from 0 to 1. Copying a large server is slow.
    ///   - probe: creates a server's probe.
    package init<Replica>(
        observing group: ReplicaGroup<Replica>, stage: Stage?, trials: Double,
        probe: @escaping (Replica, SimulatedPlatform) -> RaftProbe
    ) {
        trialShare = trials
        names = group.names
        numbers = group.numbers
        disks = group.disks
        world = group.world
        self.probe = { [unowned group] in group.running[$0].map { probe($0.replica, $0.platform) } }
        tryStart = { [unowned group] server, storage, look in
            group.tryStart(server, on: storage) { look(probe($0, $1)) }
        }
        probes = Array(repeating: nil, count: group.size)
        monitor = stage.map { SafetyMonitor(names: group.names, stage: $0, checks: group.world.checks) }
        outside = StateOutsideDisk(names: group.names)
        unwrittenCommits = UnwrittenCommits(size: group.size)
        trialChoices = group.world.stream(for: "trials")
        sent = Array(repeating: nil, count: group.size)
        earlierDisks = Array(repeating: nil, count: group.size)
        requestTimes = Array(repeating: Array(repeating: nil, count: group.size), count: group.size)
        record = group.world.recorder.map {
            RaftRecord($0, numbers: group.numbers, names: group.names, disks: group.disks)
        }
        group.observeLifecycle(by: self)
        group.observeSteps(by: self)
        world.recorder?.service.addGroup(of: numbers) { [weak self] server in
            self?.probes[server].map { probe in (probe.raft, { probe.service() }) }
        }
        guard let monitor else { return }
        monitor.didSlip = { [unowned self] in violate($0) }
        monitor.didSuspect = { [unowned self] in investigate($0) }
        monitor.cluster.hint = { [unowned world] in world.hint($0) }
        monitor.cluster.refuse = { [unowned self] in world.fail(withMachineNumbers($0)) }
        monitor.cluster.hiddenEntries.savedState = { [disks] in disks[$0].storage.raftState }
        monitor.cluster.hiddenEntries.didExcuse = { [unowned self] in world.noteExcuse(withMachineNumbers($0)) }
        world.enforces(TermExchange.patience, .termIgnored)
        world.enforces(TermExchange.leadersPatience, .termIgnored)
        world.enforces(FollowsLeader.patience, .leaderNotFollowed)
        world.enforces(ElectionTimeout.shortest, .electionTooSoon)
        world.enforces(RoleTransitions.shortestCandidacy, .candidacyGivenUp)
        world.enforces(RoleTransitions.period, .leaderSteppedDown)
    }

    /// How many entries are known to be committed, by what the servers report.
    package var commitCount: Int { monitor?.cluster.committed.count ?? 0 }

    /// A server's state after its last step, even if it has crashed since. This does not call into the solution.
    package func lastSeen(_ server: Int) -> RaftState {
        (monitor?.cluster.servers[server] ?? ClusterView.Server()).state
    }

    /// From now on, the electorate defines quorums.
    package func follow(_ electorate: any Electorate) {
        hasFixedMembers = false
        monitor?.follow(electorate)
    }

    /// From now on an adversary decides which requests arrive, and how often.
    package func expectAdversary() { monitor?.cluster.requestKinds.needsEntries = true }

    // MARK: - Starts and crashes

    /// Before a restart, checks that the server takes its state from its disk alone.
    package func serverWillStart(_ server: Int) {
        guard monitor?.followsCrashes == true else { return }
        for initial in outside.disks(of: server) {
            tryStart(server, initial.storage) { trial in
                report { () throws(LabFailure) in
                    try outside.check(server, trial.state(), service: trial.service(), against: initial)
                }
            }
        }
    }

    package func serverDidStart(_ server: Int, isRestart: Bool) {
        guard let probe = probe(server) else { return }
        probes[server] = probe
        if monitor?.followsCrashes == true, !outside.knows(server) {
            outside.serverDidFirstStart(server, probe.state(), service: probe.service())
        }
        // A solution that saves nothing yet would violate every invariant after a crash.
        if isRestart, monitor?.followsCrashes == false { monitor = nil }
        if !isRestart { monitor?.cluster.newServer = server }
        look(at: server, isRestart: isRestart)
        interrupted.remove(server)
        if isRestart { noteRestored(lastSeen(server)) }
        monitor?.serverDidStart(server, time: world.now)
    }

    private func noteRestored(_ state: RaftState) {
        // A sole voter that leads in term 0 has only its log to show.
        if state.term > 0 || state.lastIndex > 0 && monitor?.cluster.leaders[0] != nil { hasRestoredTerm = true }
    }

    package func serverWillLosePower(_ server: Int) {
        poweredOff = probes[server].map { (server, $0) }
        interrupted.insert(server)
    }

    package func serverDidCrash(_ server: Int) {
        probes[server] = nil
        sent[server] = nil
        monitor?.refusedVotes.stepDidEnd(on: server)
        record?.serverDidCrash(server)
        monitor?.cluster.noteCrash(of: server)
    }

    package func diskWasReplaced(of server: Int) { monitor?.forget(server) }

    /// Ends a step in which a server lost power. No other server sees the result, so it is not checked. The monitor
    /// must still learn which entries the step truncated, because the last save may lack them.
    package func stepWithoutPowerDidEnd() {
        guard let (server, probe) = poweredOff else { return }
        poweredOff = nil
        monitor?.powerDidFail(on: server, probe.state(), logTerm: probe.logTerm)
    }

    // MARK: - Steps

    package func serverDidStep(_ server: Int) {
        if areChecked {
            let request = takeRequest(of: server)
            look(at: server, handling: request)
            monitor?.refusedVotes.stepDidEnd(on: server)
            if let message = sent[server] {
                sent[server] = nil
                remember(message, of: server)
            } else if let begun, begun == (server, world.simulator.steps) {
                monitor?.didDeferReply(server, since: begun.step)
            }
        } else if record != nil {
            look(at: server)
        }
        if world.nemesis.crashAfterCommit > 0 { noteCommit(of: server) }
    }

    /// Inspects a server, records its state and checks the invariants.
    private func look(at server: Int, isRestart: Bool = false, handling request: Request? = nil) {
        guard areChecked || record != nil, let probe = probes[server] else { return }
        var state = probe.state()
        record?.look(at: server, state, probe, isHandling: request != nil)
        if !isRestart { hideUnwrittenCommit(in: &state, of: server) }
        if request == nil, !isRestart, monitor?.isIdle(server, in: state) == true { return }
        let before = durableQuorum?.cluster.committed.count
        check { (monitor) throws(LabFailure) in
            try monitor.look(
                at: server, state, isRestart: isRestart, time: world.now, handling: request,
                logTerm: probe.logTerm)
        }
        if let before, commitCount > before { checkDisks(afterCommitBy: server, from: before) }
    }

    private func hideUnwrittenCommit(in state: inout RaftState, of server: Int) {
        guard let monitor, monitor.followsCrashes else { return }
        let before: RaftState = monitor.cluster.servers[server].state
        guard unwrittenCommits.isSuspect(state, of: server, after: before, saves: disks[server].saves),
            let saved = stateAfterRestart(of: server)
        else { return }
        unwrittenCommits.correct(&state, of: server, after: before, saved: saved)
    }

    /// The request that a server began to handle in the step that has just ended, if any.
    private func takeRequest(of server: Int) -> Request? {
        guard let (receiver, step, request) = handled else { return nil }
        handled = nil
        return receiver == server && step == world.simulator.steps ? request : nil
    }

    /// Records the state that a message reveals, and sometimes restarts a copy of the server to check that it is saved.
    private func remember(_ message: LeavingMessage, of server: Int) {
        defer { earlierDisks[server] = disks[server].storage }
        monitor?.didSend(message, from: server)
        if !message.isReply { report { () throws(LabFailure) in try durableQuorum?.didSendRequest(server) } }
        let isDue = monitor?.isTrialDue(for: server) { trialChoices.chance($0 * trialShare) }
        guard isDue == true else { return }
        let storage = disks[server].storage
        tryStart(server, storage) { trial in
            let restored: RaftState = trial.state()
            noteRestored(restored)
            check { (monitor) throws(LabFailure) in
                try monitor.checkTrial(of: server, restored, logTerm: trial.logTerm)
            }
            if let slip = monitor?.unsavedTerm(of: server, restored) {
                violate(slip)
            }
            // Keep this disk for `StateOutsideDisk` only if its log is short, because restoring a long log is slow.
            if restored.lastIndex <= 50 { outside.remember(server, storage, restored) }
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

    /// Once `Durability` suspects a violation, elections and commits are checked against the disks.
    @_optimize(none)
    private func investigate(_ suspicion: LabFailure) {
        guard let cluster = monitor?.cluster else { return }
        // If nothing was missing from a disk until the power failed after a save, then that save was incomplete.
        let isTorn: Bool = durableQuorum == nil && suspicion.nodes.contains(where: interrupted.contains)
        let suspicion: LabFailure = isTorn ? suspicion.citing(Durability.atomicSave) : suspicion
        if isErased(suspicion, in: cluster) { return violate(suspicion) }
        if durableQuorum == nil {
            world.hint(
                "at \(world.now): \(suspicion.message) That is safe only if nothing depended on the lost state. "
                    + (suspicion.question ?? ""))
            durableQuorum = DurableQuorum(in: cluster, suspicion: suspicion) { [tryStart, disks] server, look in
                tryStart(server, disks[server].storage) { look($0.state(), $0.logTerm) }
            }
        }
        durableQuorum?.suspicion = suspicion
        report { () throws(LabFailure) in try durableQuorum?.checkEarlierDecisions() }
    }

    /// Whether the missing entry was on the disk earlier in this term, so that a later save must have erased it.
    @_optimize(none)
    private func isErased(_ suspicion: LabFailure, in cluster: ClusterView) -> Bool {
        guard let index = suspicion.index, let server = suspicion.nodes.first, let earlier = earlierDisks[server],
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
        // With membership changes, the commit's quorum is known only for a leader whose whole log is committed.
        if cluster.electorate != nil, state.role != .leader || state.lastIndex > state.commitIndex { return }
        // Check long logs less often, because restoring them is slow.
        guard trialChoices.chance(min(1, 200 / Double(before + 1))) else { return }
        report { () throws(LabFailure) in try durableQuorum.checkEntries(committedBy: server) }
    }

    // MARK: - Commands

    /// A server's `start` has returned to the test, between two steps.
    package func didSubmit(_ command: [UInt8], to server: Int, _ submission: Submission) {
        // Check the state first. If a non-leader appends, that is the bug, and its wrong index is only a symptom.
        didAsk(server)
        check { (monitor) throws(LabFailure) in try monitor.didSubmit(command, to: server, submission) }
    }

    /// A server has returned from a test's call, between two steps. If it lost power during the call, the entry may
    /// still be on its disk, and be committed after a restart.
    package func didAsk(_ server: Int) {
        if poweredOff == nil { look(at: server) } else { stepWithoutPowerDidEnd() }
    }

    package func didApply(_ command: [UInt8], index: Int, term: Int, by server: Int) throws(LabFailure) {
        unwrittenCommits.didAct(server)
        try monitor?.didApply(command, index: index, term: term, by: server)
    }

    // MARK: - Messages

    /// The sender's state is inspected when the step has ended.
    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) {
        guard areChecked else { return }
        monitor?.refusedVotes.server(server, didSend: message)
        if message.isReply {
            monitor?.didAnswer(server, time: world.now)
            if !clientsRequests.isEmpty, clientsRequests.contains(ObjectIdentifier(message.method)) {
                unwrittenCommits.didAct(server)
            }
        } else {
            monitor?.willSend(message, from: server)
            unwrittenCommits.didAct(server)
        }
        guard belongsToRaft(message.method, message.arguments), message.isReply || sent[server]?.isReply != true else {
            return
        }
        sent[server] = message
    }

    package func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8]) {
        guard areChecked else { return }
        if caller == nil { clientsRequests.insert(ObjectIdentifier(method)) }
        if belongsToRaft(method, arguments) { begun = (server, world.simulator.steps) }
        guard let caller, caller != server else { return }
        let request = Request(sender: caller, method: method, arguments: arguments) {
            (method as? any LabelledMethod.Type)?.terms(in: arguments) ?? []
        }
        handled = (server, world.simulator.steps, request)
        requestTimes[server][caller] = world.now
        monitor?.cluster.noteRequest(at: server, from: caller)
    }

    /// When a server last began to handle a request from another; nil if it never did.
    package func lastHeard(by server: Int, from other: Int) -> VirtualTime? {
        // In a shrunk run, a test may name servers that were left out.
        guard requestTimes.indices.contains(server), requestTimes.indices.contains(other) else { return nil }
        return requestTimes[server][other]
    }

    /// The term that a server's reply will carry, if the request belongs to Raft. A service may send its own requests
    /// between servers, for example to forward a client's, and their replies carry no term.
    package func postmark(at server: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int? {
        guard areChecked, carriesTerm(method, arguments) else { return nil }
        return monitor!.cluster.servers[server].state.term
    }

    /// Whether a request or its reply may reveal Raft's persistent state. A client's request does not, and neither does
    /// one without a term if other requests have one.
    private func belongsToRaft(_ method: any Method.Type, _ arguments: [UInt8]) -> Bool {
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

    private func check(_ body: (SafetyMonitor) throws(LabFailure) -> Void) {
        guard let monitor else { return }
        report { () throws(LabFailure) in try body(monitor) }
    }

    /// Reports the violation that `body` throws, if any.
    package func report(_ body: () throws(LabFailure) -> Void) {
        do throws(LabFailure) { try body() } catch { violate(error) }
    }

    private func violate(_ failure: LabFailure) {
        var failure: LabFailure =
            monitor.map { OverwrittenEntries(cluster: $0.cluster, probes: probes, names: names).explain(failure) }
            ?? failure
        failure.requirement = failure.requirement.map { renumbering[$0] ?? $0 }
        world.recorder?.service.consensusViolations.append(failure.kind)
        world.violate(withMachineNumbers(failure))
    }

    /// The invariants identify servers by their index in the group, and reports by their machine number.
    @_optimize(none)
    private func withMachineNumbers(_ failure: LabFailure) -> LabFailure {
        var failure = failure
        failure.nodes = failure.nodes.filter(numbers.indices.contains).map { numbers[$0] }
        return failure
    }
}
