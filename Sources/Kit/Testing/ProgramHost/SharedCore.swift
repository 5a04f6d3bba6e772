import CPlatform
import Foundation
import Harness

/// Keeps the run's thread and the program on one core, while nothing else needs that core.
///
/// The two take turns. On an idle machine, Linux gives each a core of its own, which falls asleep after every turn, and
/// waking it costs more than the turn. This affects only the speed, never a run.
struct SharedCore {
    /// What has happened since the latest review.
    struct Period {
        var events: Int = 0
        var length: Duration = .zero
        /// That of this thread and of the program.
        var processorTime: Duration = .zero

        /// Whether sharing pays. Time is missing if other work, or a container's limit, keeps the two from running.
        /// Slow events gain nothing, and their program may need more cores.
        var isWorthwhile: Bool { processorTime >= length * 0.75 && length <= .milliseconds(events) }
    }

    /// Only the run's thread uses it.
    nonisolated(unsafe) static var current: SharedCore = SharedCore()

    /// A shorter run would not repay the search for threads.
    private static let eventsPerCheck: Int = 128
    private static let longestPeriod: Duration = .milliseconds(100)
    private static let pauses: ClosedRange<Duration> = .milliseconds(50) ... .seconds(5)

    /// A forked copy must not touch the claim that it has inherited.
    private static var isAvailable: Bool { !quorum_is_portable() && !ForkedCopy.isCurrent }

    private var claim: CoreClaim?
    private var uncheckedEvents: Int = 0
    private var events: Int = 0
    private var start: ContinuousClock.Instant = .now
    private var processorTimeAtStart: Duration = .zero
    private var nextAttempt: ContinuousClock.Instant = .now
    /// It doubles with each failure, so that a busy machine is left to the system.
    private var pause: Duration = pauses.lowerBound

    /// - Parameter processes: those of the program.
    mutating func countEvent(of processes: () -> [pid_t]) {
        uncheckedEvents += 1
        guard uncheckedEvents == Self.eventsPerCheck, Self.isAvailable else { return }
        events += exchange(&uncheckedEvents, with: 0)
        if claim != nil {
            if .now - start >= Self.longestPeriod { review() }
        } else if .now >= nextAttempt {
            claim = CoreClaim(for: processes())
            guard let claim else { return backOff() }
            (events, start, processorTimeAtStart) = (0, .now, claim.processorTime)
        }
    }

    /// Gives the core back. Call it before ending a process, or starting one, which would inherit that core.
    mutating func leave() {
        guard Self.isAvailable else { return }
        events += exchange(&uncheckedEvents, with: 0)
        review()
        claim.take()?.release()
    }

    private mutating func review() {
        guard let used = claim?.processorTime else { return }
        let period: Period = Period(events: events, length: .now - start, processorTime: used - processorTimeAtStart)
        (events, start, processorTimeAtStart) = (0, .now, used)
        if !period.isWorthwhile {
            claim.take()?.release()
            backOff()
        } else if period.length >= Self.longestPeriod {
            pause = Self.pauses.lowerBound
        } else {
            // A short period can be lucky.
            pause = max(pause * 0.9, Self.pauses.lowerBound)
        }
    }

    private mutating func backOff() {
        nextAttempt = .now + pause
        pause = min(pause * 2, Self.pauses.upperBound)
    }
}
