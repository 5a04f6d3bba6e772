import Harness
import Lab2RaftGrading

extension Rubric {
    /// Lab 7B: hierarchical quorums.
    static let hierarchyRequirements: [Requirement] = [
        Requirement(
            "7B.1",
            """
            A hierarchy elects a leader and commits whenever more than half of its groups have their own quorum, at \
            any depth (tests wait at least 3 s).
            """,
            kinds: [.noLeader, .noAgreement],
            tests: ["testADataCentreIsLost", "testGroupsOfGroups", "testEveryWayToLoseServers"]),
        Requirement(
            "7B.2",
            """
            A hierarchy commits nothing unless more than half of its groups have their own quorum, even if most \
            servers agree.
            """,
            kinds: [.committedTooEarly, .unexpectedCommit],
            tests: [
                "testFourServersAreLost", "testOneOfTwoDataCentres", "testGroupsOfGroups", "testEveryWayToLoseServers",
            ]),
        Requirement(
            "7B.3",
            "A get needs a quorum of the hierarchy too, and not a majority of all servers.",
            kinds: [.wrongReadIndex], tests: ["testAReadInAHierarchy"]),
        Requirement(
            "7B.4",
            """
            Coherence is decided by whether any two quorums share a server, whatever the shapes of the two \
            memberships.
            """,
            kinds: [.incoherentChange], tests: ["testTheWayToAHierarchy"]),
        Requirement(
            "7B.5",
            """
            After changes between hierarchies during crashes and partitions, all members apply a new command within \
            15 s.
            """,
            kinds: [.notRecovered], tests: ["testHierarchiesInChaos", "testSearchHierarchies"]),
    ]
}
