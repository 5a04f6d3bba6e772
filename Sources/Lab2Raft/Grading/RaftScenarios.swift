import Harness
import LabKit

/// The tests of Raft that both tracks have, whose bodies are in Tests/Lab2Raft/MIT. Labs 2 and 3 and the 6.5840 track
/// run them, each with its own points and rubric.
///
/// A test calls the method of the same name. That method's comment describes the test in reports and on pages.
package struct RaftScenarios<Raft: RaftPeer> {
    fileprivate let test: LabTestCase
    fileprivate let points: Int
    fileprivate let renumbering: [String: String]
    private(set) var losesMessages: Bool = false

    /// The same scenarios on an unreliable network.
    package var unreliable: Self {
        var copy = self
        copy.losesMessages = true
        return copy
    }

    /// Like `LabTestCase.raft`. A failure is reported at the caller, which is the scenario.
    package func run(
        servers: Int, isUnreliable: Bool = false, stage: Stage = .persistence, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (RaftCluster<Raft>) async throws -> Void
    ) {
        var setup = RaftCluster<Raft>.Setup(servers: servers, stage: stage)
        setup.renumbering = renumbering
        test.grade(
            RaftCluster<Raft>.self, setup, isUnreliable: isUnreliable || losesMessages, points: points,
            timeLimit: timeLimit, file: file,
            line: line, body)
    }
}

extension LabTestCase {
    /// - Parameter renumbering: maps Lab 2's requirement numbers to the numbers in the test's rubric, where they
    ///   differ.
    package func scenario<Raft: RaftPeer>(_ type: Raft.Type, points: Int, renumbering: [String: String] = [:])
        -> RaftScenarios<Raft>
    {
        RaftScenarios(test: self, points: points, renumbering: renumbering)
    }
}
