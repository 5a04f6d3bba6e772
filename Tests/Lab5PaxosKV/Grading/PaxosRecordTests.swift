import Lab5PaxosKV
import LabKit
import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab5PaxosKVGrading
@testable import SimulatedWorld

/// Tests the record of a run with concurrent calls, whose messages may be sent in a different order than the calls
/// began.
final class PaxosRecordTests: XCTestCase {
    func testEveryReceiveEventMatchesASentMessage() throws {
        let result = Scenario(PaxosCluster<PaxosServer, Clerk>.self, .init(servers: 5), timeLimit: .seconds(120)) {
            cluster in
            for version in 1...5 {
                let instance = Instance(key: "x", version: version)
                try await cluster.expect(cluster.propose("\(version)", at: instance, by: version % 5), "\(version)")
            }
        }
        .run(seed: 1, isRecorded: true)
        let record = try RecordedRun(reading: try XCTUnwrap(result.fullRecord(of: "T.C/m")))
        let arrived = record.events.filter { $0.kind == .receive }
        XCTAssertGreaterThan(arrived.count, 50)
        XCTAssertEqual(arrived.filter { record.message(of: $0) == nil }.count, 0)
    }
}
