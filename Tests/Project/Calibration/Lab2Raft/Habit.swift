import Foundation

/// A way in which typical solutions depart from the plain one.
///
/// Habits are chosen at run time, so that all variants share one build: `CALIBRATION=fast-heartbeats,counts-old-votes`.
/// variants.txt says which of them are safe.
public enum Habit: String, CaseIterable, Sendable {
    // MARK: Lab 2: elections

    /// Adopts the newer term of an AppendEntries and refuses the request, without resetting the election timer.
    case returnsEarlyOnNewerTerm = "returns-early-on-newer-term"
    /// A candidate takes entries from the leader of its own term, but stays a candidate.
    case candidateIgnoresLeader = "candidate-ignores-leader"
    /// When a reply brings a newer term, steps down into the term of its own request, and so forgets its vote there.
    case takesRequestTerm = "takes-request-term"
    /// Discards the reply to a request from an earlier term or role before reading the reply's term.
    case discardsStaleReplies = "discards-stale-replies"
    /// Does not reset the election timer after granting a vote.
    case noResetAfterVote = "no-reset-after-vote"
    /// A candidate counts votes that it was given in an earlier election.
    case countsOldVotes = "counts-old-votes"
    /// A candidate whose time is up becomes a follower, and waits for another timeout before it stands again.
    case waitsTwiceAfterDefeat = "waits-twice-after-defeat"
    /// Looks for a majority only when a vote arrives, so a cluster of one never elects a leader.
    case neverElectsAlone = "never-elects-alone"
    /// Resetting a timer that has just fired does not take the firing back, as with an undrained Go timer. A server
    /// can therefore grant a vote and stand for election at the same instant.
    case firedTimerSurvivesReset = "fired-timer-survives-reset"
    /// A follower ignores candidates for the shortest election timeout after a leader's heartbeat (section 6 of the
    /// paper). The heartbeats that it sent as leader count too.
    case ignoresCandidatesUnderLeader = "ignores-candidates-under-leader"
    /// CheckQuorum: a leader steps down unless a majority has answered a heartbeat within one election timeout.
    /// Replies to other requests do not count.
    case checksQuorumByHeartbeats = "checks-quorum-by-heartbeats"
    /// Does not clear `votedFor` when an AppendEntries brings a newer term.
    case keepsVoteOnAppend = "keeps-vote-on-append"
    /// Does not clear `votedFor` in a newer term, whichever message brings it.
    case neverClearsVote = "never-clears-vote"
    /// Resets the election timer for every RequestVote of the current term, even one that it refuses.
    case resetsOnRefusal = "resets-on-refusal"
    /// Grants a vote only while `votedFor` is nil, so it refuses the same candidate when that one asks again.
    case refusesRevote = "refuses-revote"

    // MARK: Lab 2: replication

    /// Sets `nextIndex` and `matchIndex` when it is first elected, and keeps them when it is elected again. If its log
    /// was cut short in between, it counts copies that nobody has, or crashes on an index.
    case keepsOldProgress = "keeps-old-progress"
    /// Sends heartbeats every 50 ms.
    case fastHeartbeats = "fast-heartbeats"
    /// Sends a follower nothing, not even a heartbeat, until the last request has been answered or has timed out.
    case oneRequestInFlight = "one-request-in-flight"
    /// Acts on every rejection, so a late one moves `nextIndex` back and entries are sent again.
    case lateRejectionRewinds = "late-rejection-rewinds"
    /// Cuts its log off after `prevLogIndex` whether or not anything conflicts, so a late request deletes entries.
    case alwaysTruncates = "always-truncates"
    /// Commits an entry of an earlier term by counting its replicas (Figure 8 of the paper).
    case commitsOldTerms = "commits-old-terms"

    // MARK: Lab 3

    /// After a restart the service reads its snapshot from the disk, as in MIT's lab, and Raft does not deliver it.
    case readsSnapshotFromDisk = "reads-snapshot-from-disk"
    /// Installs and delivers a snapshot that ends exactly at the commit index, so the service may get it twice.
    case redeliversSnapshot = "redelivers-snapshot"
    /// Saves the shortened log after InstallSnapshot, but not the snapshot.
    case installedSnapshotNotSaved = "installed-snapshot-not-saved"
    /// Executes a write as often as it appears in the log.
    case noDuplicateDetection = "no-duplicate-detection"
    /// Leaves the duplicate table out of snapshots.
    case duplicatesNotInSnapshot = "duplicates-not-in-snapshot"
    /// A server that believes it leads answers gets from its own state, without the log.
    case localGets = "local-gets"
    /// The clerk begins every operation with the first server.
    case clerkForgetsLeader = "clerk-forgets-leader"
    /// A handler looks for its result every 10 ms instead of being woken.
    case pollsForResult = "polls-for-result"

    /// Whether `CALIBRATION` names this habit.
    public var isOn: Bool { Self.chosen.contains(self) }

    private static let chosen: Set<Habit> = Set(
        (ProcessInfo.processInfo.environment["CALIBRATION"] ?? "").split(separator: ",").map { name in
            guard let habit = Habit(rawValue: String(name)) else {
                let names = allCases.map(\.rawValue).joined(separator: ", ")
                fatalError("CALIBRATION names an unknown habit, '\(name)'. The habits are: \(names).")
            }
            return habit
        })
}
