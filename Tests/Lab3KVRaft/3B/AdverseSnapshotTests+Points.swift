import Lab2RaftMITGrading
import Lab2RaftSolution
import Lab3KVRaftGrading

// The tests themselves are in Tests/Lab2Raft/MIT/InstallSnapshotTests.swift. MIT3D has them too.
extension AdverseSnapshotTests {
    func testRepeatedAndLateSnapshots() { scenario(Raft.self, points: 5).testRepeatedAndLateSnapshots() }
    func testAMuteFollowerThatNeedsASnapshot() { scenario(Raft.self, points: 2).testAMuteFollowerThatNeedsASnapshot() }
    func testSnapshotsOfAnOlderTermChangeNothing() {
        scenario(Raft.self, points: 1).testSnapshotsOfAnOlderTermChangeNothing()
    }
    func testSnapshotsOfOneLeaderAfterAnother() {
        scenario(Raft.self, points: 4).testSnapshotsOfOneLeaderAfterAnother()
    }
    func testSnapshotsInChaos() { scenario(Raft.self, points: 6).testSnapshotsInChaos() }
}
