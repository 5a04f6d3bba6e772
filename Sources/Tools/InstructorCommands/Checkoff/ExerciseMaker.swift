import Experiments
import Foundation
import GradePolicy
import Grading
import RunRecord
import Weaving

/// Tries mistakes in a submission until two of them make exercises. Each is built, checked and run like a submission.
struct ExerciseMaker {
    struct Result {
        var exercises: [Exercise] = []
        /// Why there are fewer than two.
        var lack: String?
        /// Whether a repeated command can rely on it. A build is quick to repeat, and may have met a busy machine.
        var isFinal: Bool = false
    }

    /// Why some code cannot run.
    private struct Obstacle: Error { let sentence: String }

    private static let mostTries: Int = 24
    /// A violation of safety makes a better exercise than a stall, so the search goes on for one until this try.
    private static let choosyTries: Int = 10
    /// A mutant meets the shortest tests, up to this many RPCs in all. A longer run would not fit on a page anyway.
    private static let mostRPCs: Int = 30_000
    /// Shrinking hardly shortens a stall, so a long one is not worth recording.
    private static let mostRPCsOfStall: Int = 1200

    private let options: CheckoffOptions
    private let builder: KitBuilder
    private let screen: Screen?
    private let choice: MistakeChoice
    private let tests: [String]

    init(_ options: CheckoffOptions, labs: [CourseLab]) throws {
        self.options = options
        let (builder, notes): (KitBuilder, [String]) = try KitBuilder.opened(for: options, labs: labs)
        for sentence in notes { note("note: \(sentence)") }
        self.builder = builder
        screen = try builder.screen(for: options)
        let exam: Exam = builder.exam(of: options.profile, in: .current).limited(to: options.labs)
        tests = exam.tests.filter { !$0.isHidden }.map(\.name)
        guard !tests.isEmpty else {
            throw Problem(
                "\(options.lab) has no public tests in \(options.profile.rawValue): choose another --profile.")
        }
        choice = MistakeChoice(labs: options.changed, mutator: absolute(options.home) + "/mutator", builder: builder)
        try MutatorProgram.build(at: choice.mutator)
        guard try builder.sandbox.output(ofTool: [choice.mutator, "--edits"], isGivenUp: { false }) != nil else {
            throw Problem("\(choice.mutator) does not run. If the toolchain has changed, delete that file.")
        }
    }

    /// - Parameters:
    ///   - used: the places that earlier attempts have changed.
    ///   - title: what the progress calls the submission.
    func exercises(from submission: Submission, dice: CheckoffDice, avoiding used: Set<String>, title: String) throws
        -> Result
    {
        let progress: ProgressNote = ProgressNote()
        defer { progress.end() }
        progress.sayAndLog("\(title): testing the submission")
        do { _ = try graders(of: submission) } catch let obstacle as Obstacle {
            // The machine may have broken, which must not be stored as the submission's fault.
            try builder.runSelfTest()
            return Result(lack: obstacle.sentence)
        }
        let original: SandboxedGraders = graders(in: try SubmissionBuilder(in: builder).setAside())
        let mistakes: [Mistake]? = try choice.mistakes(in: submission, dice: dice)
        let seed: UInt64 = dice.number(for: "runs") >> 16
        guard let passes = try passes(of: original, seed: seed) else {
            try builder.runSelfTest()
            return Result(lack: "it fails its tests: at least half of the \(tests.count).", isFinal: true)
        }
        guard let mistakes else { return Result(lack: "the mutator cannot read its files.") }
        let batches: [[String]] = batches(of: passes)
        var found: [Exercise] = []
        var tries: Int = 0
        for mistake in mistakes where !used.contains(mistake.place) {
            // A student who has seen the first exercise should learn nothing about the spare.
            guard !found.contains(where: { $0.mistake.isNear(mistake) && $0.isUnsafe }) else { continue }
            tries += 1
            let state: String = found.count < 2 ? "\(found.count) of 2 exercises found" : "to find a better exercise"
            progress.sayAndLog("\(title): trying change \(tries), \(state)")
            let needsStall: Bool = found.count < 2 && !found.contains { $0.mistake.isNear(mistake) }
            if var new = try exercise(with: mistake, in: submission, original, batches, seed, takesStall: needsStall) {
                new.ownFailures = tests.filter { test in !passes.contains { $0.test == test } }
                found.removeAll { $0.mistake.isNear(mistake) }
                found.insert(new, at: new.isUnsafe ? found.count(where: \.isUnsafe) : found.count)
            }
            let isEnough: Bool = found.count(where: \.isUnsafe) == 2 || found.count >= 2 && tries >= Self.choosyTries
            if isEnough || tries == Self.mostTries { break }
        }
        if found.count < 2 { try builder.runSelfTest() }
        let lack: String =
            "it has no \(found.isEmpty ? "" : "other ")suitable mutant: "
            + "it was tried with \(counted(tries, "change"))."
        return Result(exercises: Array(found.prefix(2)), lack: found.count < 2 ? lack : nil, isFinal: true)
    }

