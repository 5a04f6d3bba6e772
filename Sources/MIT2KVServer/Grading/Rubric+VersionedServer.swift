import Harness
import KeyValueClients

extension LabFailure.Kind {
    /// A put returned `maybe`, although the clerk could have known its result.
    package static let needlessMaybe: Self = Self(rawValue: "needlessMaybe")
    /// No put returned `maybe`, although many replies were lost.
    static let missingMaybe: Self = Self(rawValue: "missingMaybe")
    /// Two clients held one lock at the same time.
    ///
    /// Sound because both calls of `acquire()` have returned, and neither client has called `release()` since.
    static let twoHolders: Self = Self(harm: "twoHolders")
    /// A call of `acquire()` or `release()` did not return.
    static let lockUnavailable: Self = Self(rawValue: "lockUnavailable")
}

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let versionedServer: Rubric = Rubric(
        lab: "MIT2KVServer", buildsOn: [.kit],
        requirements: [
            Requirement(
                "MIT2A.1",
                """
                A put succeeds only with the key's current version and raises it by one, and a get returns the last \
                value with its version.
                """, kinds: [.wrongValue], isGeneral: true, tests: ["testReliablePut"]),
            Requirement(
                "MIT2A.2",
                """
                The history is linearizable: a put that returns `ok` took effect once, one that returns `maybe` at \
                most once, and any other never.
                """, kinds: [.notLinearizable], isGeneral: true,
                tests: ["testPutConcurrentReliable", "testUnreliableNet", "testSearchServer"]),
            Requirement(
                "MIT2A.3",
                """
                Every operation returns, even if messages are lost, and a new client completes a put and a get within \
                10 s after the faults end.
                """, kinds: [.unanswered, .notRecovered, .undecided], isGeneral: true, tests: ["testUnreliableNet"]),
            Requirement(
                "MIT2A.4",
                "A put returns `maybe` exactly when the clerk has sent it again and the server rejects its version.",
                kinds: [.needlessMaybe, .missingMaybe], isGeneral: true, tests: ["testUnreliableNet"]),
            Requirement(
                "MIT2A.5", "The server's memory grows by at most 10 bytes for each client that replaces a value.",
                kinds: [.memoryGrows], tests: ["testMemPutManyClientsReliable"], isMITs: true),
            Requirement(
                "MIT2B.1", "At most one client holds a lock at any time.", kinds: [.twoHolders], isGeneral: true,
                tests: ["testReliableBasic", "testManyClientsReliable", "testManyClientsUnreliable", "testSearchLock"]),
            Requirement(
                "MIT2B.2",
                """
                A lock that no client holds can be acquired, whatever other locks are held, and two new clients hold \
                it in turn within 10 s after the faults end.
                """, kinds: [.lockUnavailable], isGeneral: true,
                tests: ["testReliableNested", "testOneClientReliable", "testOneClientUnreliable"]),
        ],
        mitTests: [
            "testReliablePut", "testPutConcurrentReliable", "testMemPutManyClientsReliable", "testUnreliableNet",
            "testReliableBasic", "testReliableNested", "testOneClientReliable", "testManyClientsReliable",
            "testOneClientUnreliable", "testManyClientsUnreliable",
        ])
}
