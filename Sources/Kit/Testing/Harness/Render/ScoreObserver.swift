import RunRecord
import BuildLayout
import Foundation
import KitSupport
import XCTest

/// Sends the score to the reporter when all tests are over.
final class ScoreObserver: NSObject, XCTestObservation {
    /// Says what has excluded a test, and what to do; nil if no test was excluded. Only the tests' thread uses it.
    nonisolated(unsafe) static var exclusion: String?

    /// Call this once in a process.
    static func install() { XCTestObservationCenter.shared.addTestObserver(ScoreObserver()) }

    func testBundleDidFinish(_ testBundle: Bundle) {
        Workers.current.end()
        if ScoreRelay.current == nil { Self.reportScore(isOver: true, races: RacePass.current) }
        // XCTest does not know about the test that crashed the process before this one.
        if CrashNote.inherited != nil { exit(1) }
    }

    /// - Parameter isOver: whether all tests that were asked for have run.
    static func reportScore(isOver: Bool, races: RacePass? = nil) {
        let environment = LabEnvironment.current
        let all: [Gradebook.Entry] = Gradebook.current.withLock { $0.entries }
        let entries: [Gradebook.Entry] = all.filter(\.isScored)
        var course = environment.course
        // Scale a part's points only if all of its tests ran, because a scaled partial score would be misleading.
        course.partPoints = course.partPoints.filter { part, _ in
            isOver && entries.first { $0.part == part }.map { SelectedTests.isPicked($0.test) } == false
        }
        // The answer needs the list of all tests, and changes nothing for a single test outside the labs.
        let first: Gradebook.Entry? = entries.count == 1 && LabName(entries[0].part) == nil ? nil : entries.first
        let isPicked: Bool =
            isOver && !environment.isGradingSubmission && first.map { SelectedTests.isPicked($0.test) } == true
        let solution: String = ProcessInfo.processInfo.environment["LAB_SOLUTION", default: ""]
        let isOwn: Bool = solution.isEmpty || solution.split(separator: "/").filter { $0 != "." } == ["Labs"]
        let isShrunk: Bool = Gradebook.current.withLock { $0.shrunkRun != nil }
        let seeds: Int = isShrunk || FirstPass.current.hasFailed ? 1 : environment.seeds.count
        var summary = Summary(
            entries: entries, seeds: seeds, profile: environment.profile,
            safetyCap: environment.safetyCap, course: course, isPicked: isPicked, isOver: isOver,
            isHandedIn: isOwn && TestedProgram.command == nil, otherSolution: isOwn ? nil : solution,
            stopsEarly: environment.failures != nil && !environment.isGradingSubmission)
        if FirstPass.current.hasFailed { summary.seedsIfPassed = environment.seeds.count }
        summary.races = races
        summary.ownEntries = all.filter { !$0.isScored }
        if !environment.isGradingSubmission, !entries.isEmpty {
            summary.unselected = SelectedTests.unselected(in: Set(entries.compactMap { LabName.lab(of: $0.part) }))
            summary.step = StepSelection.number
            summary.linksAllParts =
                CommandSetup.ofTests.layout?.system == .swiftbuild
                && ProcessInfo.processInfo.environment["LAB_ONLY", default: ""].isEmpty
            summary.page = LabPage.of
        }
        guard !Reporter.scoreIsKnown(summary) else { return }
        if let replay = environment.replay, all.isEmpty {
            if ParallelRun.current?.tests.contains(replay.run.test) == true { return }
            Reporter.remark("error: \(replay.file) is a run of \(replay.run.test), which was not among these tests.")
            _exit(2)
        } else if let exclusion {
            Reporter.remark("error: \(exclusion)")
            _exit(2)
        }
    }
}
