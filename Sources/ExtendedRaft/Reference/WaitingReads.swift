import LabKit

/// Reads that wait until it is certain that this server led when they came.
struct WaitingReads {
    private struct Read {
        let term: Int
        let arrival: NodeClock.Instant
        let confirmation: AsyncStream<Void>.Continuation
    }

    private var reads: [Read] = []
    /// When the heartbeats were sent that are under way for them; nil if there are none.
    private var round: NodeClock.Instant?

    /// Whether none wait.
    var isEmpty: Bool { reads.isEmpty }
    /// Whether heartbeats must be sent for them. While some are under way, who comes waits for the next, however many
    /// there are.
    var needsRound: Bool { round == nil && !reads.isEmpty }

    /// A read has come in.
    /// - Returns: its confirmation as the only element; it ends without one if there will be none.
    mutating func add(inTerm term: Int, at time: NodeClock.Instant) -> AsyncStream<Void> {
        let (confirmations, confirmation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        reads.append(Read(term: term, arrival: time, confirmation: confirmation))
        return confirmations
    }

    /// Heartbeats are about to be sent.
    mutating func roundWillBegin(at time: NodeClock.Instant) { round = time }

    /// A quorum followed this server at a certain time. Any heartbeats may have shown that, so that lost ones hold
    /// nobody up for long.
    mutating func confirm(inTerm term: Int, at time: NodeClock.Instant) {
        if let round, round <= time { self.round = nil }
        // One that came at the very moment of sending had been asked for before.
        let isConfirmed = { (read: Read) in read.term == term && read.arrival <= time }
        for read in reads where isConfirmed(read) { read.confirmation.yield() }
        end(where: isConfirmed)
        // Nobody can confirm any more that this server led an earlier term.
        end { $0.term != term }
    }

    /// This server doesn't lead any more.
    mutating func giveUp() {
        round = nil
        end { _ in true }
    }

    private mutating func end(where condition: (Read) -> Bool) {
        for read in reads where condition(read) { read.confirmation.finish() }
        reads.removeAll(where: condition)
    }
}
