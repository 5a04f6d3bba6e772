import Harness
import Lab2RaftGrading
import LabKit

extension RaftCluster {
    /// Starts checking the membership invariants. From now on, Raft's invariants use the quorums of each server's
    /// membership.
    /// - Parameters:
    ///   - first: the initial membership.
    ///   - membership: returns the membership that a server uses, or nil if it is not running.
    @discardableResult
    package func followMembers(
        from first: Membership, _ membership: @escaping (_ server: Int) -> MembershipEntry?
    ) -> MembershipRules {
        let rules = MembershipRules(first: first, in: world) { [unowned self] server in
            guard let state = inspect(server), let entry = membership(server) else { return nil }
            // The rules count through these indexes.
            let (index, field): (Int, String) =
                state.snapshotIndex > ReportedNumber.limit
                ? (state.snapshotIndex, "snapshotIndex") : (state.lastIndex, "lastIndex")
            guard index.magnitude <= ReportedNumber.limit else {
                world.fail(ReportedNumber(index, as: field, from: "S\(server)'s inspect()").misuse(nodes: [server]))
                return nil
            }
            return .init(state: state, entry: entry)
        } logTerm: { [unowned self] server, index in
            group.running[server].flatMap { running in
                world.visit(running.replica.raft, on: running.platform) { $0.logTerm(at: index) }
            }
        }
        follow(rules)
        group.observeLifecycle(by: rules)
        group.observeSteps(by: rules)
        return rules
    }
}
