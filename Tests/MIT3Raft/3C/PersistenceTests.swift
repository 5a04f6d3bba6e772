import Lab2RaftMITGrading
import Lab2RaftSolution
import MIT3RaftGrading

/// MIT3C: persistence.
///
/// This class only assigns the points. The tests themselves are in Tests/Lab2Raft/MIT/PersistenceTests.swift.
final class PersistenceTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .mitRaft }

    func testPersist1() { mitScenario(Raft.self, points: 3).testPersist1() }
    func testPersist2() { mitScenario(Raft.self, points: 3).testPersist2() }
    func testPersist3() { mitScenario(Raft.self, points: 3).testPersist3() }
    func testFigure8() { mitScenario(Raft.self, points: 4).testFigure8() }
    func testUnreliableAgree() { mitScenario(Raft.self, points: 3).testUnreliableAgree() }
    func testFigure8Unreliable() { mitScenario(Raft.self, points: 5).testFigure8Unreliable() }
    func testReliableChurn() { mitScenario(Raft.self, points: 3).testReliableChurn() }
    func testUnreliableChurn() { mitScenario(Raft.self, points: 3).testUnreliableChurn() }
}
