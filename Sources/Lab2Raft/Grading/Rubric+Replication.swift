import Harness
import KitSupport

extension Rubric {
    // The requirements that checks cite by number, because any test may check them.
    static let steadyCommits: String = "2B.20"
    static let fastBacktracking: String = "2B.21"
    static let regularRequests: String = "2B.22"
    static let promptElections: String = "2B.27"
    package static let batchedCommands: String = "2B.28"

    /// Lab 2B: the log.
    static let replicationRequirements: [Requirement] = [
        Requirement(
            "2B.1",
            """
            While a majority can communicate, a command is committed and applied within 2 s, or within 10 s if \
            leaders change and it is submitted again, and a server that has fallen behind catches up within 30 s.
            """,
            kinds: [.noAgreement], isGeneral: true,
            tests: [
                "testBasicAgree", "testFailAgree", "testRejoin", "testBackup", "testClusterOfOne",
                "testCommandsOfAnyBytes",
            ]),
        Requirement(
            "2B.2",
            "A leader's `\(word: .start)` accepts every command, whatever its bytes.",
            kinds: [.commandRefused], isGeneral: true, tests: ["testCommandsOfAnyBytes"]),
        Requirement(
            "2B.3",
            """
            `\(word: .start)` gives each command the next free index, and whatever is applied with that index and term \
            is that command.
            """,
            kinds: [.wrongSubmission], isGeneral: true, tests: ["testConcurrentStarts"]),
        Requirement(
            "2B.4",
            """
            The log holds only the commands given to `\(word: .start)`, from index 1 on, because MIT's tester refuses \
            a new leader's no-op entry.
            """,
            kinds: [.extraEntry], isGeneral: true, tests: ["testBasicAgree"], isMITs: true),
        Requirement(
            "2B.5",
            "A server votes only for a candidate whose log is at least as up-to-date as its own (section 5.4.1).",
            kinds: [.votedForOutdated], isGeneral: true, tests: ["testMessagesArriveTogether"]),
        Requirement(
            "2B.6",
            """
            Outdated candidates do not keep the only server that can win from learning the current term and being \
            elected, normally within 5 s.
            """,
            kinds: [.noLeader], tests: ["testTheLongestLogIsInAnOlderTerm", "testOutdatedServersDoNotHoldUpElections"]),
        Requirement(
            "2B.7",
            "A server that has refused an outdated candidate can still vote for another in the same term.",
            kinds: [.voteRefused], tests: ["testWhoRefusesKeepsItsVote"]),
        Requirement(
            "2B.8",
            """
            Only the leader of a term adds entries in it, and it never changes or removes its own (Leader \
            Append-Only).
            """,
            kinds: [.foreignEntry, .leaderRewroteLog], isGeneral: true,
            tests: ["testLeadersReturnWithEntriesOfTheirOwn"]),
        Requirement(
            "2B.9",
            """
            A follower accepts entries only if its log matches at `prevLogIndex`, and removes entries only from the \
            first conflict on (Log Matching).
            """,
            kinds: [.logMismatch], isGeneral: true,
            tests: ["testAnEntryOfANewerTermIsNoMatch", "testALateRequestEndsWhereTheTermChanges"]),
        Requirement(
            "2B.10",
            """
            A leader commits an entry only when a majority of all servers stores it; exactly half of an even number \
            is tolerated, because every majority that can elect a leader then includes one of them.
            """,
            kinds: [.committedTooEarly, .unexpectedCommit], isGeneral: true,
            tests: [
                "testFollowerFailure", "testLeaderFailure", "testFailNoAgree", "testEvenCluster",
                "testALeaderThatHearsNothing", "testAReplyOfAnEarlierTerm",
            ]),
        Requirement(
            "2B.11",
            """
            A leader commits an entry of an older term by counting replicas only if no server without it can still be \
            elected (Figure 8).
            """,
            kinds: [.committedOldTerm], isGeneral: true, tests: ["testOneLeaderAfterAnother"]),
        Requirement(
            "2B.12",
            "A committed entry is in the log of every later leader (Leader Completeness).",
            kinds: [.incompleteLeader, .lostCommand], isGeneral: true, tests: ["testReplicationInChaos"]),
        Requirement(
            "2B.13",
            "A server's commit index never points past its log, and no entry up to it is removed.",
            kinds: [.commitWentBack], isGeneral: true, tests: ["testRepeatedAndReorderedMessages"]),
        Requirement(
            "2B.14",
            "A server's commit index never decreases while it runs.",
            kinds: [.commitIndexDecreased], isGeneral: true, tests: ["testRepeatedAndReorderedMessages"]),
        Requirement(
            "2B.15",
            "No two servers commit or apply different entries at the same index (State Machine Safety).",
            kinds: [.commitMismatch, .applyMismatch], isGeneral: true,
            tests: ["testReplicationInChaos", "testSearchReplication"]),
        Requirement(
            "2B.16",
            """
            A server applies only committed entries, each once and in order from index 1 after every start\
            \(inSwift: ", and awaits each call of `apply` before the next").
            """,
            kinds: [.appliedUncommitted, .applyOrder], isGeneral: true, tests: ["testSlowServicesHoldUpNobody"]),
        Requirement(
            "2B.17",
            """
            The last command is applied everywhere within 6 s even if its first requests are lost or the service is \
            busy, and any other within 10 s.
            """,
            kinds: [.noAgreement], tests: ["testTheLastCommand"]),
        Requirement(
            "2B.18",
            """
            Calls allow enough time for replies, so commands are applied within 10 s when a round trip takes sixty \
            milliseconds.
            """,
            kinds: [.noAgreement], tests: ["testASlowNetwork"]),
        Requirement(
            "2B.19",
            """
            A leader sends new commands at once, whatever replies are outstanding: a follower has a command within \
            200 ms, fifteen rounds of commands are committed within 700 ms, and a burst does not stall three times \
            for 80 ms.
            """,
            kinds: [.tooSlow], tests: ["testCommandsDoNotWaitForHeartbeats", "testLateAnswersHoldUpNoCommands"],
            alsoIn: ["testAReplyOfAnEarlierTerm"]),
        Requirement(
            steadyCommits,
            """
            Commits wait neither for later commands nor for a slow service: a quarter of a steady stream of commands \
            is applied during its 2 s, and a slow service on other servers delays a command by at most 1 s.
            """,
            kinds: [.tooSlow], tests: ["testSteadyStream", "testSlowServicesHoldUpNobody", "testCommandRates"]),
        Requirement(
            fastBacktracking,
            """
            A leader skips a whole conflicting term at a time, so a follower with a long conflict catches up within 5 \
            s, or 6 s after a restart.
            """,
            kinds: [.tooSlow], tests: ["testALongConflictIsResolvedQuickly"], alsoIn: ["testALeaderLeadsAgain"],
            isMITs: true),
        Requirement(
            regularRequests,
            """
            Every follower receives requests regularly while commands flow, and resets its election timer also for \
            those that it rejects, so the term does not change.
            """,
            kinds: [.unstableTerm],
            tests: ["testALostMessageAmongMany", "testAMuteFollowerThatRefusesStaysQuiet", "testCommandRates"],
            alsoIn: ["testSlowServicesHoldUpNobody"]),
        Requirement(
            "2B.23",
            """
            Three servers use at most 30 RPCs for the first election, not counting split votes, 42 RPCs for a dozen \
            commands and 60 RPCs for an idle second.
            """,
            kinds: [.tooManyRPCs], tests: ["testCount"]),
        Requirement(
            "2B.24",
            """
            A command is sent to each follower once: ten commands of five thousand bytes take at most 200,000 bytes \
            of traffic among three servers.
            """,
            kinds: [.tooManyBytes], tests: ["testRPCBytes"]),
        Requirement(
            "2B.25",
            """
            A leader does not send a follower entries that it has: an election or late replies cost at most 50,000 \
            bytes, and bringing back a follower with one wrong or missing entry at most 80,000 bytes.
            """,
            kinds: [.tooManyBytes],
            tests: ["testANewLeaderSendsNobodyWhatTheyHave", "testLateAnswersHoldUpNoCommands"]),
        Requirement(
            "2B.26",
            """
            Servers share nothing but messages, so an election takes at least one RPC, and ten commands of five \
            thousand bytes at least 62,500 bytes.
            """,
            kinds: [.tooFewRPCs, .tooFewBytes], isGeneral: true, tests: ["testRPCBytes", "testCount"]),
        Requirement(
            promptElections,
            """
            Refusing a candidate does not reset the election timer, so outdated candidates cannot keep delaying an \
            election.
            """,
            kinds: [.tooSlow], tests: ["testOutdatedServersDoNotHoldUpElections"], isMITs: true),
        Requirement(
            batchedCommands,
            """
            A leader batches commands and sends no extra message for a commit, instead of using up to four RPCs for \
            each command and follower.
            """,
            kinds: [.tooManyRPCs], tests: ["testCount"], isMITs: true),
    ]
}
