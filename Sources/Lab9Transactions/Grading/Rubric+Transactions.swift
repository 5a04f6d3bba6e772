import Harness

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let transactions: Rubric = Rubric(
        lab: "Lab9Transactions", buildsOn: [.kit],
        requirements: [
            Requirement(
                "9A.1",
                """
                A get returns the empty string or a value that was put at its key, and a committed transaction sees \
                its own puts.
                """, kinds: [.impossibleValue], isGeneral: true, tests: ["testOwnPuts"]),
            Requirement(
                "9A.2", "A committed transaction sees all those whose commit returned `committed` before it began.",
                kinds: [.missedCommit], isGeneral: true, tests: ["testOneAfterAnother"]),
            Requirement(
                "9A.3",
                """
                The puts of a transaction take effect together or not at all, as its result says, and the committed \
                transactions have snapshot isolation.
                """, kinds: [.notIsolated, .wrongTotal], isGeneral: true,
                tests: [
                    "testDirtyRead", "testDirtyWrite", "testLostUpdate", "testReadSkew", "testReadsDuringACommit",
                    "testBankTransfers", "testRandomSnapshots", "testSearchIsolation", "testRewrittenKeys",
                ]),
            Requirement(
                "9A.4",
                """
                While all machines run and clients retry what aborts, some transaction commits at least every 20 s, \
                even if messages are lost, late or repeated.
                """, kinds: [.noCommit, .isolationUndecided], isGeneral: true,
                tests: ["testOppositeOrders", "testEveryLostMessage"]),
            Requirement(
                "9A.5",
                """
                If messages take one millisecond, a transaction on keys that no other has used commits, needs only \
                the servers of those keys, and returns from each call within 100 ms.
                """, kinds: [.needlessAbort, .needlessWait], tests: ["testDisjointKeys", "testOnlyItsOwnServers"],
                alsoIn: ["testSerializableProgress"]),
            Requirement(
                "9A.6", "A transaction with a put does not commit while its client can reach no server.",
                kinds: [.unexpectedAnswer], tests: ["testOnlyItsOwnServers"], alsoIn: ["testSerializableProgress"]),
            Requirement(
                "9B.1", "The guarantees of part A hold although servers crash, and clients pause or die.",
                kinds: [.notIsolated, .missedCommit, .wrongTotal],
                tests: [
                    "testAllServersRestart", "testEveryServerCrash", "testEveryClientPause", "testCopiesAfterAPause",
                    "testCrashDuringCleanup", "testBankWithFailures", "testRandomFailures", "testSearchFailures",
                ]),
            Requirement(
                "9B.2",
                """
                If a client dies or pauses, and nothing else fails, another client that retries can read and write \
                its keys within 10 s.
                """, kinds: [.keysBlocked], isGeneral: true,
                tests: ["testAbandonedTransaction", "testEveryClientCrash", "testBlindPutAfterACrash"]),
            Requirement(
                "9C.1",
                """
                Transactions that ask for `strictSerializable` appear to run one at a time, each after all that \
                committed before it began.
                """, kinds: [.notSerializable], isGeneral: true,
                tests: [
                    "testWriteSkew", "testReadOnlyAnomaly", "testSimultaneousCommits", "testSerializableAnomalies",
                    "testSerializableHistories", "testSerializableCrashPoints", "testSerializableFailures",
                    "testSearchSerializable",
                ]),
            Requirement(
                "9C.2", "Transactions that ask for `strictSerializable` make the same progress as the others.",
                kinds: [.noCommit], tests: ["testSerializableProgress"]),
        ])
}
