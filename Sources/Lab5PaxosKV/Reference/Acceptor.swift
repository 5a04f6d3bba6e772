import LabKit

/// An acceptor's state and its two rules (5A.1 and 5A.2). The state must be on disk before a reply leaves.
struct Acceptor: Codable, Sendable {
    /// Contains only the instances that have a promise or a vote.
    private var states: [Instance: AcceptorState] = [:]
    /// For each key, the newest version in which this acceptor has voted. A version is proposed only after the previous
    /// one is chosen, so all older versions are chosen.
    private(set) var newestVersions: [String: Int] = [:]

    /// The acceptor's state for an instance.
    subscript(instance: Instance) -> AcceptorState { states[instance] ?? AcceptorState() }

    /// Phase 1: promises to ignore smaller ballots. The reply reports the latest vote, even if it is a refusal.
    /// - Parameter me: this acceptor's server index.
    mutating func prepare(_ request: Prepare, me: Int) -> Promise {
        let state = self[request.instance]
        let isGranted = request.ballot >= state.promised
        // A query stores nothing. Otherwise every read of an unwritten version would use disk space.
        if isGranted, request.ballot > .zero { states[request.instance, default: state].promised = request.ballot }
        return Promise(request, from: me, isGranted: isGranted, promised: state.promised, vote: state.vote)
    }

    /// Phase 2: accepts the value, unless the acceptor has promised a larger ballot. The acceptor may have missed this
    /// ballot's `Prepare`, so accepting also counts as a promise.
    /// - Parameter me: this acceptor's server index.
    mutating func accept(_ request: Accept, me: Int) -> Accepted {
        let state = self[request.instance]
        let isGranted = request.ballot >= state.promised
        if isGranted {
            let vote = Vote(ballot: request.ballot, value: request.value)
            states[request.instance] = AcceptorState(promised: request.ballot, vote: vote)
            let newest = newestVersions[request.instance.key, default: 0]
            newestVersions[request.instance.key] = max(newest, request.instance.version)
        }
        return Accepted(request, from: me, isGranted: isGranted, promised: state.promised)
    }
}
