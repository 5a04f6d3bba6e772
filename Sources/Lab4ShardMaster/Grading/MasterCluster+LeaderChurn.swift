import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

extension MasterCluster {
    /// Changes the leader every few round trips while administrators send random requests.
    ///
    /// Requests reach leaders that have just been elected, that are cut off, or that have been deposed without knowing
    /// it.
    /// - Parameter elections: the number of elections. Each takes up to 5 s of the test's time.
    /// - Throws: `unanswered` if an administrator is still waiting long after the last election.
    public func runLeaderChurn(elections: Int) async throws {
        guard let raftRules else { return }
        let errands = BackgroundClients(for: (0..<4).map { _ in makeAdministrator() }, in: world)
        var newest = 0
        try await LeaderChurn(of: servers, watchedBy: raftRules, crashes: true).run(elections: elections) { _ in
            guard world.random(below: 5) < 2 else { return errands.give { try await $0.query() } }
            let present = configurations.log.latest.groups.keys.sorted()
            if present.count > 3 {
                errands.give { try await $0.leave([present[0]]) }
            } else if let group = present.last, world.random.chance(0.5) {
                let shard = world.random(below: 10)
                errands.give { try await $0.move(shard: shard, to: group) }
            } else {
                newest += 1
                errands.give { [names = names([newest])] in try await $0.join(names) }
            }
        }
        endFaults()
        let limit = Duration.seconds(20)
        world.enforces(limit, .unanswered)
        guard try await !errands.finish(within: limit) else { return }
        throw LabFailure(
            .unanswered, nodes: servers.numbers, section: "8",
            message: """
                all servers of the shard master have been connected for 20 s after many leader changes, but an \
                administrator still has no answer to an earlier request.
                """,
            question: """
                Does a waiting request fail when another entry takes its index, and when the server stops being the \
                leader? Does a server that is elected again submit the retried request to Raft?
                """)
    }
}
