import Harness
import LabKit

extension RaftCluster {
    /// Leaves the only server that can win several terms behind its voters, and checks that it is elected. It needs
    /// five servers, and no crash.
    ///
    /// With PreVote, only a won election begins a term, and its winner may append a no-op. So three leaders are elected
    /// in turn, and each is cut off before its first request arrives.
    /// - Throws: `noLeader`.
    package func expectElectionFromSeveralTermsBehind() async throws {
        let isBehind: Mark = world.mark("the longest log is several terms behind")
        try await agree(on: "before the terms diverge", servers: size, retry: true)
        var leader: Int = try await checkOneLeader()
        let longest: Int = (leader + 1) % size
        let others: [Int] = (0..<size).filter { $0 != longest }
        let latency: Latency = conditions.latency
        conditions.latency = .constant(.milliseconds(10))

        // The leader and one follower append an entry. That follower's clock nearly stops, so its term stays.
        partition([[leader, longest], others.filter { $0 != leader }])
        _ = submit("in a minority", to: leader)
        setClockRate(0.02, of: longest)
        for _ in 0..<3 {
            leader = try await waitForNewLeader(among: others.filter { $0 != leader })
            partition([others.filter { $0 != leader }])
        }

        // Of the last three, the two that did not win have only the entries of the first term.
        let end: Int = rules.lastSeen(longest).lastIndex
        let voters: [Int] = Array(others.filter { $0 != leader && rules.lastSeen($0).lastIndex < end }.prefix(2))
        setClockRate(1, of: longest)
        if voters.count == 2 {
            isBehind.reach(if: voters.allSatisfy { rules.lastSeen($0).term > rules.lastSeen(longest).term + 1 })
            partition([[longest] + voters])
            _ = try await waitForNewLeader(among: [longest] + voters)
        }
        conditions.latency = latency
        heal()
    }

    /// Returns as soon as one of these servers wins an election, which outdated candidates may delay.
    private func waitForNewLeader(among servers: [Int]) async throws -> Int {
        let start: VirtualTime = world.now
        var newest: Int { servers.map { rules.lastSeen($0).term }.max() ?? 0 }
        let term: Int = newest
        // New terms show that the elections are unlucky, and not stuck.
        var limit: Duration { Self.grace * (newest > term + 5 ? 3 : 1) }
        world.simulator.extendTimeLimit(by: Self.grace * 3)
        while world.now - start < limit {
            let winner: Int? = servers.first { status(of: $0).map { $0.isLeader && $0.term >= term } ?? false }
            if let winner { return winner }
            try await sleep(for: .milliseconds(8))
        }
        throw LabFailure(
            .noLeader, nodes: servers, since: start, section: "5.1",
            message: """
                \(names(servers)) are connected and a majority of \(size), but none of them won an election in \
                \(limit.inSeconds) s. \(situation)
                """,
            question: """
                How does the server with the most up-to-date log learn the others' newer term? Does every refusal \
                carry the voter's own term, also that of a pre-vote, and does the receiver adopt it?
                """)
    }
}
