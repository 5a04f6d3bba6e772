import Harness
import LabKit

/// Every promise and vote that an acceptor has reported survives a crash (Paxos Made Simple, section 2.5).
struct Durability {
    private var reported: [Int: [Instance: AcceptorState]] = [:]

    /// Records a reply to `Prepare`. Even a refusal reports a vote, and a reader relies on it.
    mutating func acceptor(_ acceptor: Int, didPromise promise: Promise) {
        if let vote = promise.vote { self.acceptor(acceptor, didAccept: vote, at: promise.instance) }
        guard promise.isGranted, promise.ballot > .zero else { return }
        raise(acceptor, promise.instance) { $0.promised = max($0.promised, promise.ballot) }
    }

    /// Records a vote that an acceptor has reported.
    mutating func acceptor(_ acceptor: Int, didAccept vote: Vote, at instance: Instance) {
        raise(acceptor, instance) {
            $0.promised = max($0.promised, vote.ballot)
            if vote.ballot > $0.vote?.ballot ?? .zero { $0.vote = vote }
        }
    }

    private mutating func raise(_ acceptor: Int, _ instance: Instance, _ body: (inout AcceptorState) -> Void) {
        body(&reported[acceptor, default: [:]][instance, default: AcceptorState()])
    }

    /// Whether a promise reports a vote for the first time.
    func isNews(_ promise: Promise, of acceptor: Int) -> Bool {
        promise.vote.map { $0.ballot > reported[acceptor]?[promise.instance]?.vote?.ballot ?? .zero } ?? false
    }

    /// The instances for which an acceptor has reported anything.
    func instances(of acceptor: Int) -> [Instance] { (reported[acceptor] ?? [:]).keys.sorted() }

    /// The number of instances for which an acceptor has reported anything.
    func instanceCount(of acceptor: Int) -> Int { reported[acceptor]?.count ?? 0 }

    /// Compares the state that a server loaded from disk with what it has reported.
    /// - Parameter isTrial: whether the server was created only for this check, without a crash.
    func check(
        _ acceptor: Int, _ instance: Instance, restored: AcceptorState, isTrial: Bool
    ) throws(LabFailure) {
        guard let reported = reported[acceptor]?[instance] else { return }
        let vote = reported.vote?.ballot ?? .zero
        let found = restored.vote?.ballot ?? .zero
        let (action, rest): (String, String)
        if restored.floor < reported.promised {
            action = "promised \(reported.promised.oneLine)"
            rest = restored.promised == .zero ? "no promise" : "only a promise of \(restored.promised.oneLine)"
        } else if found < vote {
            action = "accepted in ballot \(vote.oneLine)"
            rest = restored.vote == nil ? "no vote" : "only a vote in ballot \(found.oneLine)"
        } else {
            return
        }
        throw LabFailure(
            .notDurable, nodes: [acceptor], section: "2.5",
            message: """
                S\(acceptor) reported that it had \(action) for \(instance.oneLine). A server created from its disk \
                \(isTrial ? "right now" : "after a crash") has \(rest) when init returns.
                """,
            question: """
                Does the server call node.disk.save before it replies to Prepare or Accept? Is the state loaded in \
                init, and not in run()? Can a later save overwrite it with older state?
                """
        ).about([instance.oneLine])
    }
}
