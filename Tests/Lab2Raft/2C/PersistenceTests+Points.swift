import Lab2RaftGrading
import Lab2RaftMITGrading
import Lab2RaftSolution

/// Lab 2C: persistence (Figure 2, "persistent state", and section 5.4 of the Raft paper).
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/PersistenceTests.swift.
final class PersistenceTests: LabTestCase {
    func testPersist1() { scenario(Raft.self, points: 3).testPersist1() }
    func testPersist2() { scenario(Raft.self, points: 3).testPersist2() }
    func testPersist3() { scenario(Raft.self, points: 4).testPersist3() }
    func testFigure8() { scenario(Raft.self, points: 5).testFigure8() }
    func testUnreliableAgree() { scenario(Raft.self, points: 5).testUnreliableAgree() }
    func testFigure8Unreliable() { scenario(Raft.self, points: 5).testFigure8Unreliable() }
    func testReliableChurn() { scenario(Raft.self, points: 5).testReliableChurn() }
    func testUnreliableChurn() { scenario(Raft.self, points: 5).testUnreliableChurn() }
}
