import Lab2RaftGrading
import Lab2RaftMITGrading
import Lab2RaftSolution

/// Lab 2A: leader election (sections 5.1, 5.2 and 5.4.1 of the Raft paper).
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/ElectionTests.swift.
final class ElectionTests: LabTestCase {
    func testInitialElection() { scenario(Raft.self, points: 8).testInitialElection() }
    func testReElection() { scenario(Raft.self, points: 8).testReElection() }
    func testManyElections() { scenario(Raft.self, points: 9).testManyElections() }
}
