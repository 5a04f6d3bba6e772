import Harness
import LabKit

/// All the invariants of Paxos. Passes each message and each acceptor state to the invariants that need it.
struct PaxosRules {
    /// What is chosen.
    private(set) var chosen: ChosenValues
    private var ballots = BallotRules()
    private var promises = KeptPromises()
    private var values: BackedValues
    /// What acceptors must not forget.
    private(set) var durability = Durability()
    private var slips: [LabFailure] = []

    /// - Parameter servers: how many acceptors there are.
    init(servers: Int) {
        chosen = ChosenValues(servers: servers)
        values = BackedValues(servers: servers)
    }

    /// Returns the slips that were found since the last call. They are not thrown, because a run goes on after them.
    mutating func takeSlips() -> [LabFailure] {
        defer { slips = [] }
        return slips
    }

    private mutating func note(_ slip: LabFailure?) {
        if let slip { slips.append(slip) }
    }

    /// Checks a server's `Prepare`.
    mutating func server(_ server: Int, didAsk request: Prepare) {
        if request.ballot != .zero { note(ballots.slip(in: request.ballot, of: request.instance, from: server)) }
    }

    /// Checks an `Accept` from a server or from a scripted proposer, which may use any ballot.
    mutating func machine(_ machine: Int, isServer: Bool, didAsk request: Accept) throws(LabFailure) {
        try ballots.check(request)
        guard isServer else { return }
        note(ballots.slip(in: request.ballot, of: request.instance, from: machine))
        note(try values.check(request, from: machine))
    }

    /// An acceptor answers `Prepare`.
    mutating func acceptor(_ acceptor: Int, didAnswer request: Prepare, _ promise: Promise) throws(LabFailure) {
        try checkEcho(
            acceptor, promise.from, promise.instance == request.instance && promise.ballot == request.ballot)
        note(try promises.checkAnswer(acceptor, promise.ballot, promise.isGranted, promise.promised, promise.instance))
        try promises.acceptor(acceptor, didPromise: promise)
        durability.acceptor(acceptor, didPromise: promise)
        if let vote = promise.vote { try chosen.acceptor(acceptor, didAccept: vote, at: promise.instance) }
    }

    /// An acceptor answers `Accept`.
    mutating func acceptor(_ acceptor: Int, didAnswer request: Accept, _ reply: Accepted) throws(LabFailure) {
        try checkEcho(acceptor, reply.from, reply.instance == request.instance && reply.ballot == request.ballot)
        note(try promises.checkAnswer(acceptor, reply.ballot, reply.isGranted, reply.promised, reply.instance))
        try promises.acceptor(acceptor, didAnswer: reply)
        guard reply.isGranted else { return }
        let vote = Vote(ballot: request.ballot, value: request.value)
        durability.acceptor(acceptor, didAccept: vote, at: request.instance)
        try chosen.acceptor(acceptor, didAccept: vote, at: request.instance)
    }

    /// Records a value that the test created, and the server that is to propose it, if any.
    mutating func value(_ value: PaxosValue, isGivenTo server: Int?) { values.value(value, isGivenTo: server) }

    /// Records that a promise has reached its proposer.
    mutating func promise(_ promise: Promise, of acceptor: Int, didReach proposer: Int) {
        values.promise(promise, of: acceptor, didReach: proposer)
    }

    /// Checks an acceptor's state.
    mutating func look(at acceptor: Int, _ instance: Instance, _ state: AcceptorState) throws(LabFailure) {
        try promises.look(at: acceptor, instance, state)
    }

    /// Checks the state that a server would load from its disk.
    func lookAtDisk(
        of acceptor: Int, _ instance: Instance, _ restored: AcceptorState, isTrial: Bool
    ) throws(LabFailure) {
        try durability.check(acceptor, instance, restored: restored, isTrial: isTrial)
    }

    /// The instances for which an acceptor has reported anything.
    func instances(of acceptor: Int) -> [Instance] { durability.instances(of: acceptor) }

    /// The number of instances for which an acceptor has reported anything.
    func instanceCount(of acceptor: Int) -> Int { durability.instanceCount(of: acceptor) }

    private func checkEcho(_ acceptor: Int, _ from: Int, _ isSameAttempt: Bool) throws(LabFailure) {
        if from == acceptor, isSameAttempt { return }
        throw LabFailure(
            .wrongReply, nodes: [acceptor], section: "2.2",
            message: """
                S\(acceptor) replied \
                \(isSameAttempt ? "as S\(from)" : "with a different instance or ballot from the request's").
                """,
            question: "Does the reply repeat the request's instance and ballot? Is `from` this server's index?")
    }
}
