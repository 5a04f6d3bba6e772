import Lab2RaftMITGrading
import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3D: messages that reach a log after it has been compacted. MIT does not have these tests, so they give no points.
///
/// The tests themselves are in Tests/Lab2Raft/MIT/LateMessageTests.swift.
final class LateMessageTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .mitRaft }

    func testLateRequestsAcrossSnapshots() { mitScenario(Raft.self, points: 0).testLateRequestsAcrossSnapshots() }
    func testRequestsBeginBeforeTheSnapshot() { mitScenario(Raft.self, points: 0).testRequestsBeginBeforeTheSnapshot() }
    func testASnapshotEndsWhereTheTermChanges() {
        mitScenario(Raft.self, points: 0).testASnapshotEndsWhereTheTermChanges()
    }
    func testOneSnapshotAfterAnother() { mitScenario(Raft.self, points: 0).testOneSnapshotAfterAnother() }
    func testASnapshotIsTakenWhileOneLeaves() { mitScenario(Raft.self, points: 0).testASnapshotIsTakenWhileOneLeaves() }
    func testTheLeaderGoesOnBeforeTheAnswer() { mitScenario(Raft.self, points: 0).testTheLeaderGoesOnBeforeTheAnswer() }
    func testASnapshotOvertakesTheService() { mitScenario(Raft.self, points: 0).testASnapshotOvertakesTheService() }
    func testASnapshotReplacesALongerLog() { mitScenario(Raft.self, points: 0).testASnapshotReplacesALongerLog() }
    func testASnapshotIsPassedOn() { mitScenario(Raft.self, points: 0).testASnapshotIsPassedOn() }
    func testASnapshotReachesAnIdleService() { mitScenario(Raft.self, points: 0).testASnapshotReachesAnIdleService() }
}
