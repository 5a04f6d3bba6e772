import Foundation
import KitSupport
import RunRecord

/// After the tests of a solution in Go, runs the first seed of each test again, in a build with Go's race detector.
///
/// That build is several times slower, so it decides nothing: only its reports of races are kept.
package struct RacePass: Sendable {
    /// A data race, with the first test that has shown it.
    struct Race {
        let text: String
        let test: String
        let seed: UInt64
    }

    /// Names the command of the build with the detector. Only the workers of this pass have it.
    private static let programVariable: String = "QUORUM_RACE_PROGRAM"
    package static let program: String? = ProcessInfo.processInfo.environment[programVariable]

    // Only the run's thread uses these.
    /// What the program has reported since the last call of `takeReports`.
    nonisolated(unsafe) package static var reports: [String] = []
    /// Changes with each test. The detector reports a race once in a process, so each test needs a new one.
    nonisolated(unsafe) package private(set) static var round: Int = 0

    var races: [Race] = []
    /// The number of tests whose run has not reached its end.
    var unchecked: Int = 0
    /// Why no test was checked.
    var obstacle: String?

    /// The first use makes the pass, so it must come after the last test, and not in the report of a crash. Nil if no
    /// pass was asked for.
    static let current: RacePass? = make(of: Gradebook.current.withLock { $0.shrunkRun == nil ? $0.entries : [] })

    private static func make(of entries: [Gradebook.Entry]) -> RacePass? {
        guard let build = ProcessInfo.processInfo.environment[GoSolution.raceBuildVariable], !entries.isEmpty,
            LabEnvironment.current.checksRaces
        else { return nil }
        if LabEnvironment.current.replay != nil { return RacePass(obstacle: "LAB_REPLAY is set") }
        if FirstPass.current.hasFailed { return RacePass(obstacle: "seed 1 has failed. The replay looks for them") }
        // A run that has crashed or run away would take long to do so again.
        let tests: [String] = entries.filter { $0.accident == nil }.map(\.test)
        guard let first = tests.first else { return RacePass(obstacle: "each test has crashed or blocked") }
        var pass = RacePass(unchecked: entries.count - tests.count)
        Progress.testWillBegin(first)
        defer { Progress.testDidEnd() }
        Progress.racePass(is: "building your code with Go's race detector", in: first)
        if let program = pass.built(by: build) { pass.run(tests, in: program) }
        return pass
    }

    private mutating func run(_ tests: [String], in program: String) {
        let variables: [String: String] = [
            Self.programVariable: program, "LAB_SEED": "\(LabEnvironment.current.seeds[0])",
            "LAB_WATCHDOG": "\(min(10 * LabEnvironment.current.patience, 86_400))",
        ]
        var hasWorkers: Bool = false
        for (index, test) in tests.enumerated() {
            Progress.racePass(is: "looking for data races", in: test)
            if !hasWorkers { Workers.current.startRacePass(of: Array(tests[index...]), with: variables) }
            let verdict: RunVerdict? = Workers.current.result(of: test, at: 0)?.verdict
            add(verdict, of: test)
            // A run without a result has ended its worker.
            hasWorkers = verdict != nil
        }
        Workers.current.end()
    }

    /// Ends a worker's run.
    static func takeReports() -> [String]? {
        guard program != nil else { return nil }
        round += 1
        return exchange(&reports, with: [])
    }

    private mutating func add(_ verdict: RunVerdict?, of test: String) {
        guard let verdict else { return unchecked += 1 }
        if verdict.wasEnded, !verdict.earnsPoints || !verdict.isJudged { unchecked += 1 }
        for text in verdict.races ?? [] where !races.contains(where: { $0.text == text }) {
            races.append(Race(text: text, test: test, seed: verdict.seed))
        }
    }

    /// Runs the builder, whose last line is the program's path, or else the reason why there is none.
    private mutating func built(by command: String) -> String? {
        do {
            let builder: Subprocess = try Subprocess(
                .path("/bin/sh"), arguments: ["-c", command + " 2>&1"], environment: GoSolution.buildEnvironment,
                input: .discarded, output: .pipe)
            let lines: [Substring] = try builder.collectOutput().split(separator: "\n")
            if builder.wait() == 0, let path = lines.last { return "exec " + String(path).shellQuoted }
            obstacle = String(lines.first ?? "the build has ended without a message").escaped
        } catch {
            obstacle = "\(error)"
        }
        return nil
    }
}
