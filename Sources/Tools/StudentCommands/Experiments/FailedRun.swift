import Experiments
import Foundation
import GradePolicy
import RunRecord
import Simulation

/// A failed run, which can be repeated with different random choices within a budget of processor time.
package final class FailedRun {
    /// The smallest run that was found.
    package struct Shrunk {
        package let run: Shrinker.Run
        /// False if the time ran out while smaller runs were still being tried.
        package let isComplete: Bool
    }

    /// The default limit in processor seconds. It leaves room for starting the command and printing the result.
    package static let defaultSeconds: Int = 28

    /// `Target.Class/method`.
    let test: String
    /// The run as the user named it.
    let name: String
    /// The outcome of the run, with the choices that it made.
    package let original: Outcome
    let failure: Outcome.Failure
    /// The limit in processor seconds.
    let seconds: Double
    /// The processor seconds that all runs have taken.
    private var timeOfRuns: Double
    /// The seed of the failing run. It can differ from the user's seed if the test derives a series of runs from that
    /// seed.
    private let seed: UInt64
    private let profile: Profile
    let bundle: String
    private let environment: [String: String]
    private let pool: ExperimentPool
    private let note: ProgressNote
    private let start: clock_t = clock()
    private var totals: (runs: Int, steps: Int)
    /// The step count of the shortest failing run so far. The budget reserves time to replay that run before saving it.
    private var fewestSteps: Int

    /// Takes `TEST --seed S` or `FILE`, with `--seconds` and `--graders`, and executes that run.
    /// - Returns: nil, after printing a note, if the run passes.
    convenience init?(_ arguments: inout Arguments) throws {
        let seed = try Self.seed(in: arguments.option("--seed"))
        let seconds = Double(try arguments.number("--seconds", in: 1...86_400) ?? Self.defaultSeconds)
        let graders = try arguments.option("--graders")
        let words = try arguments.rest()
        guard words.count == 1, (seed == nil) == (words[0].hasSuffix(".json") || Self.isFile(words[0])) else {
            throw CommandError(
                "name one test and its seed, such as testReElection --seed 0x2a, or one run file.", status: 2)
        }
        let file = seed == nil ? try RunFile(named: words[0]) : nil
        let note = ProgressNote()
        defer { note.end() }
        let solution = try PreparedSolution(forTest: file?.test ?? words[0], graders: graders, note)
        try self.init(
            of: solution.tests[0], file?.experiment ?? Experiment(seed: seed ?? 1),
            named: file.map { _ in words[0] }, profile: file?.profile ?? .chosen,
            seconds: seconds, in: solution.bundle, note
        ) { file?.noteAnyChange(to: $0.failure?.rule) }
    }

    /// Executes the run to reproduce its failure.
    /// - Parameters:
    ///   - file: the file that holds the run, if any.
    ///   - environment: variables for the graders.
    /// - Returns: nil, after printing a note, if the run passes.
    /// - Throws: `CommandError` if the run ends its process, which then cannot report its choices.
    package init?(
        of test: String, _ experiment: Experiment, named file: String? = nil, profile: Profile = .chosen,
        seconds: Double, in bundle: String, environment: [String: String] = [:], _ note: ProgressNote,
        didRun: (Outcome) -> Void = { _ in }
    ) throws {
        self.test = test
        self.profile = profile
        self.seconds = seconds
        self.bundle = bundle
        self.environment = environment
        self.note = note
        let origin = file ?? "seed 0x\(String(experiment.seed, radix: 16))"
        name = "\(test), \(origin)"
        note.say("running \(test)")
        pool = ExperimentPool(bundle: bundle, test: test, profile: profile, environment: environment)
        var first = experiment
        first.wantsScript = true
        first.isSeries = experiment.plan == ChoicePlan()
        original = try pool.run([first])[0]
        didRun(original)
        seed = original.seed ?? experiment.seed
        timeOfRuns = original.processorTime ?? 0
        totals = (1, original.steps)
        fewestSteps = original.steps
        guard let failure = original.failure else {
            print("\(test) passes with \(origin): there is no failure to analyze.")
            return nil
        }
        self.failure = failure
        guard original.script != nil else {
            throw CommandError(
                "\(name) stops its whole process (\(failure.rule)), so this command cannot analyze it. "
                    + "Use labs replay instead, which shows where it happened.")
        }
    }

    private static func isFile(_ path: String) -> Bool { FileManager.default.contents(atPath: path) != nil }

    package static func seed(in text: String?) throws -> UInt64? {
        guard let text else { return nil }
        guard let seed = text.hasPrefix("0x") ? UInt64(text.dropFirst(2), radix: 16) : UInt64(text) else {
            throw CommandError("--seed \(text) is not a seed: write a number such as 42 or 0x2a.", status: 2)
        }
        return seed
    }

    /// Removes the progress line.
    func end() { note.end() }

    // MARK: - Running within the limit

    /// The processor seconds that this process and the graders have spent on the failure.
    package var spent: Double { timeOfRuns + Double(clock() - start) / Double(CLOCKS_PER_SEC) }

    /// Estimates the processor seconds for some steps.
    private func time(for steps: Int) -> Double {
        Double(steps) * spent / Double(totals.steps + 500 * totals.runs)
    }

    /// Runs experiments, and shows their count on a terminal.
    /// - Parameter share: a cap on the total time spent, including these runs, as a fraction of the limit.
    /// - Throws: `OutOfBudget` if they would take too long.
    private func run(_ experiments: [Experiment], share: Double) throws -> [Outcome] {
        let steps = experiments.reduce(fewestSteps) { $0 + ($1.steps ?? original.steps) }
        guard spent + time(for: steps) <= seconds * share else { throw OutOfBudget() }
        note.say("\(totals.runs) runs with different random choices")
        return try count(pool.run(experiments))
    }

    private func count(_ outcomes: [Outcome]) -> [Outcome] {
        for outcome in outcomes {
            // A crashed process reports no time, so charge an estimate for restarting it.
            timeOfRuns += outcome.processorTime ?? 0.2
            totals = (totals.runs + 1, totals.steps + outcome.steps)
            if outcome.script != nil, outcome.failure?.isUnsafe == true {
                fewestSteps = min(fewestSteps, outcome.steps)
            }
        }
        return outcomes
    }

    // MARK: - Shrinking

    /// Searches for a smaller run that fails in the same way.
    package func shrink() throws -> Shrunk {
        // The shrinker can drop parts of the test only for invariant and safety violations. Other failures shrink
        // little, so they get a quarter of the time.
        let share: Double = failure.isOfRule || failure.isUnsafe ? 1 : 0.25
        var shrinker = Shrinker(seed: seed, original: original, steps: .max) { try self.run($0, share: share) }
        return Shrunk(run: try shrinker.shrink(), isComplete: shrinker.isComplete)
    }

    /// Writes a shrunk run to a file, after repeating it exactly as a replay will.
    /// - Parameter path: nil for the default.
    /// - Returns: the file's path.
    package func save(_ run: Shrinker.Run, to path: String?) throws -> String {
        let last = Experiment(seed: run.seed, plan: ChoicePlan(script: run.script))
        let outcome = try count(pool.run([last]))[0]
        guard outcome.digest == run.outcome.digest else {
            throw CommandError(
                "the run of \(name) changed when it was repeated. Check your code for nondeterminism.")
        }
        let path = path ?? RunFile.usualPath(of: test)
        do {
            try file(of: run).writeWithFolder(to: path)
        } catch {
            throw CommandError("\(path) can't be written: name another file with --to.", status: 2)
        }
        return path
    }

    func file(of run: Shrinker.Run) -> RunFile {
        RunFile(
            test: test, rule: (run.outcome.failure ?? failure).rule, seed: run.seed, choices: run.script,
            profile: profile, kit: .current)
    }

    /// Records a saved run.
    func record(_ run: Shrinker.Run, savedIn path: String) throws -> Data {
        try recordRun(of: test, seed: "\(run.seed)", in: bundle, shrunk: path, environment: environment, note)
    }
}
