import LabKit

/// Every request takes a ticket. A get is confirmed when a quorum has answered tickets that were taken after it came.
struct Reads {
    struct Ticket { var number: Int; var sent: NodeClock.Instant }
    var tickets = 0
    var answered: [Int: Ticket] = [:]
    var round: Int?
    var leaseIsOver = false
    var waiting: [(after: Int, done: AsyncStream<Void>.Continuation)] = []
}

extension Raft {
    func takeTicket() -> Reads.Ticket { reads.tickets += 1; return .init(number: reads.tickets, sent: node.clock.now) }
    func confirm(_ ticket: Reads.Ticket, by p: Int) {
        guard role == .leader else { return }
        if ticket.number > reads.answered[p]?.number ?? 0 { reads.answered[p] = ticket }
        settleReads()
    }
    func isConfirmed(after n: Int) -> Bool { isQuorum { $0 == me || reads.answered[$0]?.number ?? 0 > n } }
    func settleReads() {
        while let get = reads.waiting.first, isConfirmed(after: get.after) { reads.waiting.removeFirst().done.yield() }
        if let round = reads.round, isConfirmed(after: round) { reads.round = nil }
        if reads.round == nil, !reads.waiting.isEmpty { reads.round = reads.tickets; broadcast() }
    }
    func endLeadership() {
        for get in reads.waiting { get.done.finish() }
        reads = Reads(); successor = nil
    }
    /// The read index without confirmation.
    public func unconfirmedIndex() -> Int? {
        guard role == .leader else { return nil }
        if log[commit].term == term { return commit }
        return log.first(ofTerm: term) ?? append(Item(term: term))
    }
    /// The read index, once a quorum has confirmed this leader.
    public func readIndex() async -> Int? {
        guard let index = unconfirmedIndex() else { return nil }
        let (stream, done) = AsyncStream.makeStream(of: Void.self)
        reads.waiting.append((reads.tickets, done)); settleReads()
        for await _ in stream { return index }
        return nil
    }
}

extension Raft {
    /// Sets the length of a lease.
    public func keepLeases(clockError e: Double) { lease = Self.shortest * ((1 - e) / (1 + e)) }
    var hasLease: Bool {
        let now = node.clock.now
        return role == .leader && !reads.leaseIsOver
            && isQuorum { $0 == me || reads.answered[$0].map { now < $0.sent + lease } ?? false }
    }
    /// The read index, without confirmation while the lease lasts.
    public func leasedIndex() async -> Int? { hasLease ? unconfirmedIndex() : await readIndex() }
}
