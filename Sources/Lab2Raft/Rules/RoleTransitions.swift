import SimulatedWorld
import Simulation

/// Within a term a leader stays one, and a candidate stays one until it has lost the election or its time is over
/// (Figure 4, section 5.2).
///
/// A leader that steps down because it no longer hears a majority is right as well (Ongaro's thesis, section 6.2), so
/// only one that a majority has answered without a break is held to this: just after a break, its count of replies may
/// still be too low. In raft.tla the actions `UpdateTerm` and `HandleAppendEntriesRequest` are all that makes anybody a
/// follower.
final class RoleTransitions: ReplyRule, ChangeRule {
    static let sources = [
        Source(paper: "Figure 4", specification: "UpdateTerm", finds: .leaderSteppedDown, .candidacyGivenUp)
    ]
    static let isAboutElections = true

    /// Who has answered what a leader asked so lately is there. When the answer came says nothing: it may be old.
    private static let lately = Duration.milliseconds(200)
    /// The longest period over which a leader is expected to count replies.
    static let period: Duration = .seconds(1)
    /// No candidate's time is over so soon.
    static let shortestCandidacy = Duration.milliseconds(100)

    /// Terms that were seen to have a leader.
    private var ledTerms: Set<Int> = []
    /// When each server last became a candidate.
    private var candidacies: [VirtualTime]
    /// When each server was last elected.
    private var elections: [VirtualTime]
    /// For each server, when it sent the first and the last request that each other has answered without a break.
    private var answers: [[ClosedRange<VirtualTime>?]]

    /// - Parameter size: how many servers there are.
    init(size: Int) {
        candidacies = Array(repeating: .zero, count: size)
        elections = candidacies
        answers = Array(repeating: Array(repeating: nil, count: size), count: size)
    }

    /// An answer arrives at a server.
    func didHear(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView) {
        if let run = answers[server][other], asked <= run.upperBound + Self.lately {
            answers[server][other] = run.lowerBound...max(asked, run.upperBound)
        } else {
            answers[server][other] = asked...asked
        }
    }

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let (before, after) = (change.before, change.after)
        if after.role == .leader { ledTerms.insert(after.term) }
        if change.isElection { elections[change.server] = change.time }
        if after.role == .candidate, change.isRestart || before.role != .candidate || before.term != after.term {
            candidacies[change.server] = change.time
        }
        guard !change.isRestart, before.term == after.term else { return }
        switch (before.role, after.role) {
        case (.leader, .candidate),
            (.leader, .follower) where cluster.hasVote(change.server) && hearsMajority(change, cluster):
            throw LabFailure(
                .leaderSteppedDown, nodes: [change.server], term: after.term, section: "5.1",
                message: """
                    \(cluster.name(change.server)) led term \(after.term), had replies from a majority all along, and \
                    became a \(after.role.rawValue) in the same term.
                    """,
                question: cluster.hasVote(change.server)
                    ? """
                    Only a newer term makes a follower of a leader: what does it do with a request of its own term, or \
                    of an older one, or with a reply that refuses? (If it gives up when it hears no majority: how long \
                    does it listen, also after its election?)
                    """
                    : """
                    A leader that was removed leads until the others have agreed to that, and then only follows: does \
                    its election timer ask whether it has a vote?
                    """)
        case (.candidate, .follower) where !ledTerms.contains(after.term):
            let duration = change.time - candidacies[change.server]
            guard duration < Self.shortestCandidacy else { return }
            throw LabFailure(
                .candidacyGivenUp, nodes: [change.server], term: after.term, section: "5.2",
                message: """
                    \(cluster.name(change.server)) was a candidate in term \(after.term) for \
                    \(duration.inMilliseconds) ms only and became a follower again, though nobody leads that \
                    term.
                    """,
                question: """
                    A candidate goes on until it wins, hears from a leader of its term or of a newer term, or its time \
                    is over: what does it do when one server refuses, or when another candidate asks it?
                    """)
        default: return
        }
    }

    private func hearsMajority(_ change: Change, _ cluster: ClusterView) -> Bool {
        let answers = answers[change.server]
        return cluster.isQuorum(for: change.server) { server in
            guard server != change.server else { return true }
            guard let run = answers[server], change.time - run.upperBound < Self.lately else { return false }
            return change.time - run.lowerBound >= Self.period
                || run.lowerBound <= elections[change.server] + Self.lately
        }
    }
}
