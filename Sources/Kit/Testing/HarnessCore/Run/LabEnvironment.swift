import CourseFile
import RunRecord
import CDeterministicHashing
import CPlatform
import Experiments
import Foundation
import KitSupport
import Simulation

/// The graders' settings, from the environment and the course file.
package struct LabEnvironment: Sendable {
    /// The seeds to run, in order.
    package let seeds: [UInt64]
    /// Whether the user has asked for one particular run.
    package let isOneRun: Bool
    /// The seeds that `labs grade` has requested; nil in any other process.
    package let order: RunOrder?
    /// Whether `labs grade` started this process. Its solution is then untrusted, and nobody reads its output.
    package var isGradingSubmission: Bool { order != nil }
    /// The file for each `GraderMessage`.
    package let messages: String?
    /// The run file to replay instead of running seeds, with its name.
    package let replay: (file: String, run: RunFile)?
    /// Whether to shrink the first failure, and then to replay the result.
    package let shrinks: Bool
    /// The results file; nil for none.
    package let results: String?
    /// The folder for a record of each run; nil for none.
    package let traces: String?
    /// The folder for the timelines of failed runs; nil for none.
    package let pictures: String?
    /// The seconds for which one step may sleep or compute.
    package let patience: Int
    /// The number of failures after which a test's other seeds are skipped; nil to run them all.
    package let failures: Int?
    /// How many of a test's seeds run a second time, to check that the run is deterministic.
    package let reruns: Int
    /// False if the user wants no search for data races in Go.
    package let checksRaces: Bool
    /// How many processes may make runs at once.
    package let jobs: Int
    package let mode: ProcessMode
    var isWorker: Bool { if case .worker = mode { true } else { false } }

    /// The instructor's choices. Environment variables override its profile, cap and seeds.
    package let course: Course
    /// Which tests count, and which findings fail them.
    package let profile: Profile
    /// The percentage of a lab's points that an unsafe solution can get.
    package let safetyCap: Int
    /// The file for the bounds that the runs enforce; nil for none.
    let audit: String?
    /// Whether each cluster only starts, idles and recovers. `labs vet` uses this as the baseline for a test.
    let emptiesScenarios: Bool

    /// How many events to show of a test's first seed, even if it passes; nil to show events only for failures.
    package let events: Int?

    package static let defaultSeedCount: UInt64 = 10

    /// - Parameters:
    ///   - variables: the process's environment.
    ///   - order: the seeds to run whatever the environment says.
    /// - Throws: `Problem`, with one sentence that says what to write instead. Every variable is checked, even one
    ///   that another overrides.
    package init(_ variables: [String: String], order: RunOrder? = nil, course: Course = Course()) throws {
        func read<Value>(_ name: String, as what: String, _ advice: String, _ parse: (String) -> Value?) throws
            -> Value?
        {
            guard let text = variables[name], !text.isEmpty else { return nil }
            guard let value = parse(text) else {
                throw Problem("\(name)=\(text.debugDescription) is not \(what): write a number from \(advice).")
            }
            return value
        }
        let seed = try read(
            "LAB_SEED", as: "a seed", "0 to 2^64 - 1, such as LAB_SEED=42 or LAB_SEED=0x2a", Self.seed)
        let count = try read(
            "LAB_SEEDS", as: "a number of seeds", "1 to 1000000, such as LAB_SEEDS=100"
        ) { Self.number($0, in: 1...1_000_000) }
        let patience = try read(
            "LAB_WATCHDOG", as: "a number of seconds", "1 to 86400, such as LAB_WATCHDOG=30"
        ) { Self.number($0, in: 1...86_400) }
        let failures = try read(
            "LAB_FAILURES", as: "a number of failures", "1 to 1000000, such as LAB_FAILURES=1"
        ) { Self.number($0, in: 1...1_000_000) }
        let events = try read(
            "LAB_EVENTS", as: "a number of events", "1 to 1000, such as LAB_EVENTS=50 (1 means the default)"
        ) { Self.number($0, in: 1...1000) }
        let reruns = try read(
            "LAB_RERUNS", as: "a number of seeds", "0 to 1000000, such as LAB_RERUNS=10"
        ) { Self.number($0, in: 0...1_000_000) }
        let jobs = try read(
            "LAB_JOBS", as: "a number of processes", "1 to 1000, such as LAB_JOBS=1 for a single process"
        ) { Self.number($0, in: 1...1000) }
        let cap: Int? = try read("LAB_SAFETY_CAP", as: "a percentage", "0 to 100, such as LAB_SAFETY_CAP=60") {
            Self.number($0, in: 0...100).map { Int($0) }
        }
        let profile: Profile = try Profile.ofVariable(in: variables) ?? course.effectiveProfile
        self.course = course
        emptiesScenarios = order == nil && variables["LAB_EMPTY_SCENARIOS"] == "1"
        audit = variables[AuditLine.variable].flatMap { $0.isEmpty ? nil : $0 }
        mode = order?.capture.map(ProcessMode.capture) ?? ProcessMode(variables)
        self.reruns = Int(reruns ?? 1)
        self.events = events.map { $0 == 1 ? TraceReport.usualLength : Int($0) }
        self.order = order
        messages = variables[GraderMessage.variable]
        shrinks =
            try read("LAB_SHRINK", as: "a switch", "0 to 1, such as LAB_SHRINK=1") { Self.number($0, in: 0...1) } == 1
            && order == nil
        checksRaces =
            try read("LAB_RACES", as: "a switch", "0 to 1, such as LAB_RACES=0") { Self.number($0, in: 0...1) } != 0
        do {
            replay = try variables["LAB_REPLAY"].flatMap { $0.isEmpty ? nil : ($0, try RunFile(contentsOf: $0)) }
        } catch {
            throw Problem("LAB_REPLAY: \(error)")
        }
        isOneRun = replay != nil || seed != nil
        self.profile = replay?.run.profile ?? profile
        safetyCap = cap ?? course.safetyCap ?? Profile.defaultSafetyCap
        seeds =
            order?.seeds ?? replay.map { [$0.run.seedNumber] } ?? seed.map { [$0] }
            ?? Array(1...(count ?? course.seeds.map { UInt64($0) } ?? Self.defaultSeedCount))
        results = variables["LAB_RESULTS"].flatMap { $0.isEmpty ? nil : $0 }
        traces = variables["LAB_TRACE"].flatMap { $0.isEmpty ? nil : $0 }
        pictures = variables["LAB_PICTURES"].flatMap { $0.isEmpty ? nil : $0 }
        // Worker processes are not used for runs that `labs grade` requests, or that are recorded or replayed.
        let isShared = order == nil && traces == nil && seed == nil && replay == nil && !shrinks
        self.jobs = isShared ? jobs.map { Int($0) } ?? ProcessInfo.processInfo.activeProcessorCount : 1
        self.failures = failures.map { Int($0) }
        self.patience = patience.map { Int($0) } ?? Watchdog.defaultPatience
    }

    /// Reads a seed, decimal or hexadecimal with `0x`.
    private static func seed(_ text: String) -> UInt64? {
        text.hasPrefix("0x") ? number(text.dropFirst(2), radix: 16) : number(text[...], radix: 10)
    }

    /// Reads a decimal number within bounds.
    private static func number(_ text: String, in bounds: ClosedRange<UInt64>) -> UInt64? {
        number(text[...], radix: 10).flatMap { bounds.contains($0) ? $0 : nil }
    }

    /// Accepts only digits, unlike `UInt64(_:radix:)`, which also accepts a sign.
    private static func number(_ digits: Substring, radix: Int) -> UInt64? {
        digits.allSatisfy(\.isHexDigit) ? UInt64(digits, radix: radix) : nil
    }

    /// A seed in hexadecimal, as reports print it.
    package static func name(ofSeed seed: UInt64) -> String { "0x" + String(seed, radix: 16) }

    package static let current: LabEnvironment = {
        if let remark = remark(onDeterministicHashing: quorum_hashing_is_deterministic()) { note(remark) }
        return demand {
            let variables = ProcessInfo.processInfo.environment
            let order = try RunOrder.take()
            // Under `labs grade`, ignore the course file, because the parent process applies it.
            let course = try Course(ofKit: kit, override: order == nil ? variables[Course.variable] : "none")
            let environment: LabEnvironment = try LabEnvironment(variables, order: order, course: course)
            if let owner = Subprocess.owner {
                if environment.isWorker { quorum_exit_with_parent(owner) } else { quorum_exit_with_ancestor(owner) }
            }
            return environment
        }
    }()

    /// The top folder of the kit that this program was built from.
    private static let builtKit: String = "/" + #filePath.split(separator: "/").dropLast(6).joined(separator: "/")
    /// The kit's top folder now, which is another if this is an installation's test program.
    package static let kit: String = TestedProgram.kit ?? builtKit

    /// Where a file that this program was built from is now.
    package static func location(of file: String) -> String {
        file.hasPrefix(builtKit + "/") ? kit + file.trimmingPrefix(builtKit) : file
    }

    /// Runs a step of the set-up. If it throws, the process prints one line and exits with status 2, before any test
    /// can pass or fail for the wrong reason.
    package static func demand<Value>(_ body: () throws -> Value) -> Value {
        do {
            return try body()
        } catch {
            note("error: \(error)")
            exit(2)
        }
    }

    /// A note if the order of a Dictionary differs between processes; otherwise nil.
    package static func remark(onDeterministicHashing isDeterministic: Bool) -> String? {
        isDeterministic
            ? nil
            : """
            note: SWIFT_DETERMINISTIC_HASHING=1 is not set, so the order of a Dictionary or a Set differs from \
            process to process and a seed may not replay. Set it in the scheme or in the shell.
            """
    }

    private static func note(_ line: String) {
        writeToStandardError(line + "\n")
    }
}
