import Harness
import KitSupport
import Lab2RaftGrading

extension Rubric {
    /// The requirements that can fail one of MIT's Raft tests. Other efficiency and convention violations remain
    /// warnings, and keep their Lab 2 numbers.
    package static let mitRaft: Rubric = Rubric(
        lab: "MIT3Raft", buildsOn: [.raft],
        requirements: raft.requirements.compactMap(renumbered) + compaction
            + installation(numbered: ["MIT3D.8", "MIT3D.9", "MIT3D.10", "MIT3D.11"]) + promptness,
        mitTests: raft.mitTests + [
            "testSnapshotBasic", "testSnapshotInstall", "testSnapshotInstallUnreliable", "testSnapshotInstallCrash",
            "testSnapshotInstallUnCrash", "testSnapshotAllCrash", "testSnapshotInit",
        ],
        advice: raft.advice.compactMap { mitRaftNumbers[$0] } + ["MIT3D.7", "MIT3D.12"],
        work: ["MIT3A": .election, "MIT3C": .persistence, "MIT3D": .snapshot])

    /// Maps the number of each requirement inherited from Labs 2 and 3 to its number in this rubric.
    static let mitRaftNumbers: [String: String] = [
        "A": [1, 2, 3, 4, 5, 6, 7, 22],
        "B": [1, 2, 3, 4, 5, 8, 9, 10, 11, 12, 13, 15, 16, 21, 23, 24, 26, 27, 28],
        "C": [1, 4, 8, 9],
    ].reduce(into: ["3B.5": "MIT3D.5", "3B.9": "MIT3D.8"]) { numbers, part in
        for (offset, old) in part.value.enumerated() {
            numbers["2\(part.key).\(old)"] = "MIT3\(part.key).\(offset + 1)"
        }
    }

    /// Replacement texts for the requirements whose Lab 2 wording does not fit here, because it gives the limits of
    /// non-MIT tests, names parts of Lab 2, or ignores snapshots.
    private static let sentences: [String: String] = [
        "2A.22": """
        When all faults have ended, a leader is elected within 5 s, and from MIT3B on all servers apply a new command \
        within 10 s.
        """,
        "2B.16": """
        After every start a server applies only committed entries, each once and in order from index 1 or from the end \
        of its last snapshot, \(inSwift: "awaits each call of `apply` before the next, ")and never goes back to an \
        older snapshot.
        """,
        "2B.21": "A leader skips a whole conflicting term at a time, so that a long conflict does not delay a command.",
    ]

    /// The tests to list for the advisory requirements that have no MIT test in Lab 2. Any test can detect their
    /// violation.
    private static let testsOfAdvice: [String: [String]] = [
        "2B.21": ["testFigure8Unreliable"], "2B.27": ["testFigure8Unreliable"],
    ]

    /// The tests that this lab has besides MIT's, by their requirement in Lab 2.
    private static let ownTests: [String: [String]] = ["2B.1": ["testCommandRates"]]

    /// Renumbers a requirement of Lab 2. Its text ends with the original number, which the steps on Lab 2's page cite.
    private static func renumbered(_ old: Requirement) -> Requirement? {
        guard let number = mitRaftNumbers[old.number] else { return nil }
        return Requirement(
            number: number, severity: old.severity,
            sentence: "\((sentences[old.number] ?? old.sentence).dropLast()) (\(old.number) on Lab 2's page).",
            kinds: old.kinds, precursors: old.precursors,
            tests: testsOfAdvice[old.number] ?? old.tests.filter(raft.mitTests.contains)
                + ownTests[old.number, default: []],
            alsoIn: old.alsoIn.filter(raft.mitTests.contains), isGeneral: old.isGeneral, isMITs: old.isMITs)
    }

    private static let compaction: [Requirement] = [
        Requirement(
            "MIT3D.1", "Raft discards the entries that the service's snapshot replaces.",
            kinds: [.logNeverCompacted], isGeneral: true, tests: ["testSnapshotBasic"]),
        Requirement(
            "MIT3D.2",
            """
            A snapshot replaces only committed entries, never gives way to an older one, and is saved, sent and \
            applied together with the index and term of its own last entry.
            """,
            kinds: [.wrongSnapshot], isGeneral: true,
            tests: [
                "testSnapshotBasic", "testASnapshotOvertakesTheService", "testASnapshotIsTakenWhileOneLeaves",
                "testASnapshotIsPassedOn", "testOneSnapshotAfterAnother", "testSnapshotsInChaos",
                "testSearchSnapshots",
            ]),
        Requirement(
            "MIT3D.3", "With a snapshot after every tenth entry, Raft's saved state takes at most 2,000 bytes.",
            kinds: [.stateTooLarge], tests: ["testSnapshotBasic"],
            alsoIn: [
                "testSnapshotInstall", "testSnapshotInstallUnreliable", "testSnapshotInstallCrash",
                "testSnapshotInstallUnCrash", "testRepeatedAndLateSnapshots",
            ], isMITs: true),
        Requirement(
            "MIT3D.4",
            """
            A follower that lacks compacted entries gets the leader's snapshot, hands it to its service and goes on \
            from there, so it catches up within 30 s and applies a new command within 10 s.
            """,
            kinds: [.noAgreement],
            tests: [
                "testSnapshotInstall", "testSnapshotInstallUnreliable", "testOldRequestsAfterRestarts",
                "testASnapshotReachesAnIdleService", "testASnapshotReplacesALongerLog",
                "testTheLeaderGoesOnBeforeTheAnswer", "testRepeatedAndLateSnapshots",
            ],
            alsoIn: ["testSnapshotInstallCrash", "testSnapshotInstallUnCrash"]),
        Requirement(
            "MIT3D.5",
            """
            Every snapshot, also one from the leader, is saved in one call with the log that follows it, and later \
            saves keep it.
            """,
            kinds: [.wrongSnapshot, .notDurable],
            tests: ["testSnapshotInstallCrash", "testSnapshotInstallUnCrash", "testSnapshotInit"]),
        Requirement(
            "MIT3D.6", "Entries keep their indexes after a snapshot, even when all servers restart.",
            kinds: [.wrongSubmission], tests: ["testSnapshotAllCrash"]),
        Requirement(
            "MIT3D.7", "A server's commit index is at least the index of its snapshot, even after a restart.",
            kinds: [.commitBelowSnapshot], isGeneral: true, tests: ["testSnapshotInit"]),
    ]

    private static let promptness: [Requirement] = [
        Requirement(
            "MIT3D.12",
            """
            A leader sends its snapshot promptly: a follower catches up within 6 s after it is reconnected, 4 s after \
            it starts, or 2 s if it has the snapshot already.
            """,
            kinds: [.tooSlow], tests: ["testASnapshotReplacesALongerLog"],
            alsoIn: [
                "testASnapshotReachesAnIdleService", "testTheLeaderGoesOnBeforeTheAnswer",
                "testRepeatedAndLateSnapshots", "testASnapshotEndsWhereTheTermChanges",
            ])
    ]
}
