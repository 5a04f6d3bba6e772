import LabKit

/// Reads that wait for proof that this server was the leader when they arrived.
struct WaitingReads {
    private struct Read {
        let term: Int
        let arrival: NodeClock.Instant
        let confirmation: AsyncStream<Void>.Continuation
    }

    private var reads: [Read] = []
    /// When the current round of heartbeats was sent, or nil if no round is in flight.
    private var round: NodeClock.Instant?

    /// Whether no read is waiting.
    var isEmpty: Bool { reads.isEmpty }
    /// Whether a new round of heartbeats is needed. All reads that arrive during one round share the next.
    var needsRound: Bool { round == nil && !reads.isEmpty }

    /// Adds a read that has just arrived.
    /// - Returns: a stream that yields once if the read is confirmed, and otherwise ends without an element.
    mutating func add(inTerm term: Int, at time: NodeClock.Instant) -> AsyncStream<Void> {
        let (confirmations, confirmation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        reads.append(Read(term: term, arrival: time, confirmation: confirmation))
        return confirmations
    }

    /// Records that a round of heartbeats is about to be sent.
    mutating func roundWillBegin(at time: NodeClock.Instant) { round = time }

    /// Confirms the reads that arrived no later than `time`, when a quorum followed this server. Regular heartbeats
    /// count too, so a lost round delays reads only briefly.
    mutating func confirm(inTerm term: Int, at time: NodeClock.Instant) {
        if let round, round <= time { self.round = nil }
        // A read that arrived at the instant of sending counts, because its client had issued it earlier.
        let isConfirmed = { (read: Read) in read.term == term && read.arrival <= time }
        for read in reads where isConfirmed(read) { read.confirmation.yield() }
        end(where: isConfirmed)
        // Reads from an earlier term can no longer be confirmed.
        end { $0.term != term }
    }

    /// Fails all waiting reads, because this server is no longer the leader.
    mutating func giveUp() {
        round = nil
        end { _ in true }
    }

    private mutating func end(where condition: (Read) -> Bool) {
        for read in reads where condition(read) { read.confirmation.finish() }
        reads.removeAll(where: condition)
    }
}
