import Foundation
import XCTest

/// Prints the summary when all tests are over.
final class ScoreObserver: NSObject, XCTestObservation {
    /// How many tests were left out because the profile does not have them. Only the tests' thread uses it.
    nonisolated(unsafe) static var leftOut: Int = 0

    /// Begins its work, once in a process.
    static func install() { XCTestObservationCenter.shared.addTestObserver(ScoreObserver()) }

    func testBundleDidFinish(_ testBundle: Bundle) {
        Workers.current.end()
        if ScoreRelay.current == nil { Self.printScore(isOver: true) }
        // XCTest does not know about the test that crashed the process before this one.
        if Journal.inherited != nil { exit(1) }
    }

    /// - Parameter isOver: whether all tests that were asked for have run.
    static func printScore(isOver: Bool) {
        let environment = LabEnvironment.current
        let summary = Summary(
            entries: Gradebook.current.withLock { $0.entries }, seeds: environment.seeds.count,
            profile: environment.profile, safetyCap: environment.safetyCap, isOver: isOver)
        if let text = summary.text {
            print(text)
        } else if let replay = environment.replay {
            print("error: \(replay.file) is a run of \(replay.run.test), which was not among these tests.")
        } else if leftOut > 0 {
            print(
                "error: the profile \(environment.profile.label) has none of these tests: unset LAB_PROFILE, or run a "
                    + "test by its name.")
            fflush(nil)
            _exit(2)
        }
        fflush(nil)
    }
}
