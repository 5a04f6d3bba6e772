import LabKit
import SimulatedWorld
import Simulation

/// A rule that holds at all times, whatever fails. It is told what the servers do, and throws at a violation.
///
/// The run may go on after a slip, so a rule brings its own state up to date before it throws one.
///
/// A rule is told only of what it asks for: that is what the protocols below are. Names of specifications without a
/// remark are those of Ongaro's raft.tla and of the proofs that D. Ricketts added to it; CCF's `ccfraft.tla` continues
/// both.
protocol Rule: AnyObject {
    /// Where it comes from. The table of rules in the hand-out says the same.
    static var sources: [Source] { get }
}

/// Is told of starts.
protocol StartRule: Rule {
    /// A server was started, for the first time or again.
    func didStart(_ server: Int, time: VirtualTime)
}

/// Is told of requests.
protocol RequestRule: Rule {
    /// A server has begun to handle a request in the step that is over.
    /// - Parameters:
    ///   - request: the request.
    ///   - receiver: the server.
    ///   - change: what the step did to it; nil if nothing.
    ///   - time: the virtual time.
    ///   - cluster: every server as last seen, this one already changed.
    func didHandle(
        _ request: Request, at receiver: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure)
}

/// Is told of replies.
protocol ReplyRule: Rule {
    /// A reply arrives at a server that `asked` at some time, from another that was in `term` when it received the
    /// request.
    func didHear(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView)
}

/// Is told of what the servers do to themselves. Most rules are of this kind.
protocol ChangeRule: Rule {
    /// Whether it is about elections: then it is told only of changes of a term, a vote or a role, and of restarts.
    static var isAboutElections: Bool { get }
    /// A step has changed a server.
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure)
}

extension ChangeRule {
    static var isAboutElections: Bool { false }
}

/// Waits for something that a server must do in time.
protocol WaitingRule: Rule {
    /// Whether a look at a server can find something although nothing has changed.
    func waits(for server: Int) -> Bool
    /// A server was looked at, whether anything has changed or not.
    /// - Parameters:
    ///   - server: the server.
    ///   - isRestart: whether it has crashed since the last look.
    ///   - time: the virtual time.
    ///   - cluster: every server as last seen.
    func didLook(at server: Int, isRestart: Bool, time: VirtualTime, in cluster: ClusterView) throws(LabFailure)
}

/// Is told of what `start` answers.
protocol SubmissionRule: Rule {
    /// A server has answered `start`.
    func didSubmit(
        _ command: [UInt8], to server: Int, _ submission: Submission, in cluster: ClusterView
    ) throws(LabFailure)
}

/// Is told of what servers hand to the service.
protocol ApplyRule: Rule {
    /// A server has applied a command, in a step that is not over.
    func didApply(
        _ command: [UInt8], index: Int, term: Int, by server: Int, in cluster: ClusterView
    ) throws(LabFailure)
}
