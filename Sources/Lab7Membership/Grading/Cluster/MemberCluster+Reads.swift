import Harness
import LabKit

// What gets need: a leader that knows that it leads.

extension MemberCluster {
    /// Whoever leads must soon find out that it does, and let a get go on that sees all that was committed before.
    /// - Throws: `noReadIndex` or `wrongReadIndex`.
    public func read(within limit: Duration = .seconds(5)) async throws {
        world.enforces(limit, .noReadIndex)
        let end = world.now + limit
        while world.now < end {
            let (leader, last) = (try await leader(within: limit), servers.lastApplied)
            let answer = askForRead(at: leader)
            try await world.wait(within: .milliseconds(500), lookingEvery: .milliseconds(1)) { answer.index != nil }
            if let index = answer.index { return try expect(index, toReach: last, at: leader) }
        }
        throw LabFailure(
            .noReadIndex, nodes: leaders, section: "8",
            message: "readIndex() of whoever led told no index in \(limit.inSeconds) s. \(situation)",
            question: """
                Who has to answer the leader's heartbeats, by the last membership in its log, and do they? If the \
                quorum shrinks while a get waits, what checks that get again?
                """)
    }

    private func expect(_ index: Int, toReach last: Int, at leader: Int) throws {
        guard index < last else { return }
        throw LabFailure(
            .wrongReadIndex, nodes: [leader], index: index, section: "8",
            message: """
                readIndex() of S\(leader) told index \(index), so that a get would have been answered with what the \
                log says up to there. But the log was committed up to \(last) before anybody asked. \(situation)
                """,
            question: """
                Its predecessor may have committed more than a new leader knows. What must that have committed first, \
                so that it does?
                """)
    }

    /// A leader can't know now that it still leads, and must not let a get go on.
    /// - Parameter reason: why, to follow "because".
    /// - Throws: `wrongReadIndex`.
    public func expectNoRead(
        at leader: Int, for duration: Duration = .milliseconds(500), because reason: String
    ) async throws {
        let answer = askForRead(at: leader)
        try await sleep(for: duration)
        guard let index = answer.index else { return }
        throw LabFailure(
            .wrongReadIndex, nodes: [leader], index: index, section: "8",
            message: """
                readIndex() of S\(leader) told index \(index), so that a get would have been answered with what the \
                log says up to there. But S\(leader) can't know that it still leads, because \(reason). \(situation)
                """,
            question: """
                Whose answers does the leader count when it asks whether it still leads, and by which membership? \
                Could all others elect somebody else?
                """)
    }

    /// Somebody reads at a server, whatever comes of it.
    public func beginReading(at server: Int) { _ = askForRead(at: server) }

    /// Asks a server, and goes on meanwhile: one that crashes never answers.
    private func askForRead(at server: Int) -> ReadAnswer {
        let answer = ReadAnswer()
        if let whole = servers.group.running[server]?.replica.whole as? Server {
            Task { answer.index = await whole.readIndex() }
        }
        return answer
    }
}

/// Used on the run's thread only.
private final class ReadAnswer: @unchecked Sendable {
    var index: Int?
}
