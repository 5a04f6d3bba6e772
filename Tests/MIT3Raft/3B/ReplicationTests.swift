import Lab2RaftMITGrading
import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3B: log replication.
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/ReplicationTests.swift.
final class ReplicationTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .mitRaft }

    func testBasicAgree() { mitScenario(Raft.self, points: 3).testBasicAgree() }
    func testRPCBytes() { mitScenario(Raft.self, points: 3).testRPCBytes() }
    func testFollowerFailure() { mitScenario(Raft.self, points: 3).testFollowerFailure() }
    func testLeaderFailure() { mitScenario(Raft.self, points: 3).testLeaderFailure() }
    func testFailAgree() { mitScenario(Raft.self, points: 3).testFailAgree() }
    func testFailNoAgree() { mitScenario(Raft.self, points: 3).testFailNoAgree() }
    func testConcurrentStarts() { mitScenario(Raft.self, points: 3).testConcurrentStarts() }
    func testRejoin() { mitScenario(Raft.self, points: 3).testRejoin() }
    func testBackup() { mitScenario(Raft.self, points: 3).testBackup() }
    func testCount() { mitScenario(Raft.self, points: 3).testCount() }
}
