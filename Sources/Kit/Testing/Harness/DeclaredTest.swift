import Experiments
import Foundation
import KitSupport
import RunRecord

/// A scenario as its test declares it. Each `ProcessMode` has an entry of its own, which takes this value.
struct DeclaredTest {
    /// `Target.Class/method`.
    let name: String
    let source: SourceLine
    let rubric: Rubric
    let declaredPoints: Int
    /// See `Judge.namedRequirements`.
    let namedRequirements: [String]
    /// Whether this is the test's first scenario. Workers and captures concern no other.
    let isFirst: Bool
    let assertions: Assertions
    let pins: [Pin]
    let mistakeInPins: LabFailure?
    /// What `labs compare` measures instead of running the test.
    let cluster: any Cluster.Type
    let makeSeries: (Judge) -> Series

    private var environment: LabEnvironment { .current }

    // MARK: - Its runs

    /// - Parameter pin: replaces the seeds that the environment asks for.
    func runner(for pin: Pin? = nil) -> SeedRunner {
        let seeds: [UInt64] = pin.map { [$0.seed] } ?? environment.seeds
        var context = RunContext(replay: pin?.saved ?? environment.replay)
        context.labelsOutput = seeds.count == 1
        context.didFail = RunningTest.announce
        context.serviceDidPass = Explainer.checkHints
        var judge = Judge(test: name, rubric: rubric, profile: context.replay?.run.profile ?? environment.profile)
        judge.namedRequirements = namedRequirements
        judge.isOutsideKit =
            cluster == CustomCluster.self && !source.file.hasPrefix(LabEnvironment.kit + "/Tests/")
            && !environment.isGradingSubmission
        var series: Series = mistake(for: judge).map { Series(failingWith: $0, judge: judge) } ?? makeSeries(judge)
        series.context = context
        return SeedRunner(series: series, seeds: seeds, judge: judge, isShared: isFirst, assertions: assertions)
    }

    private func mistake(for judge: Judge) -> LabFailure? {
        if let mistake = judge.mistakeInNames { return .mistake(mistake, in: "isAbout(_:)") }
        // Shrinking is how a pinned file that is missing or stale is made again.
        if let mistakeInPins, !environment.shrinks, environment.replay == nil { return mistakeInPins }
        // Grading chooses its own seeds, so a pin would count at home but not in a grade.
        guard !pins.isEmpty, !judge.isOutsideKit, !TestName.isOwn(name) else { return nil }
        return .mistake("a test that gives points cannot pin runs. Script the situation instead.", in: "pin")
    }

    // MARK: - Whether it counts

    /// Nil if the profile or the course leaves the test out.
    var points: Int? {
        if isExempt { return nil }
        return TestName.isOwn(name) ? 0 : environment.course.points(of: TestName(name), usually: pointsInProfile)
    }

    /// What leaves the test out, if it has no `points`.
    var excluder: String {
        if isExempt { return "the set of tests for this \(word: .solution)" }
        return pointsInProfile == nil ? "the profile \(environment.profile.rawValue)" : "the course"
    }

    private var pointsInProfile: Int? {
        rubric.points(of: TestName(name), declared: declaredPoints, in: environment.profile)
    }

    /// Whether the solution need not be able to run it.
    var isExempt: Bool { ProgramTraits.current.lacks.leavesOut(test: name) }
}

extension Series {
    /// The runs of a test whose cluster cannot be created.
    init(failingWith failure: LabFailure, judge: Judge) {
        self.init(retries: false) { _ in
            Scenario(CustomCluster.self, (), timeLimit: .seconds(1), judge: judge) { _ in throw failure }
        }
    }
}
