import Harness

extension Rubric {
    /// Lab 2A: leader election.
    static let electionRequirements: [Requirement] = [
        Requirement(
            "2A.1",
            """
            Whenever a majority of the servers can communicate, one of them is elected leader within 5 s, however \
            long there was no majority before.
            """,
            kinds: [.noLeader], isGeneral: true,
            tests: [
                "testInitialElection", "testReElection", "testManyElections", "testANewLeaderIsCutOffAtOnce",
                "testAMajorityIsBackAfterLong",
            ]),
        Requirement(
            "2A.2",
            "A server votes for at most one candidate in a term.",
            kinds: [.votedTwice], isGeneral: true, tests: ["testManyElections"]),
        Requirement(
            "2A.3",
            """
            A candidate becomes leader only with the votes of a majority of all servers, granted in its current term.
            """,
            kinds: [.unelectedLeader, .unexpectedLeader], isGeneral: true,
            tests: ["testReElection", "testAVoteComesLate", "testANewerTermMeetsTheLastVote"]),
        Requirement(
            "2A.4",
            "At most one leader is elected in a term (Election Safety).",
            kinds: [.twoLeaders], isGeneral: true, tests: ["testElectionsInChaos"]),
        Requirement(
            "2A.5",
            "Only the leader of a term sends AppendEntries or InstallSnapshot in that term.",
            kinds: [.falseLeader], isGeneral: true, tests: ["testMessagesMeetTimers"]),
        Requirement(
            "2A.6",
            "A server's term never decreases, and the terms in its log never decrease or exceed its current term.",
            kinds: [.termWentBack], isGeneral: true, tests: ["testANewerTermMeetsCandidates"]),
        Requirement(
            "2A.7",
            "Once a leader has had time to reach all servers, they are all in its term, which is at least term 1.",
            kinds: [.termsDisagree], isGeneral: true, tests: ["testInitialElection"]),
        Requirement(
            "2A.8",
            """
            A candidate that neither wins nor loses starts another election, so a server that is cut off starts at \
            least two in 12 s, and the others have a leader within 5 s.
            """,
            kinds: [.noLeader], tests: ["testTimeOutsAreDrawnAnew"]),
        Requirement(
            "2A.9",
            """
            A server draws a new timeout for each election; its timeouts vary by at least 5 ms and never exceed 2.5 \
            s; and after it loses an election, they stay below 1.75 times the timeout of a follower.
            """,
            kinds: [.unsuitableTimeout], isGeneral: true, tests: ["testTimeOutsAreDrawnAnew"]),
        Requirement(
            "2A.10",
            "Terms begin at zero, and each election, even after a restart, begins the next term.",
            kinds: [.termSkipped], isGeneral: true, tests: ["testTimeOutsAreDrawnAnew"]),
        Requirement(
            "2A.11",
            """
            A server grants its vote again when the same candidate repeats its request, so a leader is elected within \
            5 s even if every first reply is lost.
            """,
            kinds: [.noLeader], tests: ["testTheFirstAnswerIsLost"]),
        Requirement(
            "2A.12",
            """
            A server clears `votedFor` when it enters a newer term, and votes only for a candidate of its current \
            term.
            """,
            kinds: [.voteNotAskedFor], isGeneral: true, tests: ["testOverlappingElections", "testRefusalsComeLate"]),
        Requirement(
            "2A.13",
            "A new leader's first heartbeats reach the other servers within 80 ms of its election.",
            kinds: [.tooSlow], tests: ["testANewLeaderSpeaksAtOnce"]),
        Requirement(
            "2A.14",
            """
            An idle leader sends each follower at most ten heartbeats a second and nothing else; the tests leave a \
            margin, and allow a leader of four followers 60 RPCs in one second, 100 RPCs in two seconds, 750 RPCs in \
            fifteen seconds and 40 RPCs when it resumes after a pause; they allow a follower 25 RPCs in two seconds.
            """,
            kinds: [.tooManyRPCs], tests: ["testWhoLeadsAsksForNoMoreVotes", "testALeaderThatComesBackSendsNoMore"],
            alsoIn: ["testAMuteFollowerStaysQuiet"]),
        Requirement(
            "2A.15",
            """
            No election starts while the leader can reach its followers, even if a heartbeat is lost or a follower \
            cannot reply.
            """,
            kinds: [.unstableTerm], isGeneral: true,
            tests: ["testALostHeartbeatStartsNoElection", "testAMuteFollowerStaysQuiet"]),
        Requirement(
            "2A.16",
            """
            A server resets its election timer when it starts, grants a vote, starts an election or receives a \
            request from the current leader, so it starts no election in the next 100 ms.
            """,
            kinds: [.electionTooSoon], isGeneral: true, tests: ["testOverlappingElections", "testMessagesMeetTimers"]),
        Requirement(
            "2A.17",
            """
            Requests from a deposed leader do not reset the election timer, so they do not keep a leader from being \
            elected within 5 s.
            """,
            kinds: [.noLeader], tests: ["testAStaleLeaderDoesNotHoldUpElections"]),
        Requirement(
            "2A.18",
            "A candidate becomes a follower within 150 ms of a request from the leader of its term.",
            kinds: [.leaderNotFollowed], isGeneral: true,
            tests: ["testASlowRivalOfTheSameTerm", "testOverlappingElections"]),
        Requirement(
            "2A.19",
            """
            Within a term, a candidate gives up only once it has lost or has waited 100 ms, and a leader steps down \
            only if its majority has stopped replying at some time in the last 1 s.
            """,
            kinds: [.candidacyGivenUp, .leaderSteppedDown], isGeneral: true,
            tests: ["testASlowRivalOfTheSameTerm", "testOverlappingElections"]),
        Requirement(
            "2A.20",
            """
            A server adopts the newer term in a voter's reply within 150 ms, or steps down within 400 ms if it leads, \
            unless it sent the request in an earlier term or role.
            """,
            kinds: [.termIgnored], isGeneral: true, tests: ["testRefusalsComeLate"]),
        Requirement(
            "2A.21",
            "A deposed leader that its successor can reach steps down within 1 s, even if it cannot reply.",
            kinds: [.staleLeader], isGeneral: true, tests: ["testAMuteLeaderStepsDown"]),
        Requirement(
            "2A.22",
            """
            When all faults have ended, a leader is elected within 5 s, and from Lab 2B on all servers apply a new \
            command within 10 s.
            """,
            kinds: [.notRecovered], isGeneral: true, tests: ["testElectionsInChaos", "testSearchElections"]),
    ]
}
