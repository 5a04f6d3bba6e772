import BuildLayout
import Foundation
import Simulation

// The failures of a run that ends the process.
extension LabFailure {
    /// - Parameters:
    ///   - machine: the machine whose code was running; nil if unknown.
    ///   - world: the run, if it is safe to inspect.
    ///   - location: see `Backtrace.location`.
    ///   - advice: how to find the line, if it is not known.
    static func crash(
        by machine: Int?, in world: World? = nil, cause: CrashCause = .unknown, at location: String = "",
        advice: String? = nil
    ) -> LabFailure {
        let whose =
            switch machine {
            case nil: "the code under test crashed the whole process"
            case .some(..<0): "code outside the servers crashed the whole process"
            case let number?: "\(name(of: number, in: world)) crashed the whole process"
            }
        return LabFailure(
            .crashed, nodes: machine.map { $0 < 0 ? [] : [$0] } ?? [],
            message: "\(whose)\(location)\(cause.words)\(location.isEmpty ? " " + (advice ?? backtraceAdvice) : "")")
    }

    /// On macOS, Swift's backtracer works only in a program that is signed for debugging.
    #if os(Linux)
        private static let hasBacktracer: Bool = true
    #else
        private static let hasBacktracer: Bool = false
    #endif

    /// Only the first crash of a `swift test` prints Swift's backtrace, and a replay is always a first crash.
    private static let backtraceAdvice: String = {
        guard !LabEnvironment.current.isGradingSubmission else {
            return "To see the file and the line, reproduce this failure with swift test."
        }
        guard hasBacktracer else { return "To see the file and the line, replay this run in the Linux container." }
        let isDisabled = ProcessInfo.processInfo.environment["SWIFT_BACKTRACE"]?.contains("enable=no") == true
        return FatalEnding.printsSwiftBacktrace && !isDisabled && ForkedCopy.forkInHandler != nil
            ? "The backtrace above shows where it happened."
            : "To see the file and the line, replay this run with SWIFT_BACKTRACE=enable=yes."
    }()

    /// `labs replay` shows a record without a backtrace, so the message includes the command that prints one.
    static var adviceForRecord: String? {
        guard hasBacktracer, LabEnvironment.current.traces != nil, let test = RunningTest.current.withLock({ $0 })
        else {
            return nil
        }
        let replay: SuggestedCommand = SuggestedCommand.replay(test.name, seed: test.seed, file: test.runFile)
        return "To see the file and the line, run: SWIFT_BACKTRACE=enable=yes \(replay.line)"
    }

    static func block(by machine: Int?, in world: World?, at location: String = "") -> LabFailure {
        LabFailure(
            .blocked, nodes: machine.map { [$0] } ?? [],
            message: """
                \(machine.map { name(of: $0, in: world) } ?? "the test") has blocked the thread for \
                \(counted(Watchdog.patience, "real second"))\(location). Check for a semaphore, a lock, sleep() or a \
                loop that never waits. An await in a loop helps only if it waits for something, such as \
                node.clock.sleep.
                """)
    }

    private static func name(of machine: Int, in world: World?) -> String {
        world?.names[machine] ?? (machine < 0 ? "the test" : "a server")
    }
}
