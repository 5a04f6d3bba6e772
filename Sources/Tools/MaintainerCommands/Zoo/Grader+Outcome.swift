import Foundation

extension Grader {
    /// Runs some tests on all cores.
    /// - Parameter progress: receives the number of results so far, about once a second.
    func outcome(of tests: [String], environment: [String: String], progress: (Int) -> Void = { _ in }) throws
        -> RunResults
    {
        let cores: Int = ProcessInfo.processInfo.activeProcessorCount
        let runs: [Run] = try start(tests, processes: cores, environment: environment)
        defer { for run in runs { run.kill() } }
        for polls in 1... {
            if runs.allSatisfy(\.isOver) || Interruption.isAsked { break }
            if polls.isMultiple(of: 100) { progress(runs.flatMap(\.resultsSoFar).count) }
            usleep(10_000)
        }
        return try finish(runs, environment: environment)
    }
}
