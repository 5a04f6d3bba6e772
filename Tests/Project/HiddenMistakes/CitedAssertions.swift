import Lab2RaftSolution
import LabHarness
import XCTest

final class Lab2ACitedAssertions: LabTestCase {
    func testCitedInside() {
        isAbout("2A.2")
        raft(Raft.self, servers: 3, points: 1, stage: .election) { _ in XCTFail("inside") }
    }

    func testCitedAfter() {
        isAbout("2A.2")
        raft(Raft.self, servers: 3, points: 1, stage: .election) { try await $0.checkOneLeader() }
        XCTFail("after")
    }
}
