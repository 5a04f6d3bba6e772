import Harness
import LabKit

/// What an acceptor has told is on its disk: it holds after a crash (Paxos Made Simple, section 2.5).
struct Durability {
    private var told: [Int: [Instance: AcceptorState]] = [:]

    /// An acceptor's promise leaves it. Granted or not, it tells a vote, and a reader relies on that.
    mutating func acceptor(_ acceptor: Int, didPromise promise: Promise) {
        if let vote = promise.vote { self.acceptor(acceptor, didAccept: vote, at: promise.instance) }
        guard promise.isGranted, promise.ballot > .zero else { return }
        raise(acceptor, promise.instance) { $0.promised = max($0.promised, promise.ballot) }
    }

    /// An acceptor tells that it has accepted.
    mutating func acceptor(_ acceptor: Int, didAccept vote: Vote, at instance: Instance) {
        raise(acceptor, instance) {
            $0.promised = max($0.promised, vote.ballot)
            if vote.ballot > $0.vote?.ballot ?? .zero { $0.vote = vote }
        }
    }

    private mutating func raise(_ acceptor: Int, _ instance: Instance, _ body: (inout AcceptorState) -> Void) {
        body(&told[acceptor, default: [:]][instance, default: AcceptorState()])
    }

    /// Whether a promise tells of a vote that its acceptor has told nobody of yet.
    func isNews(_ promise: Promise, of acceptor: Int) -> Bool {
        promise.vote.map { $0.ballot > told[acceptor]?[promise.instance]?.vote?.ballot ?? .zero } ?? false
    }

    /// The instances of which an acceptor has told anything.
    func instances(of acceptor: Int) -> [Instance] { (told[acceptor] ?? [:]).keys.sorted() }

    /// Of how many instances an acceptor has told anything.
    func instanceCount(of acceptor: Int) -> Int { told[acceptor]?.count ?? 0 }

    /// Compares what a server knows that was created from a disk with what it has told.
    /// - Parameter isTrial: whether the crash is only imagined.
    func check(
        _ acceptor: Int, _ instance: Instance, restored: AcceptorState, isTrial: Bool
    ) throws(LabFailure) {
        guard let told = told[acceptor]?[instance] else { return }
        let (vote, found) = (told.vote?.ballot ?? .zero, restored.vote?.ballot ?? .zero)
        let (deed, rest): (String, String)
        if restored.promised < told.promised {
            deed = "promised \(told.promised.oneLine)"
            rest = restored.promised == .zero ? "of no promise" : "only of a promise of \(restored.promised.oneLine)"
        } else if found < vote {
            deed = "accepted in ballot \(vote.oneLine)"
            rest = restored.vote == nil ? "of no vote" : "only of a vote of ballot \(found.oneLine)"
        } else {
            return
        }
        throw LabFailure(
            .notDurable, nodes: [acceptor], section: "2.5",
            message: """
                S\(acceptor) told that it had \(deed), for \(instance.oneLine). Created from its disk \
                \(isTrial ? "right now" : "after a crash"), it knows \(rest) when init is done.
                """,
            question: """
                What must be on disk (node.disk.save) before a promise or an answer to Accept leaves? And does init \
                load it, not only run()? (If it does: what has taken that away again?)
                """)
    }
}
