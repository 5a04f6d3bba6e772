import CPlatform
import Experiments
import Foundation
import Simulation

// `LAB_SHRINK=1` does for `swift test` what `labs shrink` does, which another package cannot build.
extension GradedTest {
    /// Shrinks the run of the first seed that fails. From then on, the process replays the result.
    func shrinkFirstFailure(of series: Series) {
        let environment: LabEnvironment = .current
        let method: Substring = TestName(name).method
        let kit: KitVersion = RecordFiles.kit
        Reporter.remark("Looking for a failure of \(method), and shrinking it. This can take a minute.")
        // A changed run may crash, which must not count as the test's failure.
        let output: Data? = ForkedCopy.output { descriptor in
            alarm(600)
            quorum_limit_memory(4 << 30)
            guard let run = environment.seeds.lazy.compactMap({ Self.shrunkRun(of: series, seed: $0) }).first else {
                return
            }
            let file: RunFile = RunFile(
                test: name, rule: run.outcome.failure?.rule ?? "", seed: run.seed, choices: run.script,
                profile: environment.profile, kit: kit)
            try? FileHandle(fileDescriptor: descriptor).write(contentsOf: JSONEncoder().encode(file))
        }
        guard let output else { return Reporter.remark("note: a run crashed or blocked, so nothing was shrunk.") }
        guard let run = try? JSONDecoder().decode(RunFile.self, from: output) else {
            return Reporter.remark("note: no run of \(method) fails, so there is nothing to shrink.")
        }
        let path: String = ".labs/runs/\(name.replacing("/", with: ".")).json"
        do { try run.writeWithFolder(to: path) } catch {
            return Reporter.remark("error: \(path) can't be written, so the run is not shrunk.")
        }
        Reporter.remark("The shrunk run is saved in \(path).")
        LabEnvironment.shrunk = (path, run)
    }

    /// Nil if the seed passes.
    private static func shrunkRun(of series: Series, seed: UInt64) -> Shrinker.Run? {
        var first: Experiment = Experiment(seed: seed)
        first.wantsScript = true
        first.isSeries = true
        let original: Outcome = series.run(first)
        guard original.failure != nil else { return nil }
        var shrinker: Shrinker = Shrinker(seed: original.seed ?? seed, original: original) { $0.map(series.run) }
        return try? shrinker.shrink()
    }
}