    // MARK: - Building and running

    /// - Throws: `Obstacle` if grading would not run the code either.
    private func graders(of submission: Submission) throws -> SandboxedGraders {
        do {
            let program: RunProgram = try SubmissionBuilder(in: builder).build(
                submission, seconds: 300, progress: { _ in }, isGivenUp: { Interruption.isAsked })
            try Interruption.check()
            if let screen, let finding = try builder.screening.findings(in: submission, by: screen).first {
                throw Obstacle(sentence: "it is refused: \(finding.sentence)")
            }
            return graders(in: program)
        } catch let failure as BuildFailure {
            try Interruption.check()
            throw Obstacle(sentence: failure.sentence)
        } catch let refusal as Refusal {
            try Interruption.check()
            throw Obstacle(sentence: "it is refused: \(refusal.sentence)")
        }
    }

    private func graders(in program: RunProgram) -> SandboxedGraders {
        SandboxedGraders(program: program, sandbox: builder.sandbox, profile: options.profile)
    }

    /// The results of the tests that pass; nil once half of all tests have failed.
    private func passes(of graders: SandboxedGraders, seed: UInt64) throws -> [ResultLine]? {
        var passes: [ResultLine] = []
        var rest: [String] = tests
        var isOneByOne: Bool = false
        func isHopeless(after results: [ResultLine]) -> Bool {
            2 * (tests.count - rest.count - passes.count + results.count { !$0.passed }) >= tests.count
        }
        // A crash ends the process, so the other tests get a new one.
        while !rest.isEmpty, !isHopeless(after: []) {
            let batch: [String] = isOneByOne ? [rest[0]] : rest
            let results: [ResultLine] = try graders.results(of: batch, seed: seed, until: isHopeless)
            passes += results.filter(\.passed)
            rest.removeAll(where: (isOneByOne ? batch : results.map(\.test)).contains)
            // A process that gives no result does not say which test it was in.
            isOneByOne = isOneByOne || results.isEmpty
        }
        return isHopeless(after: []) ? nil : passes
    }

    /// The shortest of the tests that pass, part by part. The earliest part that fails has the simplest runs.
    private func batches(of passes: [ResultLine]) -> [[String]] {
        var room: Int = Self.mostRPCs
        let shortest: [String] = passes.sorted { ($0.rpcs, $0.test) < ($1.rpcs, $1.test) }.prefix { line in
            defer { room -= min(max(line.rpcs, 0), Self.mostRPCs) }
            return room > 0
        }.map(\.test)
        return Dictionary(grouping: shortest) { TestName($0).coursePart }.sorted { $0.key < $1.key }.map(\.value)
    }

    // MARK: - One mistake

    /// Nil unless the mistake makes a test fail in a short run that the original passes.
    private func exercise(
        with mistake: Mistake, in submission: Submission, _ original: SandboxedGraders, _ batches: [[String]],
        _ seed: UInt64, takesStall: Bool
    ) throws -> Exercise? {
        let lines: [String] = mistake.applied(to: Mistake.lines(of: submission.files[mistake.file] ?? Data()))
        let contents: Data = Data(lines.joined(separator: "\n").utf8)
        let mutant: SandboxedGraders
        do { mutant = try graders(of: submission.replacing(mistake.file, with: contents)) } catch is Obstacle {
            return nil
        }
        // A stall does not end the search at once, because another test may show a violation of safety.
        func isEnough(_ results: [ResultLine]) -> Bool {
            let failures: [Citation] = results.compactMap(\.failure?.citation).filter { !$0.severity.isSlip }
            return failures.count >= 4 || failures.contains { $0.severity == .safety || !Exercise.shows($0) }
        }
        var results: [ResultLine] = []
        for batch in batches where !isEnough(results) {
            results += try mutant.results(of: batch, seed: seed) { [results] in isEnough(results + $0) }
        }
        let failed: [ResultLine] = results.filter { $0.failure.map { Exercise.shows($0.citation) } == true }
        let stall: ResultLine? =
            takesStall ? failed.filter { $0.rpcs <= Self.mostRPCsOfStall }.min { $0.rpcs < $1.rpcs } : nil
        guard let test = (failed.first { $0.failure?.severity == .safety } ?? stall)?.test else { return nil }
        var request: Experiment = Experiment(seed: seed)
        request.isSeries = true
        guard let run = try mutant.capture(request, of: test), Exercise.failure(of: run) != nil,
            !run.experiment.isSeries, let twin = try original.capture(run.experiment, of: test), twin.isPassed
        else { return nil }
        return Exercise(mistake, in: lines, test: test, run: run, without: twin)
    }
}

extension Mistake {
    fileprivate func isNear(_ other: Mistake) -> Bool { file == other.file && function == other.function }
}
