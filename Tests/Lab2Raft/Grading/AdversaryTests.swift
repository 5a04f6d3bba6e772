import Experiments
import Lab2Raft
import Sampling
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading

final class AdversaryTests: XCTestCase {
    private func run<Peer: RaftPeer>(_ type: Peer.Type, _ experiment: Experiment, stage: Stage = .persistence)
        -> Experiments.Outcome
    {
        let target = RaftCluster<Peer>.searchTarget(stage: stage)
        return SearchTarget.scenario(among: [target], seed: experiment.seed, judge: .strict).run(experiment)
    }

    private func events(stage: Stage) -> String {
        (UInt64(1)...sampleSize(8, of: 30)).flatMap { seed in
            var experiment = Experiment(seed: seed)
            experiment.events = 1024
            return run(Raft.self, experiment, stage: stage).events
        }.joined(separator: "\n")
    }

    /// The adversary submits no commands before 2B, which adds the log, and crashes no server before 2C, which adds
    /// persistence.
    func testEachStageGetsOnlyItsOwnFaults() {
        let first = events(stage: .election)
        let second = events(stage: .replication)
        let third = events(stage: .persistence)
        XCTAssertEqual([first, second, third].map { $0.contains("applies") }, [false, true, true])
        XCTAssertEqual([first, second, third].map { $0.contains("crashes") }, [false, false, true])
    }

    func testRecordedChoicesRepeatARun() {
        for seed: UInt64 in 1...5 {
            var experiment = Experiment(seed: seed)
            let plain = run(Raft.self, experiment)
            experiment.wantsScript = true
            let script = run(Raft.self, experiment).script
            XCTAssertNil(plain.failure)
            XCTAssertEqual(
                run(Raft.self, Experiment(seed: seed, plan: ChoicePlan(script: script))).digest, plain.digest)
        }
    }
}
