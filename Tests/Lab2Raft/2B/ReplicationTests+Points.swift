import Lab2RaftGrading
import Lab2RaftMITGrading
import Lab2RaftSolution

/// Lab 2B: log replication (sections 5.3 and 5.4 of the Raft paper).
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/ReplicationTests.swift.
final class ReplicationTests: LabTestCase {
    func testBasicAgree() { scenario(Raft.self, points: 4).testBasicAgree() }
    func testRPCBytes() { scenario(Raft.self, points: 4).testRPCBytes() }
    func testFollowerFailure() { scenario(Raft.self, points: 4).testFollowerFailure() }
    func testLeaderFailure() { scenario(Raft.self, points: 4).testLeaderFailure() }
    func testFailAgree() { scenario(Raft.self, points: 4).testFailAgree() }
    func testFailNoAgree() { scenario(Raft.self, points: 4).testFailNoAgree() }
    func testConcurrentStarts() { scenario(Raft.self, points: 4).testConcurrentStarts() }
    func testRejoin() { scenario(Raft.self, points: 4).testRejoin() }
    func testBackup() { scenario(Raft.self, points: 4).testBackup() }
    func testCount() { scenario(Raft.self, points: 4).testCount() }
}
