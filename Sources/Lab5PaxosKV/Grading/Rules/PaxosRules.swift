import Harness
import LabKit

/// All the invariants of Paxos. Passes each message and each acceptor state to the invariants that need it.
struct PaxosRules {
    private(set) var chosen: ChosenValues
    private var ballots = BallotRules()
    private var promises = KeptPromises()
    private var values: BackedValues
    private(set) var durability = Durability()
    private var slips: [LabFailure] = []
    private let checks: SafetyChecks

    /// - Parameter servers: how many acceptors there are.
    init(servers: Int, checks: SafetyChecks = .all) {
        self.checks = checks
        chosen = ChosenValues(servers: servers)
        values = BackedValues(servers: servers)
    }

    /// Returns the minor violations found since the last call. They are not thrown, because the run continues.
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
    /// - Parameter own: the state of the server's own acceptor.
    mutating func machine(
        _ machine: Int, isServer: Bool, didAsk request: Accept, own: AcceptorState? = nil
    ) throws(LabFailure) {
        let isNew = ballots.value(in: request.ballot, at: request.instance) == nil
        do { try ballots.check(request, from: isServer ? machine : nil) } catch { try checks.raise(error) }
        guard isServer else { return }
        chosen.acceptor(machine, canAccept: request)
        note(ballots.slip(in: request.ballot, of: request.instance, from: machine))
        // Any server may safely resend an existing proposal.
        guard isNew else { return }
        do { note(try values.check(request, from: machine, own: own)) } catch { try checks.raise(error) }
    }

    /// Records that an `Accept` has reached an acceptor.
    mutating func request(_ request: Accept, didReach acceptor: Int) { chosen.acceptor(acceptor, canAccept: request) }

    /// The versions of a key with their chosen values, including values that unreported votes may have chosen.
    /// - Parameter state: an acceptor's state, or nil if it is down.
    func possiblyChosen(
        of key: String, state: (_ acceptor: Int, Instance) -> AcceptorState?
    ) -> [(instance: Instance, value: PaxosValue)] {
        ballots.proposals(for: key)
            .filter { instance, vote in chosen.mayBeChosen(vote, at: instance) { state($0, instance) } }
            .map { ($0.instance, $0.vote.value) }
    }

    /// Checks that an acceptor's vote comes from accepting a proposal.
    /// - Parameters:
    ///   - moment: when the vote was seen, in words that begin a sentence.
    ///   - isChosen: whether the vote's value may be chosen. An acceptor may store a learned decision as a vote.
    func checkOrigin(
        of vote: Vote, by acceptor: Int, at instance: Instance, seen moment: @autoclosure () -> String,
        isChosen: () -> Bool
    ) throws(LabFailure) {
        let proposed = ballots.value(in: vote.ballot, at: instance)
        // A proposer's own acceptor may accept before any message carries the proposal.
        let isOwn = proposed == nil && values.mayPropose(acceptor, in: vote.ballot, at: instance)
        if proposed == vote.value || isOwn || isChosen() { return }
        let before = promises.lastState(of: acceptor, at: instance).vote
        let fact = proposed.map { "that ballot's value is '\($0.content)'" } ?? "no Accept was sent in that ballot"
        let failure = LabFailure(
            .brokenPromise, nodes: [acceptor], section: "2.2",
            message: """
                \(moment()), S\(acceptor) had a vote for '\(vote.value.content)' in ballot \(vote.ballot.oneLine) of \
                \(instance.oneLine), but \(fact). Before, it had \
                \(before.map { "a vote for '\($0.value.content)' in ballot \($0.ballot.oneLine)" } ?? "no vote").
                """,
            question: """
                Does Prepare leave the vote and its ballot unchanged? Does Accept store the request's ballot and value \
                together, for that instance only?
                """
        ).about([instance.oneLine])
        try checks.raise(failure.citing("5A.1"))
    }

    /// Checks and records a reply to `Prepare`.
    mutating func acceptor(_ acceptor: Int, didAnswer request: Prepare, _ promise: Promise) throws(LabFailure) {
        try checkEcho(
            acceptor, promise.from, promise.instance == request.instance && promise.ballot == request.ballot)
        note(
            promises.checkAnswer(
                acceptor, promise.ballot, promise.isGranted, promise.promised, promise.instance, isVote: false))
        do { try promises.acceptor(acceptor, didPromise: promise) } catch { try checks.raise(error) }
        durability.acceptor(acceptor, didPromise: promise)
        if let vote = promise.vote { try chosen.acceptor(acceptor, didAccept: vote, at: promise.instance) }
    }

    /// Checks and records a reply to `Accept`.
    mutating func acceptor(_ acceptor: Int, didAnswer request: Accept, _ reply: Accepted) throws(LabFailure) {
        try checkEcho(acceptor, reply.from, reply.instance == request.instance && reply.ballot == request.ballot)
        note(
            promises.checkAnswer(acceptor, reply.ballot, reply.isGranted, reply.promised, reply.instance, isVote: true))
        do { try promises.acceptor(acceptor, didAnswer: reply) } catch { try checks.raise(error) }
        guard reply.isGranted else { return }
        let vote = Vote(ballot: request.ballot, value: request.value)
        durability.acceptor(acceptor, didAccept: vote, at: request.instance)
        try chosen.acceptor(acceptor, didAccept: vote, at: request.instance)
    }

    /// Records a value that the test created, and the server that is to propose it, if any.
    mutating func value(_ value: PaxosValue, isGivenTo server: Int?) {
        values.value(value, isGivenTo: server)
        chosen.testDidCreate(value)
    }

    /// Starts a new incarnation of an acceptor.
    mutating func acceptorDidStart(_ acceptor: Int) { promises.acceptorDidStart(acceptor) }

    /// Records that a promise has reached its proposer.
    mutating func promise(_ promise: Promise, of acceptor: Int, didReach proposer: Int) {
        values.promise(promise, of: acceptor, didReach: proposer)
    }

    /// Checks an acceptor's state.
    mutating func look(at acceptor: Int, _ instance: Instance, _ state: AcceptorState) throws(LabFailure) {
        try promises.look(at: acceptor, instance, state)
    }

    /// Checks the state that a server would load from its disk.
    func checkDisk(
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
