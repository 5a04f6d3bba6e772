import Lab2RaftMITGrading
import Lab2RaftSolution
import Lab3KVRaftGrading

/// Lab 3B, Raft only: snapshots replace log entries (section 7 of the Raft paper). MIT3D has the same tests.
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/SnapshotTests.swift.
final class RaftSnapshotTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .keyValue }

    func testSnapshotBasic() { scenario(Raft.self, points: 3).testSnapshotBasic() }
    func testSnapshotInstall() { scenario(Raft.self, points: 4).testSnapshotInstall() }
    func testSnapshotInstallUnreliable() { scenario(Raft.self, points: 4).testSnapshotInstallUnreliable() }
    func testSnapshotInstallCrash() { scenario(Raft.self, points: 4).testSnapshotInstallCrash() }
    func testSnapshotInstallUnreliableCrash() { scenario(Raft.self, points: 4).testSnapshotInstallUnreliableCrash() }
    func testSnapshotAllCrash() { scenario(Raft.self, points: 4).testSnapshotAllCrash() }
    func testSnapshotInit() { scenario(Raft.self, points: 3).testSnapshotInit() }
}
