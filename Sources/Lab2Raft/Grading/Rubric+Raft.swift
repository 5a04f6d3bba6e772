import Harness

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let raft: Rubric = Rubric(
        lab: "Lab2Raft", buildsOn: [.kit],
        requirements: electionRequirements + replicationRequirements + persistenceRequirements,
        mitTests: [
            "testInitialElection", "testReElection", "testManyElections", "testBasicAgree", "testRPCBytes",
            "testFollowerFailure", "testLeaderFailure", "testFailAgree", "testFailNoAgree", "testConcurrentStarts",
            "testRejoin", "testBackup", "testCount", "testPersist1", "testPersist2", "testPersist3", "testFigure8",
            "testUnreliableAgree", "testFigure8Unreliable", "testReliableChurn", "testUnreliableChurn",
        ],
        advice: ["2B.4", "2B.14", fastBacktracking, promptElections, batchedCommands, "2C.10"],
        // The recovery check of 2B already demands that a command is applied.
        work: ["2A": .election, "2C": .persistence])
}
