import LabRPC

/// A request that a server begins to handle in a step.
struct Request {
    let sender: Int
    let method: any Method.Type
    var arguments: [UInt8] = []
    /// The values of its fields whose names identify them as terms.
    let terms: () -> [Int]
}

/// Classifies a solution's request types by how they are used, since their names are the student's own. That is a
/// guess, so no safety finding may rest on it alone.
struct RequestKinds {
    /// Only a leader sends one server this many requests of one type in a term. A candidate asks less often.
    private static let leaderThreshold = 5
    /// A type that followers have sent this often is not specific to leaders.
    private static let followerThreshold = 3

    private struct Route: Hashable {
        let method: ObjectIdentifier
        let sender: Int
        let receiver: Int
        let term: Int
    }

    /// The number of requests that leaders have sent on each route.
    private var counts: [Route: Int] = [:]
    /// The types that leaders send repeatedly.
    private var leaders: Set<ObjectIdentifier> = []
    /// How often followers have sent each type that is not known to be a leader's. Some solutions send replies as
    /// separate requests, and their leaders send those too.
    private var followerCounts: [ObjectIdentifier: Int] = [:]
    /// The types that have won votes.
    private var voters: Set<ObjectIdentifier> = []
    /// The types with which leaders have changed other servers' logs.
    private var entryCarriers: Set<ObjectIdentifier> = []

    /// Whether a type counts as a leader's only once it has carried entries. Set under an adversary, whose duplicates
    /// make repetition meaningless.
    var needsEntries: Bool = false

    /// Whether only leaders send requests of this kind, as far as is known.
    func isLeaders(_ method: any Method.Type) -> Bool {
        let kind = ObjectIdentifier(method)
        return leaders.contains(kind) && !voters.contains(kind) && (!needsEntries || entryCarriers.contains(kind))
    }

    /// Whether requests of this type end a candidacy and reset the election timer, as AppendEntries and InstallSnapshot
    /// do (Figure 2). Leaders may send others too, for example to confirm their leadership before a read.
    func areHeartbeats(_ method: any Method.Type) -> Bool {
        isLeaders(method) && (entryCarriers.isEmpty || entryCarriers.contains(ObjectIdentifier(method)))
    }

    mutating func leader(of term: Int, didSend request: Request, to receiver: Int) {
        let method = ObjectIdentifier(request.method)
        guard !leaders.contains(method), followerCounts[method, default: 0] < Self.followerThreshold else { return }
        let route = Route(method: method, sender: request.sender, receiver: receiver, term: term)
        counts[route, default: 0] += 1
        if counts[route] == Self.leaderThreshold { leaders.insert(method) }
    }

    mutating func followerDidSend(_ request: Request) {
        let method = ObjectIdentifier(request.method)
        if !leaders.contains(method) { followerCounts[method, default: 0] += 1 }
    }

    mutating func didBringVote(_ request: Request) { voters.insert(ObjectIdentifier(request.method)) }

    mutating func didBringEntries(_ request: Request) { entryCarriers.insert(ObjectIdentifier(request.method)) }
}
