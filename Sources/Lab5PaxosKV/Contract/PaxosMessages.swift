/// The request of phase 1: "Refuse ballots below this one, and report what you have accepted."
///
/// Proposers and acceptors communicate only through `Prepare` and `Accept`. A proposer also calls its own server's
/// acceptor this way, as `peers[me]`. The tests delay, drop and duplicate these messages, and also send their own.
public struct Prepare: RPC {
    /// The instance to decide.
    public var instance: Instance
    /// The ballot to promise.
    public var ballot: Ballot

    /// - Parameters:
    ///   - instance: the instance to decide.
    ///   - ballot: the ballot to promise.
    public init(instance: Instance, ballot: Ballot) {
        self.instance = instance
        self.ballot = ballot
    }

    /// The reply is a promise or a refusal.
    public typealias Reply = Promise
}

/// An acceptor's reply to `Prepare`.
public struct Promise: Codable, Hashable, Sendable {
    /// The instance of the request.
    public var instance: Instance
    /// The ballot of the request.
    public var ballot: Ballot
    /// The acceptor's server index.
    public var from: Int
    /// Whether the acceptor promises the ballot. If not, it has promised a larger one.
    public var isGranted: Bool
    /// The largest ballot that the acceptor had promised before this request.
    public var promised: Ballot
    /// The acceptor's latest vote. A refusal reports it too.
    public var vote: Vote?

    /// - Parameters:
    ///   - request: the request that this reply answers.
    ///   - from: the acceptor's server index.
    ///   - isGranted: whether the acceptor promises the ballot.
    ///   - promised: the largest ballot that the acceptor had promised before this request.
    ///   - vote: the acceptor's latest vote.
    public init(_ request: Prepare, from: Int, isGranted: Bool, promised: Ballot, vote: Vote?) {
        instance = request.instance
        ballot = request.ballot
        self.from = from
        self.isGranted = isGranted
        self.promised = promised
        self.vote = vote
    }
}

/// The request of phase 2: "Accept this value."
public struct Accept: RPC {
    /// The instance to decide.
    public var instance: Instance
    /// The ballot of the proposal.
    public var ballot: Ballot
    /// The proposed value.
    public var value: PaxosValue

    /// - Parameters:
    ///   - instance: the instance to decide.
    ///   - ballot: the ballot of the proposal.
    ///   - value: the proposed value.
    public init(instance: Instance, ballot: Ballot, value: PaxosValue) {
        self.instance = instance
        self.ballot = ballot
        self.value = value
    }

    /// The reply says whether the value was accepted.
    public typealias Reply = Accepted
}

/// An acceptor's reply to `Accept`.
public struct Accepted: Codable, Hashable, Sendable {
    /// The instance of the request.
    public var instance: Instance
    /// The ballot of the request.
    public var ballot: Ballot
    /// The acceptor's server index.
    public var from: Int
    /// Whether the acceptor accepted the value. If not, it has promised a larger ballot.
    public var isGranted: Bool
    /// The largest ballot that the acceptor had promised before this request.
    public var promised: Ballot

    /// - Parameters:
    ///   - request: the request that this reply answers.
    ///   - from: the acceptor's server index.
    ///   - isGranted: whether the acceptor accepted the value.
    ///   - promised: the largest ballot that the acceptor had promised before this request.
    public init(_ request: Accept, from: Int, isGranted: Bool, promised: Ballot) {
        instance = request.instance
        ballot = request.ballot
        self.from = from
        self.isGranted = isGranted
        self.promised = promised
    }
}
