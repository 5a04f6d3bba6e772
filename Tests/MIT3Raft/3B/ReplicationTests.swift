import Lab2RaftMITGrading
import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3B: log replication.
///
/// This class only assigns the points. MIT's tests themselves are in Tests/Lab2Raft/MIT/ReplicationTests.swift.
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

    /// Streams of commands arrive with gaps from 0.2 ms to 440 ms, while a round trip takes from 0.02 ms to 60 ms. The
    /// leader must keep committing and stay the leader (2B.20 and 2B.22 on Lab 2's page).
    func testCommandRates() {
        mitScenario(Raft.self, points: 0).run(servers: 3, stage: .replication) { try await $0.runStreamsAtAllRates() }
    }
}
