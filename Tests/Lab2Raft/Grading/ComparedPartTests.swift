import Experiments
import Foundation
import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading

/// What `labs compare` leaves out when it is given a part.
final class ComparedPartTests: XCTestCase {
    override func tearDown() {
        SwitchedRaft.mistake = nil
        unsetenv(Conformance.partVariable)
    }

    private func measure(_ part: String?) -> Experiments.Outcome {
        var experiment: Experiment = Experiment(seed: 1)
        experiment.measuredPart = part
        return Meter.run(experiment, against: RaftCluster<SwitchedRaft>.self)
    }

    private func log(for part: String) -> DepartureLog {
        setenv(Conformance.partVariable, part, 1)
        return DepartureLog(names: [])
    }

    func testElectionsAreMeasuredWithoutReplication() {
        SwitchedRaft.mistake = .sendsNoEntries
        for part in ["Lab2A", "MIT3A"] {
            let outcome: Experiments.Outcome = measure(part)
            XCTAssertNil(outcome.failure)
            XCTAssertEqual(
                outcome.measured?.yardstick.figures.map(\.name),
                [Raft5.elect, Raft5.elect2, Raft5.idleRequests, Measured.memory])
            XCTAssertEqual(outcome.measured?.samples[Raft5.elect2]?.count, 3)
        }
        for part in [nil, "Lab3B"] {
            let outcome: Experiments.Outcome = measure(part)
            XCTAssertNotNil(outcome.failure)
            XCTAssertEqual(outcome.measured?.yardstick, Raft5.yardstick)
        }
    }

    func testTheRulesOfLaterPartsAreSkipped() {
        let rules: [PaperRule<Void>] = [13, 12, 7, 6].map { step in
            PaperRule("", step: step, for: .safety, "") { _ in "\(step)" }
        }
        for (part, first) in [("Lab2A", "6"), ("Lab2B", "12"), ("MIT3B", "12"), ("Lab2C", "13"), ("", "13")] {
            XCTAssertEqual(log(for: part).firstDeparture(of: (), from: rules)?.fact, first, part)
        }
    }

    func testTheNamesOfLaterPartsAreNotMissed() {
        for (part, names) in [("Lab2A", "term"), ("Lab2B", "term, entries")] {
            let log: DepartureLog = log(for: part)
            log.missing = [.term]
            let rule: PaperRule<Void> = PaperRule("", step: 8, for: .safety, "") { _ in throw PaperName.entries }
            XCTAssertNil(log.firstDeparture(of: (), from: [rule]))
            XCTAssertEqual(log.gap?.hasSuffix(": \(names)."), true, part)
        }
    }
}
