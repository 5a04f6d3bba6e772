import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

extension MasterCluster {
    /// Lets one leader follow the other, each for a few round trips, while administrators ask for anything. Their
    /// requests come at the moments when a leader has just been elected, is cut off, or deposed and doesn't know it.
    /// - Parameter elections: how many there are; each takes up to 5 s of the test's time.
    /// - Throws: `unanswered` if an administrator still waits long after the last.
    public func runSuccession(elections: Int) async throws {
        guard let raftRules else { return }
        let errands = Errands(for: (0..<4).map { _ in makeAdministrator() }, in: world)
        var newest = 0
        try await Succession(of: servers, watchedBy: raftRules, crashes: true).run(elections: elections) { _ in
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
                after many short leaderships all servers of the shard master have been able to talk for 20 seconds, \
                but an administrator that asked meanwhile still has no answer.
                """,
            question: """
                Who tells a waiting request that another entry stands at its index, or that the leadership is lost? \
                And is it put into the log again when it is asked for again, also by who has led before?
                """)
    }
}
