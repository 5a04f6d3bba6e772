import Harness
import Lab2RaftGrading
import LabKit

extension ReplicaGroup where Replica: RaftService {
    /// Starts checking Raft's invariants on these servers.
    /// - Parameter inspect: reads the state that a server reports.
    package func followRaftRules(_ inspect: @escaping (isolated Replica) -> any Equatable & Sendable) -> RaftRules {
        RaftRules(of: self, stage: .persistence, trials: 0.25) { [unowned world] server, platform in
            RaftProbe(server.raft, on: platform, in: world) { world.visit(server, on: platform, inspect) }
        }
    }

    /// The leader of the newest term that any running server knows, or nil if that term has no running leader.
    public var leader: Int? {
        let states = runningServers.map { server in
            let running = self.running[server]!
            return (server, world.visit(running.replica.raft, on: running.platform) { $0.status() })
        }
        let newest = states.map(\.1.term).max()
        return states.first { $0.1.isLeader && $0.1.term == newest }?.0
    }
}
