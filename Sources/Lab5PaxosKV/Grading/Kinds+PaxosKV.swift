import Harness

extension LabFailure.Kind {
    /// Two values were chosen in one instance (Paxos Made Simple, section 2.1).
    ///
    /// Sound because a value counts as chosen only when a majority has reported a vote for it in one ballot, and any
    /// reader may rely on those replies.
    public static let twoValuesChosen = Self(harm: "twoValuesChosen")
    /// Two values were proposed in one ballot (section 2.2).
    ///
    /// Sound because both values were seen in `Accept` requests for the same instance and ballot. A later proposer
    /// could not tell which of them may be chosen.
    public static let twoValuesInOneBallot = Self(precursor: "twoValuesInOneBallot")
    /// A proposer used a ballot that does not belong to it (section 2.2).
    public static let wrongBallot = Self(rawValue: "wrongBallot", severity: .convention)
    /// A proposer lacked a majority of promises, or ignored the votes that they reported (section 2.2, P2c).
    ///
    /// Sound because the check tries every majority of the promises that reached the proposer, together with the state
    /// of its own acceptor. An `Accept` that repeats an earlier proposal needs no promises.
    public static let unbackedValue = Self(precursor: "unbackedValue")
    /// An acceptor broke a promise, or lost, hid or invented a promise or vote (section 2.2, P1a).
    ///
    /// Sound because the check does not depend on the order of an acceptor's replies, and ballots only grow within an
    /// incarnation, so unobserved states do not matter. A vote counts as invented only if no `Accept` carried it, the
    /// acceptor's own server cannot have proposed it, and its value cannot be chosen. A grant that names a larger
    /// promise is only `impreciseReply`, because the acceptor may have made that promise afterwards.
    public static let brokenPromise = Self(precursor: "brokenPromise")
    /// An acceptor did not reply, replied to a different request, or granted or refused the wrong ballot.
    public static let wrongReply = Self(rawValue: "wrongReply")
    /// A server returned a value that is not chosen (section 2.1).
    ///
    /// Sound because the check also counts every vote that an acceptor may have cast without reporting it, and ignores
    /// what a crashed server returns.
    public static let returnedUnchosen = Self(harm: "returnedUnchosen")
    /// A read missed a value that was chosen before it began.
    ///
    /// Sound because a majority had reported its votes before the call began, and every majority that the read can ask
    /// includes one of them.
    public static let missedValue = Self(harm: "missedValue")
    /// One write was chosen in two instances.
    ///
    /// Sound because majorities have reported votes for one request ID in two instances, and the interface gives each
    /// write its own ID. The test's own values are kept apart from the clerks'.
    public static let writtenTwice = Self(harm: "writtenTwice")
    /// No value was chosen, although a majority could communicate (section 2.4).
    public static let noDecision = Self(rawValue: "noDecision")
    /// The outcome of a scenario is one that Paxos does not allow.
    ///
    /// Sound because a scenario expects a value only if it is chosen, is the only proposal, or looks possibly chosen to
    /// the reachable acceptors. A write counts as lost only if it lacks a majority even with unreported votes.
    public static let wrongDecision = Self(harm: "wrongDecision")
    /// A reply does not report the acceptor's previous promise, or the promise that caused a refusal.
    public static let impreciseReply = Self(rawValue: "impreciseReply", severity: .convention)
    /// A proposer that was free to propose its own value proposed another one.
    public static let borrowedValue = Self(rawValue: "borrowedValue", severity: .convention)
    /// A server acted on too few replies, unless its own acceptor counts too. It may have consulted that acceptor
    /// without a message, or miscounted the replies.
    public static let networkBypassed = Self(rawValue: "networkBypassed", severity: .convention)
}
