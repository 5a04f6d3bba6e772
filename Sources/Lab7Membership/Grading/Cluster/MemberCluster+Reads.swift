import Harness
import LabKit

// Checks of `readIndex()`.

extension MemberCluster {
    /// Checks that the leader soon returns a read index that covers everything committed before the call.
    /// - Throws: `noReadIndex` or `wrongReadIndex`.
    public func read(within limit: Duration = .seconds(5)) async throws {
        world.enforces(limit, .noReadIndex)
        let end = world.now + limit
        var asked: Set<Int> = []
        while world.now < end {
            let leader = try await leader(within: limit)
            asked.insert(leader)
            let last = servers.lastApplied
            let answer = askForRead(at: leader)
            try await world.wait(within: .milliseconds(500), lookingEvery: .milliseconds(1)) { answer.index != nil }
            if let index = answer.index { return try expect(index, toReach: last, at: leader) }
        }
        throw LabFailure(
            .noReadIndex, nodes: leaders, section: "8",
            message: """
                for \(limit.inSeconds) s, the test kept calling readIndex() on the leader \
                (\(servers.names(asked.sorted()))). No call returned an index within 500 ms. \(situation)
                """,
            question: """
                Does the leader wait only for a quorum of the last membership in its log? If the quorum shrinks while \
                a get waits, does the leader check that get again?
                """)
    }

    func expect(_ index: Int, toReach last: Int, at leader: Int) throws {
        // A get need not wait for empty entries.
        guard index < last, (max(index, 0) + 1..<last + 1).contains(where: { servers.command(at: $0) != "" }) else {
            return
        }
        throw LabFailure(
            .wrongReadIndex, nodes: [leader], index: index, section: "8",
            message: """
                readIndex() on S\(leader) returned index \(index), but the log was committed up to index \(last) \
                before the call. A get could have returned a stale value. \(situation)
                """,
            question: """
                The previous leader may have committed more than the new leader knows. Does a new leader commit an \
                entry of its own term before it returns a read index?
                """)
    }

    /// Checks that a leader that cannot confirm its leadership returns no read index.
    /// - Parameter reason: why it cannot. It follows "because" in the report.
    /// - Throws: `wrongReadIndex`.
    package func expectNoRead(
        at leader: Int, for duration: Duration = .milliseconds(500), because reason: String
    ) async throws {
        let isAsked: Mark = world.mark(
            "a get reaches a leader that has no quorum and has not stepped down")
        isAsked.reach(if: leaders.contains(leader))
        let answer = askForRead(at: leader)
        try await sleep(for: duration)
        guard let index = answer.index else { return }
        throw LabFailure(
            .wrongReadIndex, nodes: [leader], index: index, section: "8",
            message: """
                readIndex() on S\(leader) returned index \(index), so a get could have returned a stale value. \
                S\(leader) cannot know that it is still the leader, because \(reason). \(situation)
                """,
            question: """
                When the leader confirms its leadership, does it need a quorum of the last membership in its log? \
                Does it leave out learners, and itself if it has no vote?
                """)
    }

    /// Starts a read on a server and ignores the result.
    package func beginReading(at server: Int) { _ = askForRead(at: server) }

    /// Starts a read in a separate task, because a server that crashes never returns.
    private func askForRead(at server: Int) -> ReadAnswer {
        let answer = ReadAnswer()
        if let whole = servers.group.running[server]?.replica.whole as? Server {
            let didReturn = world.recordCall("readIndex()", on: server)
            Task {
                answer.index = await whole.readIndex()
                didReturn?(answer.index.map(String.init) ?? "nil")
            }
        }
        return answer
    }
}

/// Used on the run's thread only.
private final class ReadAnswer: @unchecked Sendable {
    var index: Int?
}
