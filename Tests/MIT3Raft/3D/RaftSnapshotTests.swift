import Lab2RaftMITGrading
import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3D: log compaction.
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/SnapshotTests.swift.
final class RaftSnapshotTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .mitRaft }

    func testSnapshotBasic() { mitScenario(Raft.self, points: 4).testSnapshotBasic() }
    func testSnapshotInstall() { mitScenario(Raft.self, points: 4).testSnapshotInstall() }
    func testSnapshotInstallUnreliable() { mitScenario(Raft.self, points: 4).testSnapshotInstallUnreliable() }
    func testSnapshotInstallCrash() { mitScenario(Raft.self, points: 4).testSnapshotInstallCrash() }
    func testSnapshotInstallUnCrash() { mitScenario(Raft.self, points: 4).testSnapshotInstallUnCrash() }
    func testSnapshotAllCrash() { mitScenario(Raft.self, points: 4).unreliable.testSnapshotAllCrash() }
    func testSnapshotInit() { mitScenario(Raft.self, points: 4).unreliable.testSnapshotInit() }
    func testOldRequestsAfterRestarts() { mitScenario(Raft.self, points: 0).testOldRequestsAfterRestarts() }
}
