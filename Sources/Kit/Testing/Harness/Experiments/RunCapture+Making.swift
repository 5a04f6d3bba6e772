import CPlatform
import Experiments
import Foundation
import Simulation

extension RunCapture {
    /// The shrinker's budget. Most of its gains come early, and a class has many runs to shrink.
    private static let shrinkingSteps: Int = 250_000

    /// Makes a run, and writes its capture to `LAB_RESULTS`.
    /// - Parameter request: with `isSeries`, the failing run of that seed is shrunk, and nothing is written if there is
    ///   none. Otherwise it is repeated, and its properties are followed until `end`.
    static func send(_ request: Experiment, of test: DeclaredTest) {
        guard test.isFirst else { return }
        guard var experiment = request.isSeries ? shrunk(request, of: test.runner().series) : request else { return }
        let seed: UInt64 = experiment.seed
        let file: RunFile = RunFile(
            test: test.name, rule: "", seed: seed, choices: experiment.plan.script,
            profile: LabEnvironment.current.profile,
            kit: nil)
        let series: Series = test.runner(for: Pin(file, at: "")).series
        let result: RunResult = Explainer(series: series).record(seed: seed)
        let lines: [String] = (result.fullRecord(of: test.name) ?? []).split(separator: UInt8(ascii: "\n"))
            .prefix(mostLines).map { String(decoding: $0, as: UTF8.self) }
        let end: UInt64 = request.end ?? result.nanoseconds(result.virtualSeconds)
        experiment.end = end
        let isWanted: Bool = !request.isSeries || lines.count < mostLines
        let capture: RunCapture = RunCapture(
            experiment: experiment, isPassed: result.failure == nil, lines: lines,
            changes: isWanted ? changes(in: series.scenario(seed), seed: seed, until: end) : nil)
        guard let path = LabEnvironment.current.results, let data = try? JSONEncoder().encode(capture),
            let output = FileHandle(forWritingAtPath: path)
        else { return }
        try? output.write(contentsOf: data + Data("\n".utf8))
    }

    private static func shrunk(_ request: Experiment, of series: Series) -> Experiment? {
        var first: Experiment = request
        first.wantsScript = true
        let original: Outcome = series.run(first)
        guard original.failure != nil else { return nil }
        let seed: UInt64 = original.seed ?? request.seed
        var shrinker: Shrinker = Shrinker(
            seed: seed, original: original, steps: shrinkingSteps, run: ForkedExperiments(of: series, seed: seed).run)
        return (try? shrinker.shrink()).map { Experiment(seed: $0.seed, plan: ChoicePlan(script: $0.script)) }
    }

    /// Reading a property can crash, so a copy of the process makes this run.
    private static func changes(in scenario: any Runnable, seed: UInt64, until end: UInt64) -> [Change]? {
        let output: Data? = ForkedCopy.output { descriptor in
            alarm(0)
            quorum_limit_processor_time(60_000)
            var changes: [Change] = []
            var known: [Int: [String: String]] = [:]
            _ = scenario.run(seed: seed, choices: scenario.context.choices(seed: seed)) { world in
                world.simulator.schedule(EarlyEnd(of: world.simulator), at: VirtualTime(nanoseconds: end + 1))
                let didStep: ((Machine) -> Void)? = world.simulator.didStep
                world.simulator.didStep = { [unowned world] machine in
                    if machine.isRunning, let server = world.server(on: machine.number) {
                        let new: [String: String] = PropertyDump(of: server, named: machine.name, length: 20_000).values
                        let old: [String: String] = known.updateValue(new, forKey: machine.number) ?? [:]
                        let values: [String: String] = old.mapValues { _ in "" }.merging(new) { $1 }
                            .filter { old[$0] != $1 }
                        if !values.isEmpty {
                            changes.append(Change(time: world.now.nanoseconds, machine: machine.name, values: values))
                        }
                    }
                    didStep?(machine)
                }
            }
            try? FileHandle(fileDescriptor: descriptor).write(contentsOf: JSONEncoder().encode(changes))
        }
        return output.flatMap { try? JSONDecoder().decode([Change].self, from: $0) }
    }
}
