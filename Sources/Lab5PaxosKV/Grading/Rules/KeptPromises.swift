import Harness
import LabKit

/// An acceptor keeps its promises and reports its votes (Paxos Made Simple, section 2.2, P1a).
///
/// Replies may leave out of order, so the check ignores their order: an acceptor that promises ballot b and reports a
/// vote in ballot w never accepts a ballot between w and b, either before or afterwards.
struct KeptPromises {
    private struct AcceptorInstance: Hashable {
        let acceptor: Int
        let instance: Instance
    }

    private struct Reported {
        /// The promised ballots, each with the ballot of the vote that it reported.
        var promises: [(ballot: Ballot, vote: Ballot)] = []
        var accepted: [Ballot] = []
        var state = AcceptorState()
    }

    private var reported: [AcceptorInstance: Reported] = [:]

    /// Checks a promise that is leaving an acceptor.
    mutating func acceptor(_ acceptor: Int, didPromise promise: Promise) throws(LabFailure) {
        guard promise.isGranted, promise.ballot > .zero else { return }
        let place = AcceptorInstance(acceptor: acceptor, instance: promise.instance)
        let vote = promise.vote?.ballot ?? .zero
        if let between = reported[place]?.accepted.first(where: { $0 > vote && $0 < promise.ballot }) {
            throw broken(place, promise.ballot, promise.vote?.ballot, accepted: between)
        }
        reported[place, default: Reported()].promises.append((promise.ballot, vote))
    }

    /// Checks a reply to `Accept`.
    mutating func acceptor(_ acceptor: Int, didAnswer reply: Accepted) throws(LabFailure) {
        guard reply.isGranted else { return }
        let place = AcceptorInstance(acceptor: acceptor, instance: reply.instance)
        let promise = reported[place]?.promises.first { reply.ballot > $0.vote && reply.ballot < $0.ballot }
        if let promise {
            throw broken(place, promise.ballot, promise.vote == .zero ? nil : promise.vote, accepted: reply.ballot)
                .citing("5A.2")
        }
        reported[place, default: Reported()].accepted.append(reply.ballot)
    }

    /// An acceptor's state when it was last inspected.
    func lastState(of acceptor: Int, at instance: Instance) -> AcceptorState {
        reported[AcceptorInstance(acceptor: acceptor, instance: instance)]?.state ?? AcceptorState()
    }

    /// Forgets a restarted acceptor's last state, because a crash may undo unsaved changes. `Durability` checks that
    /// reported promises and votes survive.
    mutating func acceptorDidStart(_ acceptor: Int) {
        for place in reported.keys where place.acceptor == acceptor { reported[place]?.state = AcceptorState() }
    }

    /// Checks an acceptor's state between two steps.
    mutating func look(at acceptor: Int, _ instance: Instance, _ state: AcceptorState) throws(LabFailure) {
        let place = AcceptorInstance(acceptor: acceptor, instance: instance)
        let before = lastState(of: acceptor, at: instance)
        reported[place, default: Reported()].state = state
        let old = before.vote?.ballot ?? .zero
        let new = state.vote?.ballot ?? .zero
        let fact: String
        if state.promised < before.promised {
            fact = "had promised \(before.promised.oneLine), but its promise is now only \(state.promised.oneLine)"
        } else if new < old {
            fact =
                """
                had accepted ballot \(old.oneLine), but its vote is now \
                \(state.vote == nil ? "gone" : "in \(new.oneLine)")
                """
        } else {
            return
        }
        throw LabFailure(
            .brokenPromise, nodes: [acceptor], section: "2.2",
            message: "for \(instance.oneLine), S\(acceptor) \(fact).",
            question: """
                Can Prepare or Accept lower the acceptor's promise or replace its vote with an older one? Does \
                accepting a ballot also raise the promise?
                """
        ).about([instance.oneLine]).citing(old > before.promised ? "5A.2" : nil)
    }

    /// Checks that a reply's grant or refusal is consistent with the promised ballot in the same reply.
    /// - Parameter isVote: whether it answers `Accept`.
    /// - Returns: a minor violation if the reply refuses without naming a larger promise, or grants despite one. The
    ///   latter is not proof of a broken promise, because the acceptor may have promised after it granted.
    func checkAnswer(
        _ acceptor: Int, _ ballot: Ballot, _ isGranted: Bool, _ promised: Ballot, _ instance: Instance, isVote: Bool
    ) -> LabFailure? {
        // A `Prepare` with ballot zero is only a query, and may be granted or refused.
        if isGranted == (promised <= ballot) || ballot == .zero && !isVote { return nil }
        let action = isGranted ? "granted" : "refused"
        return LabFailure(
            .impreciseReply, nodes: [acceptor], section: "2.2",
            message: """
                S\(acceptor) \(action) ballot \(ballot.oneLine) for \(instance.oneLine), but reported that its promise \
                was \(promised.oneLine).
                """,
            question: """
                Does the acceptor refuse a ballot exactly when it has promised a larger one? Does a refusal report \
                that larger ballot?
                """
        ).about([instance.oneLine])
    }

    private func broken(_ place: AcceptorInstance, _ promised: Ballot, _ vote: Ballot?, accepted: Ballot) -> LabFailure
    {
        LabFailure(
            .brokenPromise, nodes: [place.acceptor], section: "2.2",
            message: """
                S\(place.acceptor) promised ballot \(promised.oneLine) for \(place.instance.oneLine) and reported \
                \(vote.map { "a vote in ballot \($0.oneLine)" } ?? "no vote"), but it also accepted ballot \
                \(accepted.oneLine), which that promise rules out.
                """,
            question: """
                Does the acceptor refuse an Accept below its promise? Does every promise report the latest vote?
                """
        ).about([place.instance.oneLine])
    }
}

extension AcceptorState {
    /// The largest ballot that the acceptor has promised or accepted. It need not store the latter as a promise.
    var floor: Ballot { max(promised, vote?.ballot ?? .zero) }
}
