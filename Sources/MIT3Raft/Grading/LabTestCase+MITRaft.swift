@_exported import Lab2RaftGrading
import LabKit

extension LabTestCase {
    /// Like `scenario`, for a test class whose rubric is `mitRaft`.
    package func mitScenario<Raft: RaftPeer>(_ type: Raft.Type, points: Int) -> RaftScenarios<Raft> {
        scenario(type, points: points, renumbering: Rubric.mitRaftNumbers)
    }

    /// Lets an adversary search for a schedule in which a Raft with snapshots is unsafe, or does not recover.
    package func searchMITRaft<Raft: RaftPeer>(
        _ type: Raft.Type, steps: Int, points: Int, file: StaticString = #filePath, line: UInt = #line
    ) {
        let target: SearchTarget = RaftCluster<Raft>.searchTarget(
            stage: .persistence, hasSnapshots: true, renumbering: Rubric.mitRaftNumbers)
        search([target], steps: steps, points: points, file: file, line: line)
    }
}
