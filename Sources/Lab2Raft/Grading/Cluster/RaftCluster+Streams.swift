import Harness
import KitSupport
import Simulation

// Steady streams of commands. Whether a leader's batching works depends on how the gap between commands compares with
// its own timers and with the round trip, so these vary over three orders of magnitude.

extension RaftCluster {
    /// Gives one leader streams with gaps from 440 ms down to 0.2 ms, and round trips from 0.02 ms to 60 ms.
    /// - Throws: `unstableTerm` or `tooSlow`.
    package func runStreamsAtAllRates() async throws {
        try await agree(on: "before the streams", servers: size, retry: true)
        try await sleep(for: .milliseconds(300))
        let leader: Int = try await checkOneLeader()
        let term: Int = status(of: leader)?.term ?? 0
        // In microseconds. The slow streams come first, because a stalled one leaves only a short log.
        for least in [145_800, 48_600, 16_200, 5_400, 1_800, 600, 200] {
            let gap: Int = least + random(below: 2 * least)
            // Only a round trip that is longer than the gap lets each reply find more commands to send.
            for roundTrip in [gap / (2 + random(below: 9)), gap * (1 + random(below: 10))] {
                // No requirement covers a longer round trip than 2B.18 does.
                let stream: CommandStream = CommandStream(
                    gap: .microseconds(gap), roundTrip: .microseconds(min(roundTrip, 60_000)))
                try await run(stream, to: leader, inTerm: term)
            }
        }
    }

    private func run(_ stream: CommandStream, to leader: Int, inTerm term: Int) async throws {
        world.enforces(CommandStream.duration, .tooSlow, citing: Rubric.steadyCommits)
        world.setLatency(stream.roundTrip / 2...stream.roundTrip / 2)
        let start: VirtualTime = world.now
        var indexes: [Int] = []
        var applied: Int = 0
        while world.now - start < CommandStream.duration, applied < CommandStream.enough {
            if let submission = submit("at \(world.now)", to: leader), submission.isLeader {
                indexes.append(submission.index)
            }
            try await sleep(for: stream.gap)
            guard lastSeenTerm == term else { throw election(after: term, of: leader, during: stream, since: start) }
            applied = indexes.prefix { $0 <= lastApplied }.count
        }
        guard applied >= min(indexes.count / 4, CommandStream.enough) else {
            throw LabFailure(
                .tooSlow, nodes: [leader], term: term, since: start, section: "5.3",
                message: """
                    S\(leader) was given \(stream). After \(CommandStream.duration.inSeconds) s, \(applied) of \
                    \(indexes.count) commands were applied. \(situation)
                    """,
                question: """
                    Does sending, committing or applying wait until the commands pause? Does a new command restart a \
                    timer, or make the leader discard the reply to an earlier request?
                    """
            ).citing(Rubric.steadyCommits)
        }
        try await agree(on: "after the stream of \(start)", servers: size, retry: true)
        // The next stream finds the leader idle, at any moment between two heartbeats.
        try await sleep(for: .milliseconds(150 + random(below: 100)))
        guard lastSeenTerm == term else { throw election(after: term, of: leader, during: stream, since: start) }
    }

    private func election(after term: Int, of leader: Int, during stream: CommandStream, since start: VirtualTime)
        -> LabFailure
    {
        LabFailure(
            .unstableTerm, nodes: connectedServers, term: lastSeenTerm, since: end(ofTerm: term), section: "5.2",
            message: """
                from \(start) on, the leader S\(leader) was given \(stream). Nothing failed, but term \(term) ended. \
                \(prelude(toTermAfter: term))
                """,
            question: """
                Does \(word: .start) postpone the next heartbeat or batch? Then a steady stream of commands silences \
                the leader. Does every request from the leader reset a follower's election timer?
                """
        ).citing(Rubric.regularRequests)
    }
}

private struct CommandStream: CustomStringConvertible {
    static let duration: Duration = .seconds(2)
    /// A stream ends early once this many of its commands are applied, so a fast one demands no particular throughput.
    static let enough: Int = 25

    let gap: Duration
    let roundTrip: Duration

    var description: String { "a command every \(text(of: gap)), while a round trip took \(text(of: roundTrip))" }

    private func text(of time: Duration) -> String { "\((time / .microseconds(10)).rounded() / 100) ms" }
}
