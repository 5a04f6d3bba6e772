import Harness

extension Machine {
    /// Nil after the run, when reading a clock whose rate has changed would trap.
    var timeInRun: VirtualTime? { simulator == nil ? nil : localTime }
}

/// Measures how long a server has been silent, by its own clock.
struct TimerObserver {
    /// A paused server can do nothing, so the measurement starts again with its next step.
    var isPaused: Bool = false
    private let id: Int
    private let group: ObservedGroup
    private let machine: Machine?
    private var sendings: [VirtualTime]
    private var lastReset, lastLeader, lastCheck: VirtualTime
    private var requests: Int = 0
    /// The peers from which no reply has arrived since the last request to them.
    private var awaited: Set<Int> = []

    init(of id: Int, in group: ObservedGroup) {
        self.id = id
        self.group = group
        machine = group.world.machine(group.numbers[id])
        lastReset = machine?.localTime ?? .zero
        // A restarted server may have promised a lease.
        lastLeader = lastReset
        lastCheck = lastReset
        sendings = Array(repeating: lastReset, count: group.names.count)
    }

    private var now: VirtualTime { machine?.timeInRun ?? .zero }

    /// Whether its election timeout may not have passed since it had a leader. The longest that the lab allows counts
    /// only until the server shows a shorter one, by sending a request or voting.
    var mayHaveLeader: Bool { now - lastLeader < (lastReset == lastLeader ? .milliseconds(2500) : .seconds(1)) }

    /// The server has had a reason to reset its election timer.
    mutating func reset() {
        lastReset = now
        requests = 0
    }

    /// Any request counts, because PreVote and heartbeats can have types of their own.
    mutating func didSend(to peer: Int) {
        reset()
        sendings[peer] = lastReset
        awaited.insert(peer)
    }

    mutating func didReceiveReply(from peer: Int) { awaited.remove(peer) }

    mutating func didReceive(isFromLeader: Bool) {
        guard isFromLeader else { return requests += 1 }
        reset()
        lastLeader = lastReset
    }

    mutating func didChange(from old: ServerState, to new: ServerState) {
        let hasVoted: Bool = new.votedFor != nil && (new.votedFor != old.votedFor || new.term != old.term)
        if hasVoted || old.role == .leader || new.role == .candidate && new.term != old.term { reset() }
        if old.role == .leader { lastLeader = now }
        if new.role == .leader, !old.leads(new.term) { sendings = Array(repeating: now, count: sendings.count) }
    }

    mutating func check(in state: ServerState) {
        guard now - lastCheck > .milliseconds(20), group.hasFixedMembers, sendings.count > 1 else { return }
        lastCheck = now
        let peer: Int? =
            state.role == .leader ? sendings.indices.filter { $0 != id }.min { sendings[$0] < sendings[$1] } : nil
        let step: Silence = Silence(
            peer: peer.map { group.names[$0] }, duration: now - (peer.map { sendings[$0] } ?? lastReset),
            requests: requests, awaitsReply: peer.map(awaited.contains) == true)
        let place: DepartureLog.Place = .init(server: id, peer: peer, time: group.world.now) {
            peer == nil ? .election(in: state.term) : .log(of: state)
        } details: { [names = group.names] in
            ["State: \(state.words(names: names))"]
        }
        group.log.check(step, against: PaperRules.silence, at: place)
    }
}
