import Experiments
import Foundation

/// Where `labs` lets a test run again and again with changed choices. It writes an experiment to the standard input, a
/// line of JSON, and reads what came of it from the standard error stream, until it closes its end. One process runs
/// many: to start it takes longer than most runs.
///
/// Whatever lab code does to this process, `labs` lives on and starts another.
struct ExperimentBench {
    /// What makes the process one.
    static let variable = "LAB_EXPERIMENTS"

    /// That of this process; nil if it grades in the ordinary way.
    static let current: ExperimentBench? =
        ProcessInfo.processInfo.environment[variable] == "1" ? ExperimentBench() : nil

    /// Runs a test as long as somebody asks.
    func serve(_ run: (Experiment) -> Outcome) {
        var orders = LineReader(.standardInput)
        var spent = clock()
        while let order = orders.next() {
            guard let experiment = try? JSONDecoder().decode(Experiment.self, from: order) else { return }
            var result = run(experiment)
            let now = clock()
            (result.processorTime, spent) = (Double(now - spent) / Double(CLOCKS_PER_SEC), now)
            guard let outcome = try? JSONEncoder().encode(result) else { return }
            // Lab code may have written there, too, and left its line open.
            try? FileHandle.standardError.write(contentsOf: Data("\n".utf8) + outcome + Data("\n".utf8))
        }
    }
}
