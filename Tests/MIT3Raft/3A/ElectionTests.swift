import Lab2RaftMITGrading
import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3A: leader election.
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/ElectionTests.swift.
final class ElectionTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .mitRaft }

    func testInitialElection() { mitScenario(Raft.self, points: 5).testInitialElection() }
    func testReElection() { mitScenario(Raft.self, points: 5).testReElection() }
    func testManyElections() { mitScenario(Raft.self, points: 5).testManyElections() }
}
