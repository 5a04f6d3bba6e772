import Foundation
import Simulation

/// Decides how long a step may block the thread. A loop that spins in one test usually spins in all of them, so
/// `swift test` waits the full time only once. Grading always waits the full time, and so does `LAB_WATCHDOG`.
package enum Patience {
    static let reduced: Int = 1

    /// Whether the limit may be reduced in this process.
    static let isFlexible: Bool =
        !LabEnvironment.current.isGradingSubmission
        && ProcessInfo.processInfo.environment["LAB_WATCHDOG", default: ""].isEmpty

    /// Whether it is reduced in this process. `FatalEnding` reads this before the first test.
    static let isReduced: Bool = isReduced(after: Gradebook.current.withLock { $0.entries })

    /// Whether the limit is reduced after these tests.
    static func isReduced(after entries: [Gradebook.Entry]) -> Bool {
        isFlexible && entries.contains { $0.failures.contains { $0.citation.kind == LabFailure.Kind.blocked.rawValue } }
    }

    /// The seconds that a program gets for a step.
    package static func ofProgram(isAfterHang: Bool) -> Int {
        isAfterHang && isFlexible ? reduced : LabEnvironment.current.patience
    }

    /// Says that the score is provisional, if the reduced limit has stopped a test.
    static func reservation(about entries: [Gradebook.Entry]) -> String? {
        let count: Int = entries.count(where: \.wasStoppedEarly)
        guard count > 0 else { return nil }
        return "This score is provisional: \(counted(count, "test")) got only \(reduced) s per task. "
            + "Set LAB_WATCHDOG=\(Watchdog.defaultPatience) to wait as long as grading."
    }
}
