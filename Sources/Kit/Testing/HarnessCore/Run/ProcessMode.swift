import Experiments
import Foundation

/// What this process does with its tests.
package enum ProcessMode {
    /// Runs, scores and reports them.
    case grading
    /// Makes runs for its parent.
    case worker
    /// Writes what they are worth to a file, and runs nothing.
    case survey(path: String)
    /// Lets `labs play` drive a run.
    case play(any PlayHook.Type)
    /// Makes the runs that `labs` asks for.
    case experiments
    /// Records one run for `labs checkoff`.
    case capture(Experiment)

    /// Makes a process a worker. Its value is the number of workers.
    package static let workerVariable: String = "LAB_SHARE"

    package init(_ variables: [String: String]) {
        if let path = variables[SurveyLine.variable], !path.isEmpty {
            self = .survey(path: path)
        } else if variables["LAB_PLAYING"] == "1", let host = NSClassFromString("Play.PlayHost") as? any PlayHook.Type {
            // The class is looked up by name, because most graders are built without it.
            self = .play(host)
        } else if variables["LAB_EXPERIMENTS"] == "1" {
            self = .experiments
        } else {
            self = variables[Self.workerVariable, default: ""].isEmpty ? .grading : .worker
        }
    }
}

/// Runs instead of a test when `labs play` has started the graders.
package protocol PlayHook: Sendable {
    /// Answers requests until standard input is closed.
    static func serve(rubric: Rubric, series: (Judge) -> Series)
}
