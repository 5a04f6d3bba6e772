import LabRPC
import Simulation

/// Crashes servers at critical moments: right after a reply, right after a commit, or between two saves. Each server
/// restarts from its disk shortly afterwards.
///
/// ```swift
/// cluster.conditions.repliesOutliveServers = true
/// cluster.nemesis.crashAfterReply = 0.1
/// ```
public final class Nemesis: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The probability that a server crashes right after it sends a reply.
    public var crashAfterReply: Double = 0 {
        didSet { checker?.check(probability: crashAfterReply, in: #function) }
    }
    /// The probability that a leader crashes right after it commits an entry.
    public var crashAfterCommit: Double = 0 {
        didSet { checker?.check(probability: crashAfterCommit, in: #function) }
    }
    /// The probability that a server loses power right after a save. Later messages and saves of the same step are
    /// lost.
    public var crashAfterSave: Double = 0 {
        didSet { checker?.check(probability: crashAfterSave, in: #function) }
    }
    /// The longest time that a server stays down.
    public var longestOutage: Duration = .milliseconds(100) {
        didSet { checker?.check(longestOutage >= .zero, "an outage must be zero or longer.", in: #function) }
    }

    /// Called at each reply of a server. It returns whether the server crashes at the end of that step.
    package var aimsAtReply: ((_ machine: Int, _ method: any Method.Type) -> Bool)?

    weak var checker: (any ArgumentChecker)?
    private var choices: ChoiceStream
    /// The machines that will crash at the end of the current step.
    private var pendingCrashes: Set<Int> = []

    init(_ choices: ChoiceStream) {
        self.choices = choices
    }

    /// Stops crashing servers.
    package func rest() {
        crashAfterReply = 0
        crashAfterCommit = 0
        crashAfterSave = 0
        aimsAtReply = nil
    }

    package func leaderDidCommit(on machine: Int) {
        if choices.chance(crashAfterCommit, about: ChoiceTopic("commit", machine)) { pendingCrashes.insert(machine) }
    }

    func serverDidReply(on machine: Int, to method: any Method.Type) {
        if aimsAtReply?(machine, method) == true { pendingCrashes.insert(machine) }
        if choices.chance(crashAfterReply, about: ChoiceTopic("reply", machine)) { pendingCrashes.insert(machine) }
    }

    /// - Returns: how long the server stays down if it loses power now; nil if it does not.
    func serverDidSave(on machine: Int) -> Duration? {
        choices.chance(crashAfterSave, about: ChoiceTopic("save", machine)) ? drawOutage() : nil
    }

    /// Decides whether a server crashes at the end of its current step.
    /// - Returns: how long it stays down; nil if it does not crash.
    func serverDidStep(on machine: Int) -> Duration? {
        guard !pendingCrashes.isEmpty, pendingCrashes.remove(machine) != nil else { return nil }
        return drawOutage()
    }

    package func drawOutage() -> Duration { choices.duration(in: .zero...longestOutage) }
}
