import Experiments
import Foundation
import KitSupport

/// Runs a test repeatedly for `labs`. It reads each experiment from standard input as a line of JSON, and writes the
/// outcome to standard error. One process runs many experiments, because starting it takes longer than most runs.
///
/// If lab code crashes this process, `labs` starts another.
enum ExperimentBench {
    /// Runs experiments until standard input is closed.
    static func serve(_ test: DeclaredTest) {
        let series: Series = test.runner().series
        // A solution's `exit` must look like a crash, and not like a test that does not exist.
        atexit { if CurrentRun.world != nil { abort() } }
        let orders = LineReader(.standardInput)
        var spent = clock()
        while let order = orders.next() {
            guard let experiment = try? JSONDecoder().decode(Experiment.self, from: order) else { return }
            var result: Outcome =
                experiment.isMeasured ? Meter.run(experiment, against: test.cluster) : series.run(experiment)
            let now = clock()
            result.processorTime = Double(now - spent) / Double(CLOCKS_PER_SEC)
            spent = now
            guard let outcome = try? JSONEncoder().encode(result) else { return }
            // Lab code may have left an unfinished line on this stream.
            try? FileHandle.standardError.write(contentsOf: Data("\n".utf8) + outcome + Data("\n".utf8))
        }
    }
}
