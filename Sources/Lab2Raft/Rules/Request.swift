import LabRPC

/// A request that a server begins to handle in a step.
struct Request {
    let sender: Int
    let method: any Method.Type
    var arguments: [UInt8] = []
    /// The numbers in it that are called a term.
    let terms: () -> [Int]
}

/// What leaders send, and what candidates send. No message is known here by its name; it is learned. That is a guess,
/// so no safety finding may rest on it alone.
struct RequestKinds {
    /// So many requests of one kind to one server come from leaders only: nobody asks for one vote so often.
    private static let often = 5
    /// So many of one kind from servers that follow are no accident.
    private static let some = 3

    private struct Route: Hashable {
        let method: ObjectIdentifier
        let sender: Int
        let receiver: Int
        let term: Int
    }

    /// How often requests of a kind came from a server while it led a term.
    private var counts: [Route: Int] = [:]
    /// The kinds that come again and again from servers that lead.
    private var leaders: Set<ObjectIdentifier> = []
    /// How often requests of a kind came from servers that follow, before leaders were known to send them again and
    /// again. Where nobody waits for answers, these are messages of their own, and a leader has some to give, too.
    private var answers: [ObjectIdentifier: Int] = [:]
    /// The kinds that bring votes.
    private var voters: Set<ObjectIdentifier> = []
    /// The kinds by which leaders have changed others' logs.
    private var carriers: Set<ObjectIdentifier> = []

    /// Whether repetition alone proves nothing, because an adversary repeats old requests of any kind.
    var needsEntries: Bool = false

    /// Whether only leaders send requests of this kind, as far as is known.
    func isLeaders(_ method: any Method.Type) -> Bool {
        let kind = ObjectIdentifier(method)
        return leaders.contains(kind) && !voters.contains(kind) && (!needsEntries || carriers.contains(kind))
    }

    /// Whether requests of this kind end a candidacy and restart the election timer: AppendEntries does (Figure 2), and
    /// InstallSnapshot. Leaders may ask other things, too, such as whether they still lead, before they answer a get.
    func areHeartbeats(_ method: any Method.Type) -> Bool {
        isLeaders(method) && (carriers.isEmpty || carriers.contains(ObjectIdentifier(method)))
    }

    /// A server has handled a request of one that leads a term.
    mutating func leader(of term: Int, didSend request: Request, to receiver: Int) {
        let method = ObjectIdentifier(request.method)
        guard !leaders.contains(method), answers[method, default: 0] < Self.some else { return }
        let route = Route(method: method, sender: request.sender, receiver: receiver, term: term)
        counts[route, default: 0] += 1
        if counts[route] == Self.often { leaders.insert(method) }
    }

    /// A server has handled a request of one that follows.
    mutating func followerDidSend(_ request: Request) {
        let method = ObjectIdentifier(request.method)
        if !leaders.contains(method) { answers[method, default: 0] += 1 }
    }

    /// A request has brought its sender a vote.
    mutating func didBringVote(_ request: Request) { voters.insert(ObjectIdentifier(request.method)) }

    /// A leader's request has changed its receiver's log.
    mutating func didBringEntries(_ request: Request) { carriers.insert(ObjectIdentifier(request.method)) }
}
