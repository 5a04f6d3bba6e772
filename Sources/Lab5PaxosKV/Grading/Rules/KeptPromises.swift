import Harness
import LabKit

/// An acceptor keeps its promises (Paxos Made Simple, section 2.2, P1a), and tells what it has accepted.
///
/// Answers may leave in another order than that in which the acceptor did what they tell. So it is not their order that
/// counts: who promises ballot b and tells a vote of ballot w accepts nothing between w and b, neither before nor
/// after.
struct KeptPromises {
    private struct Place: Hashable {
        let acceptor: Int
        let instance: Instance
    }

    private struct Told {
        /// Ballots that were promised, and the ballot of the vote that was told with each.
        var promises: [(ballot: Ballot, vote: Ballot)] = []
        var accepted: [Ballot] = []
        var state = AcceptorState()
    }

    private var told: [Place: Told] = [:]

    /// An acceptor's promise leaves it.
    mutating func acceptor(_ acceptor: Int, didPromise promise: Promise) throws(LabFailure) {
        guard promise.isGranted, promise.ballot > .zero else { return }
        let place = Place(acceptor: acceptor, instance: promise.instance)
        let vote = promise.vote?.ballot ?? .zero
        if let between = told[place]?.accepted.first(where: { $0 > vote && $0 < promise.ballot }) {
            throw broken(place, promise.ballot, promise.vote?.ballot, accepted: between)
        }
        told[place, default: Told()].promises.append((promise.ballot, vote))
    }

    /// An acceptor tells that it has accepted.
    mutating func acceptor(_ acceptor: Int, didAnswer reply: Accepted) throws(LabFailure) {
        guard reply.isGranted else { return }
        let place = Place(acceptor: acceptor, instance: reply.instance)
        let promise = told[place]?.promises.first { reply.ballot > $0.vote && reply.ballot < $0.ballot }
        if let promise {
            throw broken(place, promise.ballot, promise.vote == .zero ? nil : promise.vote, accepted: reply.ballot)
                .citing("5A.2")
        }
        told[place, default: Told()].accepted.append(reply.ballot)
    }

    /// Looks at an acceptor, between two steps.
    mutating func look(at acceptor: Int, _ instance: Instance, _ state: AcceptorState) throws(LabFailure) {
        let place = Place(acceptor: acceptor, instance: instance)
        let before = told[place]?.state ?? AcceptorState()
        told[place, default: Told()].state = state
        let (old, new) = (before.vote?.ballot ?? .zero, state.vote?.ballot ?? .zero)
        let fact: String
        if state.promised < before.promised {
            fact = "had promised \(before.promised.oneLine), and now only \(state.promised.oneLine)"
        } else if new < old {
            fact =
                "had accepted in ballot \(old.oneLine), and now \(state.vote == nil ? "nothing" : "in \(new.oneLine)")"
        } else if new > state.promised {
            fact = "has accepted in ballot \(new.oneLine), and promised only \(state.promised.oneLine)"
        } else {
            return
        }
        throw LabFailure(
            .brokenPromise, nodes: [acceptor], section: "2.2",
            message: "S\(acceptor) \(fact), in \(instance.oneLine).",
            question: """
                An acceptor only moves on: which of its two rules lowers what it has promised or accepted, or doesn't \
                raise what it must raise? To accept a ballot is to promise it, too.
                """
        ).citing(new > state.promised ? "5A.2" : nil)
    }

    /// Compares what an acceptor answers with the promise that it reports.
    /// - Returns: a slip, if it refuses without naming a larger ballot.
    func checkAnswer(
        _ acceptor: Int, _ ballot: Ballot, _ isGranted: Bool, _ promised: Ballot, _ instance: Instance
    ) throws(LabFailure) -> LabFailure? {
        // It doesn't matter what an acceptor says to who only asks.
        if isGranted ? promised <= ballot : promised > ballot || ballot == .zero { return nil }
        let deed = isGranted ? "takes part in" : "refuses"
        let failure = LabFailure(
            isGranted ? .brokenPromise : .impreciseReply, nodes: [acceptor], section: "2.2",
            message: """
                S\(acceptor) \(deed) ballot \(ballot.oneLine) in \(instance.oneLine), and says that it had promised \
                \(promised.oneLine).
                """,
            question: """
                An acceptor takes part in a ballot unless it has promised a larger one, and a proposer that is refused \
                must hear which.
                """)
        if isGranted { throw failure }
        return failure
    }

    private func broken(_ place: Place, _ promised: Ballot, _ vote: Ballot?, accepted: Ballot) -> LabFailure {
        LabFailure(
            .brokenPromise, nodes: [place.acceptor], section: "2.2",
            message: """
                S\(place.acceptor) promised ballot \(promised.oneLine) in \(place.instance.oneLine) and told \
                \(vote.map { "its vote of ballot \($0.oneLine)" } ?? "no vote"), but it accepted in ballot \
                \(accepted.oneLine), which is between.
                """,
            question: """
                Who has promised a ballot accepts in no smaller one any more, and what it has accepted it tells with \
                the promise: which of the two went wrong?
                """)
    }
}
