import Harness
import Lab2RaftGrading

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let membership: Rubric = Rubric(
        lab: "Lab7Membership", buildsOn: [.raft], requirements: changeRequirements + hierarchyRequirements,
        standardPoints: [
            "testNoWayBackYet": 3, "testALostDisk": 3, "testALostSnapshot": 3, "testTheLeaderIsRemoved": 4,
            "testOneServerIsLeft": 3,
        ],
        standardOnly: ["testSearchChanges", "testSearchHierarchies", "testTheQuorumShrinksWhileAGetWaits"])
}
