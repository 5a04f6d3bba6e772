import Harness

extension LabFailure.Kind {
    /// Two values were chosen in one instance (Paxos Made Simple, section 2.1).
    public static let twoValuesChosen = Self(rawValue: "twoValuesChosen", severity: .safety)
    /// Two values were proposed in one ballot (section 2.2).
    public static let twoValuesInOneBallot = Self(rawValue: "twoValuesInOneBallot", severity: .safety)
    /// A proposer used a ballot that does not belong to it (section 2.2).
    public static let wrongBallot = Self(rawValue: "wrongBallot", severity: .convention)
    /// A proposer lacked a majority of promises, or ignored the votes that they reported (section 2.2, P2c).
    public static let unbackedValue = Self(rawValue: "unbackedValue", severity: .safety)
    /// An acceptor broke a promise, or lost or hid a promise or vote (section 2.2, P1a).
    public static let brokenPromise = Self(rawValue: "brokenPromise", severity: .safety)
    /// An acceptor did not reply, replied to a different request, or refused a ballot that it had to grant.
    public static let wrongReply = Self(rawValue: "wrongReply")
    /// A server returned a value that is not chosen (section 2.1).
    public static let returnedUnchosen = Self(rawValue: "returnedUnchosen", severity: .safety)
    /// A read missed a value that was chosen before it began.
    public static let missedValue = Self(rawValue: "missedValue", severity: .safety)
    /// One write was chosen in two instances.
    public static let writtenTwice = Self(rawValue: "writtenTwice", severity: .safety)
    /// No value was chosen, although a majority could communicate (section 2.4).
    public static let noDecision = Self(rawValue: "noDecision")
    /// The outcome of a scenario is one that Paxos does not allow.
    public static let wrongDecision = Self(rawValue: "wrongDecision", severity: .safety)
    /// A reply does not report the acceptor's previous promise, or the promise that caused a refusal.
    public static let impreciseReply = Self(rawValue: "impreciseReply", severity: .convention)
    /// A proposer that was free to propose its own value proposed another one.
    public static let borrowedValue = Self(rawValue: "borrowedValue", severity: .convention)
    /// A server consulted its own acceptor without sending it a message.
    public static let networkBypassed = Self(rawValue: "networkBypassed", severity: .convention)
}
