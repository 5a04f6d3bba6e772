import Harness

// The parts of Lab 4B's scenarios that differ between revisions, so that no test has to branch.

extension LabTestCase {
    /// Like `shardKV`, for a test whose schedule differs from MIT's in versions 1 to 3.
    /// - Parameter earlier: the scenario that those versions run instead of `body`.
    package func shardKV<Solution: ShardedSolution>(
        _ solution: Solution.Type, maxRaftState: Int? = nil, points: Int,
        beforeVersion4 earlier: @escaping @Sendable (ShardCluster<Solution>) async throws -> Void,
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (ShardCluster<Solution>) async throws -> Void
    ) {
        shardKV(solution, maxRaftState: maxRaftState, points: points, file: file, line: line) { cluster in
            if cluster.world.revision.followsMITSchedules {
                try await body(cluster)
            } else {
                try await earlier(cluster)
            }
        }
    }
}

extension ShardCluster {
    /// Starts to count each server's requests within its group, which may be its replies to the leader.
    /// - Returns: the counters by machine number; none in version 1, which does not allow such replies.
    package func countRequestsWithinGroups(_ groups: [Int]) -> [Int: MessageRule] {
        guard world.revision.allowsRequestsAsReplies else { return [:] }
        var counters: [Int: MessageRule] = [:]
        for numbers in groups.map({ self[$0].numbers }) {
            for number in numbers {
                counters[number] = world.messages.count(.requests(from: [number], to: Set(numbers)))
            }
        }
        return counters
    }
}
