import Lab2RaftMITGrading
import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3D: snapshots under faults. MIT does not have these tests, so they give no points.
///
/// The tests themselves are in Tests/Lab2Raft/MIT/InstallSnapshotTests.swift.
final class AdverseSnapshotTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .mitRaft }

    func testRepeatedAndLateSnapshots() { mitScenario(Raft.self, points: 0).testRepeatedAndLateSnapshots() }
    func testAMuteFollowerThatNeedsASnapshot() {
        mitScenario(Raft.self, points: 0).testAMuteFollowerThatNeedsASnapshot()
    }
    func testSnapshotsOfAnOlderTermChangeNothing() {
        mitScenario(Raft.self, points: 0).testSnapshotsOfAnOlderTermChangeNothing()
    }
    func testSnapshotsOfOneLeaderAfterAnother() {
        mitScenario(Raft.self, points: 0).testSnapshotsOfOneLeaderAfterAnother()
    }
    func testSnapshotsInChaos() { mitScenario(Raft.self, points: 0).testSnapshotsInChaos() }
}
