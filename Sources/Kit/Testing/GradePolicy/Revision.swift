/// A version of the simulator's and the graders' behaviour. Each profile version is pinned to one revision.
///
/// A change that alters runs or tightens a check goes only into the open revision, behind a named
/// property of `world.revision`. A fix for a false alarm applies to all revisions only if it changes no run.
package enum Revision: Int, Comparable, Sendable {
    case first = 1
    /// An `await` that stays on one actor does not suspend, and the adversary and the invariants are stronger.
    case second
    /// A step ends only when its task has to wait, so runs do not depend on the optimisation level.
    case third
    /// A run continues after a precursor, such as a forgotten vote, and the tests try harder to provoke actual harm.
    case fourth
    /// Points follow the work that was done, and the output accounts for each one that was lost.
    case fifth
    /// The extra tests run with their parts, and tests create their situations in designs other than the reference.
    case sixth
    /// Tests of Labs 2 and 9 create more situations, searches have rare faults, and a storm of messages ends early.
    case seventh

    /// The default revision where there is no course file.
    package static let newest: Revision = .seventh
    /// The newest revision that never changes. Later ones are open.
    package static let published: Revision = .sixth

    package static func < (left: Revision, right: Revision) -> Bool { left.rawValue < right.rawValue }
}

/// The differences that concern the kit or several labs. A lab declares its own in a file `Revision+<Lab>.swift`.
extension Revision {
    /// Whether an `await` that stays on one actor lets other tasks run.
    package var suspendsWithinActor: Bool { self == .first }
    /// Whether a hop between an actor and nonisolated code lets other tasks run. The optimiser removes some of those.
    package var dependsOnOptimiser: Bool { self < .third }
    /// Whether a clerk's nonisolated code runs on its own machine, as in Lab 9. On the test's machine, each hop to that
    /// code ends a step, so the optimiser can change the run.
    package var hostsClerks: Bool { self >= .fourth }
    /// Whether the 6.5840 track has tests.
    package var hasTrack: Bool { self >= .second }
    /// Whether elective labs have tests.
    package var hasElective: Bool { self >= .third }
    /// Whether violating a requirement that the rubric lists as advice is only a warning.
    package var hasAdvice: Bool { self >= .second }
    /// Whether the graders keep looking for safety violations after a stall, both in that run and in later seeds.
    package var looksForHarmAfterStalls: Bool { self >= .third }
    /// Whether a test continues after a precursor, such as a forgotten vote, and can still earn its points.
    package var continuesAfterPrecursors: Bool { self >= .fourth }
    /// Whether a test loses its points for a precursor that it is about, even if another precursor came first. A hidden
    /// test can then name its requirements, and a precursor cites the most specific requirement that the run shows.
    package var judgesEveryPrecursor: Bool { self >= .fifth }
    /// Whether a test earns nothing if none of its runs shows the `Work` that its part is about.
    package var paysOnlyForWorkSeen: Bool { self >= .fifth }
    /// Whether a score lists the lost points by cause, and takes the safety cap from the unsafe parts first.
    package var itemisesLosses: Bool { self >= .fifth }
    /// Whether a scenario waits for its situation or forces it, where a fixed schedule would suit only some designs.
    package var adaptsToDesigns: Bool { self >= .sixth }
    /// Whether crash points still apply after a scenario has ended all its rules for messages.
    package var protectsCrashPoints: Bool { self >= .seventh }
    /// Whether rare runs of a lab's search have a long outage, or two links that are late at once.
    package var hasRareFaults: Bool { self >= .seventh }
    /// Whether the search of a `CustomCluster` aims its crashes at files, and keeps its history easy to decide.
    package var aimsCustomSearches: Bool { self >= .seventh }
    /// Whether a `SyncError` from the `run()` of a `CustomCluster`'s server stops it, and a failed recovery is named.
    package var supervisesErrors: Bool { self >= .seventh }
    /// Whether a sync takes as long on a machine whose clock the test has changed as on any other.
    package var syncsInTrueTime: Bool { self >= .seventh }
    /// Whether the event of a partition names the earlier cuts that remain within its sides.
    package var showsEarlierCuts: Bool { self >= .seventh }
    /// Whether a run ends when too many calls are waiting for a reply.
    package var limitsBacklog: Bool { self >= .seventh }
    /// Whether the adversary also starts a client's operation at the instant at which a message arrives.
    package var startsOperationsAsMessagesArrive: Bool { self >= .second }
    /// Whether the adversary requires minimal quorums to make progress before it ends all faults.
    package var demandsProgressOfBareQuorums: Bool { self >= .second }
    /// Whether a pending call fails when the adversary isolates the server that is handling it, as with a cut link.
    package var failsCallsToIsolatedServers: Bool { self >= .third }
    /// Whether the adversary also causes long outages, and times requests to coincide with leader changes.
    package var attacksChangesOfLeader: Bool { self >= .third }
    /// Whether each vote that a Paxos acceptor holds must come from a proposal.
    package var checksOriginOfVotes: Bool { self >= .second }
    /// Whether tests expect that a server may answer a request with a request of its own.
    package var allowsRequestsAsReplies: Bool { self >= .second }
    /// Whether tests expect that a leader may wait for each reply before it sends more.
    package var allowsOneRequestAtATime: Bool { self >= .second }
}
