import Harness

extension LabFailure.Kind {
    /// Two values were chosen in one instance (Paxos Made Simple, section 2.1).
    public static let twoValuesChosen = Self(rawValue: "twoValuesChosen", severity: .safety)
    /// Two values were proposed in one ballot (section 2.2).
    public static let twoValuesInOneBallot = Self(rawValue: "twoValuesInOneBallot", severity: .safety)
    /// A proposer used a ballot that isn't its own to use (section 2.2).
    public static let wrongBallot = Self(rawValue: "wrongBallot", severity: .convention)
    /// A value was proposed without the promises that it needs, or another than these demand (section 2.2, P2c).
    public static let unbackedValue = Self(rawValue: "unbackedValue", severity: .safety)
    /// An acceptor did what it had promised not to, or went back (section 2.2, P1a).
    public static let brokenPromise = Self(rawValue: "brokenPromise", severity: .safety)
    /// An acceptor does not answer, answers for another request, or refuses a ballot that it must take part in.
    public static let wrongReply = Self(rawValue: "wrongReply")
    /// A value was returned that is not chosen (section 2.1).
    public static let returnedUnchosen = Self(rawValue: "returnedUnchosen", severity: .safety)
    /// A read missed a value that was chosen before it began.
    public static let missedValue = Self(rawValue: "missedValue", severity: .safety)
    /// One write has two versions of its key.
    public static let writtenTwice = Self(rawValue: "writtenTwice", severity: .safety)
    /// Nothing was decided, though a majority could talk (section 2.4).
    public static let noDecision = Self(rawValue: "noDecision")
    /// Another value was decided than can have been.
    public static let wrongDecision = Self(rawValue: "wrongDecision", severity: .safety)
    /// A reply does not name the promise that the acceptor had made before, or that it refuses for.
    public static let impreciseReply = Self(rawValue: "impreciseReply", severity: .convention)
    /// A proposer that was free to propose its own value proposed another's.
    public static let borrowedValue = Self(rawValue: "borrowedValue", severity: .convention)
    /// A server consulted its own acceptor without sending it a message.
    public static let networkBypassed = Self(rawValue: "networkBypassed", severity: .convention)
}
