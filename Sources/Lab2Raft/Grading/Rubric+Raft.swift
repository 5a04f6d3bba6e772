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
        // The tests that can fail for a violation of efficiency or convention.
        standardPoints: [
            "testTimeOutsAreDrawnAnew": 1, "testOverlappingElections": 2, "testRefusalsComeLate": 2,
            "testANewLeaderSpeaksAtOnce": 1, "testWhoLeadsAsksForNoMoreVotes": 1,
            "testALeaderThatComesBackSendsNoMore": 1, "testALostHeartbeatStartsNoElection": 2,
            "testAMuteFollowerStaysQuiet": 1, "testMessagesMeetTimers": 1, "testASlowRivalOfTheSameTerm": 2,
            "testAMuteLeaderStepsDown": 1, "testWhoRefusesKeepsItsVote": 1, "testRepeatedAndReorderedMessages": 1,
            "testCommandsDoNotWaitForHeartbeats": 2, "testLateAnswersHoldUpNoCommands": 1, "testSteadyStream": 2,
            "testSlowServicesHoldUpNobody": 1, "testALongConflictIsResolvedQuickly": 2, "testALostMessageAmongMany": 1,
            "testAMuteFollowerThatRefusesStaysQuiet": 1, "testANewLeaderSendsNobodyWhatTheyHave": 1,
        ],
        standardOnly: ["testSearchElections", "testSearchReplication", "testSearchPersistence"],
        advice: ["2B.4", "2B.14", fastBacktracking, promptElections, batchedCommands, "2C.10"],
        // The recovery check of 2B already demands that a command is applied.
        work: ["2A": .election, "2C": .persistence])
}
