import Experiments
import Foundation
import KitSupport

/// `LAB_SHRINK=1` does for `swift test` what `labs shrink` does, which another package cannot build.
struct Shrinking {
    let test: String
    let series: Series

    /// Shrinks the run of the first seed that fails, and saves the result.
    func run() -> Pin? {
        let method: Substring = TestName(test).method
        Reporter.remark("Looking for a failure of \(method), and shrinking it. This can take a minute.")
        for seed in LabEnvironment.current.seeds {
            Progress.willShrink("looking for a failure with seed \(LabEnvironment.name(ofSeed: seed))")
            var first: Experiment = Experiment(seed: seed)
            first.wantsScript = true
            first.isSeries = true
            guard let original = ForkedExperiments.outcomes(of: [first], in: series, seconds: 600)?.first else {
                Reporter.remark(
                    "note: seed \(LabEnvironment.name(ofSeed: seed)) ends the process or never ends, so it cannot be "
                        + "shrunk. Throw an error from run() instead of trapping.")
                return nil
            }
            if original.failure != nil { return shrink(original, seed: original.seed ?? seed) }
        }
        Reporter.remark("note: no run of \(method) fails, so there is nothing to shrink.")
        return nil
    }

    private func shrink(_ original: Outcome, seed: UInt64) -> Pin? {
        let path: String = ".labs/runs/\(test.replacing("/", with: ".")).json"
        Reporter.remark("The smallest run so far is kept in \(path), so you can interrupt at any time.")
        func save(_ run: Shrinker.Run) -> RunFile? {
            Progress.willShrink("shrinking: \(run.outcome.eventCount) of \(original.eventCount) events are left")
            let file: RunFile = RunFile(
                test: test, rule: run.outcome.failure?.rule ?? "", seed: run.seed, choices: run.script,
                profile: LabEnvironment.current.profile, kit: RecordFiles.kit)
            return (try? file.writeWithFolder(to: path)).map { file }
        }
        let experiments: ForkedExperiments = ForkedExperiments(of: series, seed: seed)
        var shrinker: Shrinker = Shrinker(seed: seed, original: original) { batch in
            Progress.showIfDue()
            return try experiments.run(batch)
        }
        shrinker.didShrink = { _ = save($0) }
        guard let best = try? shrinker.shrink(), let file = save(best) else {
            Reporter.remark("error: \(path) can't be written, so the run is not shrunk.")
            return nil
        }
        if experiments.isOutOfTime {
            Reporter.remark("note: shrinking has used its \(ForkedExperiments.budget) s of processor time.")
        }
        Reporter.remark(
            "The shrunk run is saved in \(path). It has \(best.outcome.eventCount) of \(original.eventCount) events.")
        return Pin(file, at: path)
    }
}
