import LabKit
import SimulatedWorld
import Simulation

/// An invariant of Raft. It observes the servers and throws when it is violated.
///
/// The run may continue after a minor violation (a *slip*), so an invariant updates its own state before it throws one.
///
/// Each protocol below subscribes to one kind of event. Unless a `Source` says otherwise, its specification is Ongaro's
/// raft.tla with the proofs by D. Ricketts. CCF's `ccfraft.tla` extends both.
protocol Rule: AnyObject {
    /// Where the paper and the specification state it. The lab's page must cite the same sections.
    static var sources: [Source] { get }
}

/// Observes starts and restarts.
protocol StartRule: Rule {
    func didStart(_ server: Int, time: VirtualTime)
}

/// Observes requests.
protocol RequestRule: Rule {
    /// A server began to handle a request in the step that has just ended.
    /// - Parameters:
    ///   - change: what the step changed on the receiver, if anything.
    ///   - cluster: already includes that change.
    func didHandle(
        _ request: Request, at receiver: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure)
}

/// Observes replies.
protocol ReplyRule: Rule {
    /// - Parameters:
    ///   - term: the term that `other` had when it received the request.
    ///   - asked: when `server` sent the request.
    func didReceiveReply(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView)
}

/// Observes changes of state. Most invariants are of this kind.
protocol ChangeRule: Rule {
    /// If true, it observes only restarts and changes of the term, vote or role.
    static var isAboutElections: Bool { get }
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure)
}

extension ChangeRule {
    static var isAboutElections: Bool { false }
}

/// Checks that a server does something in time.
protocol WaitingRule: Rule {
    /// Whether the server must be checked even though its state has not changed.
    func waits(for server: Int) -> Bool
    /// A server was inspected, whether or not it has changed.
    func didInspect(at server: Int, isRestart: Bool, time: VirtualTime, in cluster: ClusterView) throws(LabFailure)
}

/// Observes the results of `start`.
protocol SubmissionRule: Rule {
    func didSubmit(
        _ command: [UInt8], to server: Int, _ submission: Submission, in cluster: ClusterView
    ) throws(LabFailure)
}

/// Observes the commands that servers apply.
protocol ApplyRule: Rule {
    /// The step that applies the command has not ended yet.
    func didApply(
        _ command: [UInt8], index: Int, term: Int, by server: Int, in cluster: ClusterView
    ) throws(LabFailure)
}
