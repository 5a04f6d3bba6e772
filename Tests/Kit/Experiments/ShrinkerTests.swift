import Experiments
import Simulation
import XCTest

/// Tests the shrinker on synthetic runs that consist only of random choices.
final class ShrinkerTests: XCTestCase {
    private let failure = Outcome.Failure(rule: "twoLeaders", message: "")

    /// Shrinks a synthetic run, which has one event per choice and fails if its choices meet a condition.
    private func shrink(
        _ lists: [String: [UInt64]], while fails: @escaping (ChoiceScript) -> Bool
    ) throws -> Shrinker.Run {
        var script = ChoiceScript()
        for (name, list) in lists { script[name] = list }
        let steps = { (script: ChoiceScript) in 10 + script.lists.values.reduce(0) { $0 + $1.count } }
        let original = Outcome(failure: failure, steps: steps(script), eventCount: steps(script), script: script)
        var shrinker = Shrinker(seed: 1, original: original) { [failure] experiments in
            experiments.map { experiment in
                let script = experiment.plan.script ?? ChoiceScript()
                let count = steps(script)
                return Outcome(
                    failure: fails(script) ? failure : nil, steps: count, eventCount: count, script: script)
            }
        }
        return try shrinker.shrink()
    }

    func testIrrelevantChoicesAreRemoved() throws {
        let noise = (1...200).map { UInt64($0 % 7) }
        let smallest = try shrink(["network loses request 0 1": noise, "test of 20": noise, "scheduler job 2": noise]) {
            $0["test of 20"].contains(3) && $0["scheduler job 2"].contains(1)
        }
        XCTAssertEqual(smallest.script.lists, ["scheduler job 2": [1], "test of 20": [3]])
    }

    func testTheSearchSaysWhenItsBudgetRanOut() throws {
        let original = Outcome(failure: failure, steps: 500_000, eventCount: 100_000, script: ChoiceScript())
        var count = 0
        var shrinker = Shrinker(seed: 1, original: original, steps: 1_200_000) { experiments in
            count += experiments.count
            return experiments.map { _ in original }
        }
        XCTAssertEqual(try shrinker.shrink().outcome.eventCount, 100_000)
        XCTAssertLessThan(count, 8)
        XCTAssertFalse(shrinker.isComplete)
    }

    /// Shrinks a run of 40 commands on 5 servers. The failure requires only the 8th command and 3 servers.
    private func leaveOut(isOfRule: Bool) throws -> Shrinker.Run {
        let failure = Outcome.Failure(rule: "twoLeaders", message: "", isOfRule: isOfRule)
        let spare = ["without commands": Spare(count: 40, most: 1), "without servers": Spare(count: 1, most: 4)]
        func outcome(of script: ChoiceScript) -> Outcome {
            let commands = (0..<40).count { script["without commands", $0] == 0 }
            let servers = 5 - Int(script["without servers", 0])
            let fails = script["without commands", 7] == 0 && servers >= 3
            return Outcome(
                failure: fails ? failure : nil, steps: 100, eventCount: commands + servers, script: script, spare: spare
            )
        }
        var shrinker = Shrinker(seed: 1, original: outcome(of: ChoiceScript())) { experiments in
            experiments.map { outcome(of: $0.plan.script ?? ChoiceScript()) }
        }
        return try shrinker.shrink()
    }

    func testUnneededCommandsAndServersAreRemoved() throws {
        let smallest = try leaveOut(isOfRule: true)
        XCTAssertEqual(smallest.outcome.eventCount, 1 + 3)
        XCTAssertEqual(smallest.script["without servers"], [2])
    }

    /// An assertion in a test's script is valid only if no command or server is removed.
    func testFailedTestExpectationKeepsAllCommandsAndServers() throws {
        XCTAssertEqual(try leaveOut(isOfRule: false).outcome.eventCount, 45)
    }

    func testShrinkingTurnsNoCrashIntoAnother() throws {
        func crash(_ message: String, steps: Int) -> Outcome {
            Outcome(failure: .init(rule: "crashed", message: message), steps: steps, script: ChoiceScript())
        }
        for (message, steps) in [("S2: KeyError", 100), ("S2: IndexError", 5)] {
            var original = crash("S1: IndexError", steps: 100)
            original.script?["test of 20"] = [1]
            var shrinker = Shrinker(seed: 1, original: original) { $0.map { _ in crash(message, steps: 5) } }
            XCTAssertEqual(try shrinker.shrink().outcome.steps, steps)
        }
    }

    func testShrinkingPreservesFailureKind() throws {
        let original = Outcome(failure: failure, steps: 100, script: ChoiceScript())
        var shrinker = Shrinker(seed: 1, original: original) { experiments in
            experiments.map { _ in
                Outcome(failure: Outcome.Failure(rule: "crashed", message: ""), steps: 5, script: ChoiceScript())
            }
        }
        XCTAssertEqual(try shrinker.shrink().outcome.steps, 100)
    }
}
