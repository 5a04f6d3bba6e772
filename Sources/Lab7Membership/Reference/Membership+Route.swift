import Lab2Raft
import LabKit

extension Membership {
    /// The next membership on the way to `goal`. New servers first become learners, then the old and new voters form a
    /// joint configuration, and finally the new voters decide alone.
    /// - Parameters:
    ///   - goal: the final membership.
    ///   - base: the current voters, or one group of the current joint configuration.
    func next(on goal: Membership, from base: Voters) -> Membership {
        // A new voter with an empty log could be needed for a quorum, and would block commits until it had caught up.
        let newcomers = goal.voters.servers.filter { !contains($0) }
        if !newcomers.isEmpty {
            return Membership(voters: base, learners: servers.filter { !base.contains($0) } + newcomers)
        }
        if voters.isCoherent(with: goal.voters) { return goal }
        let joint = Voters.all([base, goal.voters])
        return Membership(voters: joint, learners: learners.filter { !joint.contains($0) })
    }
}
