import Experiments
import Lab2Raft
import Simulation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// Tests recording, replaying and changing the random choices of a run with faults.
final class ChoiceTests: XCTestCase {
    private let scenario = Scenario(
        RaftCluster<Raft>.self, .init(servers: 5, stage: .persistence), isUnreliable: true, timeLimit: .seconds(60)
    ) { cluster in
        async let commands: Void = cluster.submitCommands(for: .seconds(3))
        try await cluster.run([.crashes, .messages], for: .seconds(3))
        try await commands
    }

    private func recorded(seed: UInt64) -> Outcome {
        var experiment = Experiment(seed: seed)
        experiment.wantsScript = true
        return scenario.run(experiment)
    }

    func testRecordingChoicesDoesNotChangeDigest() {
        for seed in 1...5 as ClosedRange<UInt64> {
            let outcome = recorded(seed: seed)
            XCTAssertNil(outcome.failure)
            XCTAssertEqual(outcome.digest, scenario.run(seed: seed).digest)
            XCTAssertGreaterThan(outcome.script?.oddChoices ?? 0, 100)
        }
    }

    func testRecordedChoicesReplayTheSameRun() {
        for seed in 1...5 as ClosedRange<UInt64> {
            let outcome = recorded(seed: seed)
            let again = scenario.run(Experiment(seed: seed, plan: ChoicePlan(script: outcome.script)))
            XCTAssertEqual(again.digest, outcome.digest)
            XCTAssertEqual(again.steps, outcome.steps)
        }
    }

    /// Reseeding at a step leaves the run unchanged before that step, and changes it afterwards.
    func testReseedingChangesOnlyLaterSteps() {
        let original = recorded(seed: 1)
        func digest(from turn: Int?, to end: Int) -> String {
            var experiment = Experiment(seed: 1)
            experiment.plan.turn = turn.map { ChoicePlan.Turn(step: $0, seed: 99) }
            experiment.steps = end
            return scenario.run(experiment).digest
        }
        let middle = original.steps / 2
        XCTAssertEqual(digest(from: middle + 1, to: middle), digest(from: nil, to: middle))
        XCTAssertNotEqual(digest(from: middle, to: original.steps), digest(from: nil, to: original.steps))
    }

    /// With default choices only, messages have the minimum delay, none is lost, and no server crashes at random.
    func testDefaultChoicesGiveShorterPassingRun() {
        // The scenario has no fault loop, because with minimal pauses that loop would never let time pass.
        let calm = Scenario(
            RaftCluster<Raft>.self, .init(servers: 5, stage: .persistence), isUnreliable: true, timeLimit: .seconds(60)
        ) { cluster in
            for number in 1...10 { try await cluster.agree(on: "command \(number)", servers: 5, retry: true) }
        }
        let outcome = calm.run(Experiment(seed: 1, plan: ChoicePlan(script: ChoiceScript())))
        XCTAssertNil(outcome.failure)
        XCTAssertLessThan(outcome.steps, calm.run(Experiment(seed: 1)).steps)
    }

    /// The script removes two servers and half of the commands. A removed server counts as crashed.
    func testScriptCanRemoveServersAndCommands() {
        let scenario = Scenario(
            RaftCluster<Raft>.self, .init(servers: 5, stage: .persistence), timeLimit: .seconds(60)
        ) { cluster in
            cluster.disconnect(4)
            for number in 1...10 { try await cluster.agree(on: "command \(number)", servers: 4, retry: true) }
            cluster.connect(4)
        }
        var whole = Experiment(seed: 1)
        whole.wantsScript = true
        let spare = scenario.run(whole).spare
        XCTAssertEqual(spare["without servers"], Spare(count: 1, most: 4))
        // Ten agreements in the body, plus the one that ends every scenario.
        XCTAssertEqual(spare["without agreements"], Spare(count: 11, most: 1))
        var less = whole
        less.plan.script = ChoiceScript()
        less.plan.script?["without servers"] = [2]
        less.plan.script?["without agreements"] = [1, 1, 1, 1, 1]
        let outcome = scenario.run(less)
        XCTAssertNil(outcome.failure)
        XCTAssertLessThan(outcome.eventCount, scenario.run(whole).eventCount / 2)
        XCTAssertEqual(outcome.script?["without servers"], [2])
    }

    /// If all messages are lost from some step on, the cluster cannot recover.
    func testTotalMessageLossMidRunPreventsRecovery() {
        let original = recorded(seed: 1)
        var experiment = Experiment(seed: 1)
        experiment.plan.turn = ChoicePlan.Turn(step: original.steps / 2, seed: 5, loss: 1)
        XCTAssertEqual(scenario.run(experiment).failure?.rule, "notRecovered")
    }
}
