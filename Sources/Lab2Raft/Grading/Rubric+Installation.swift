import Harness

extension Rubric {
    /// The four requirements on installing a snapshot that Lab 3B and MIT3D share, each under its own numbers.
    package static func installation(numbered numbers: [String]) -> [Requirement] {
        [
            Requirement(
                numbers[0],
                """
                A follower that installs a snapshot keeps the entries after it if, and only if, its entry at the \
                snapshot's index has the snapshot's term.
                """,
                kinds: [.logMismatch, .notDurable], tests: ["testSnapshotsOfOneLeaderAfterAnother"]),
            Requirement(
                numbers[1],
                """
                A follower skips the entries of an AppendEntries that its snapshot covers and accepts the rest, so the \
                leader commits with it within 30 s, and any other command is applied within 10 s.
                """,
                kinds: [.noAgreement],
                tests: [
                    "testRequestsBeginBeforeTheSnapshot", "testASnapshotEndsWhereTheTermChanges",
                    "testLateRequestsAcrossSnapshots",
                ]),
            Requirement(
                numbers[2],
                "InstallSnapshot from the current leader resets the election timer, as AppendEntries does.",
                kinds: [.timerIgnoresSnapshot], tests: ["testAMuteFollowerThatNeedsASnapshot"],
                alsoIn: ["testOneSnapshotAfterAnother"]),
            Requirement(
                numbers[3],
                """
                InstallSnapshot from an older term is refused and does not reset the election timer, so its receiver \
                still starts two elections in 4 s.
                """,
                kinds: [.staleSnapshotAccepted], tests: ["testSnapshotsOfAnOlderTermChangeNothing"]),
        ]
    }
}
