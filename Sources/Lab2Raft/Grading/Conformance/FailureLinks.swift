import Harness

/// Decides whether the record of a run connects a departure with the run's failure. Many solutions depart from the
/// paper without harm, so that a departure came earlier is not enough.
struct FailureLinks {
    private let failure: LabFailure
    private let stall: StallFinder.Found?
    private let group: ObservedGroup
    /// The last moment that can explain the failure, in seconds.
    private let end: Double
    /// False for a failure of the service. Its index may be a configuration's number, and Raft can only stall it.
    private let isOfRaft: Bool

    /// A cause can come so many seconds before a delay begins, because the longest election timeouts are about as long.
    private static let margin: Double = 1

    init(of failure: LabFailure, stall: StallFinder.Found?, in group: ObservedGroup) {
        self.failure = failure
        self.stall = stall
        self.group = group
        end = failure.severity == .liveness ? failure.virtualTime : failure.lastEvent?.seconds ?? failure.virtualTime
        let world: World = group.world
        isOfRaft =
            (failure.nodes.isEmpty || failure.nodes.contains(where: group.numbers.contains))
            && (world.names.numbers.allSatisfy(world.names.isServer)
                || world.recorder?.service.consensusViolations.contains(failure.kind) == true)
    }

    /// Whether the failure is a lack of progress, which no single step causes.
    var isDelay: Bool { failure.severity != .safety && !failure.isMisbehaviour }

    /// False if the departure came too late, says the same as the failure, or risks another kind of harm.
    func isPossible(_ departure: ObservedDeparture) -> Bool {
        let (rule, time): (RuleWording, VirtualTime) = (departure.rule, departure.place.time)
        if time.seconds > end || isInFailingStep(departure) && rule.invariants.contains(failure.kind) { return false }
        switch rule.purpose {
        case .safety: return true
        case .progress: return failure.severity != .safety
        case .durability:
            return failure.kind == .notDurable || group.restarts[departure.place.server].contains { $0 >= time }
        }
    }

    func isInFailingStep(_ departure: ObservedDeparture) -> Bool {
        departure.place.time.seconds == end || departure.scope.end?.seconds == end
    }

    func isLinked(_ departure: ObservedDeparture) -> Bool {
        if let stall { return leads(departure, to: stall) }
        guard isOfRaft else { return false }
        if failure.isMisbehaviour { return leadsToMisbehaviour(departure) }
        return isDelay ? leadsToDelay(departure) : isInFailingStep(departure) || leadsToHarm(departure)
    }

    /// The step concerned the entry that the violation is about, or else the election of its term.
    private func leadsToHarm(_ departure: ObservedDeparture) -> Bool {
        let isOfTerm: Bool = failure.term.map(departure.scope.terms.contains) == true
        if let harms = departure.rule.harms { return isOfTerm && harms.contains(failure.kind) }
        return failure.index.map(departure.concerns) ?? (isOfTerm && departure.concernsElections)
    }

    /// The server failed in that step, with the values that the step had set, or on the request that it had sent.
    private func leadsToMisbehaviour(_ departure: ObservedDeparture) -> Bool {
        let server: Int = departure.place.server
        if isNamed(server), departure.scope.isInForce() { return true }
        if isNamed(server), isInFailingStep(departure), departure.rule.purpose != .progress { return true }
        return failure.nodes.compactMap(group.id).map { group.channels[server][$0] }.contains { channel in
            channel.arrivals.last?.seconds == end
                && channel.lastRequest.flatMap { departure.scope.request?.hasBytes($0.arguments) } == true
        }
    }

    private func leads(_ departure: ObservedDeparture, to found: StallFinder.Found) -> Bool {
        let start: Double = VirtualTime(nanoseconds: found.stall.since).seconds
        switch found.need {
        case .leader: return departure.concernsElections && departure.place.time.seconds >= start - Self.margin
        case .application: return false
        case .entry(let index):
            let servers: [Int] = found.stall.machines.compactMap(group.id)
            let isOfStuckServer: Bool =
                departure.place.peer.map { [departure.place.server, $0].contains(servers[0]) }
                ?? servers.contains(departure.place.server)
            return isOfStuckServer && (departure.concerns(index) || hindersLog(departure, since: start))
        }
    }

    private func leadsToDelay(_ departure: ObservedDeparture) -> Bool {
        let place: DepartureLog.Place = departure.place
        guard failure.nodes.isEmpty || isNamed(place.server) || place.peer.map(isNamed) == true else { return false }
        let start: Double = failure.since?.seconds ?? end - Self.margin
        if [.noLeader, .termsDisagree].contains(failure.kind)
            || failure.severity == .convention && failure.term != nil && failure.index == nil
        {
            return departure.concernsElections && place.time.seconds >= start - Self.margin
        }
        // A cost is measured over a time that the failure does not give, usually under one leader.
        if failure.severity == .efficiency, failure.since == nil, departure.scope.entries != nil,
            let state = group.histories[place.server].last(where: { $0.time.seconds <= end })?.state,
            departure.scope.terms.contains(state.term)
        {
            return true
        }
        return failure.index.map(departure.concerns) == true || hindersLog(departure, since: start)
    }

    /// An election that was over when the delay began has not caused it.
    private func hindersLog(_ departure: ObservedDeparture, since start: Double) -> Bool {
        departure.scope.isInForce()
            || departure.place.time.seconds >= start - (departure.scope.entries == nil ? 0 : Self.margin)
    }

    private func isNamed(_ server: Int) -> Bool { failure.nodes.contains(group.numbers[server]) }
}
