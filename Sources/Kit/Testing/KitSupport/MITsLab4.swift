/// Where Lab 4 demands more than MIT's sharded store of 2020 to 2024. This matters only with
/// `Limitation.extrasOfLab4`.
package enum MITsLab4 {
    /// The tests that make requests which MIT leaves undefined: a redundant join or leave, an impossible move, or the
    /// leave of the last group that has data. No other test sends those.
    private static let undefinedTests: Set<Substring> = [
        "testRequestsNameWhatIsNotThere", "testWhatIsThereIsDecidedAtExecution", "testTheLastGroupLeaves",
    ]
    /// The requirements of MIT's two challenges, which are optional there.
    private static let challenges: Set<String> = ["4B.14", "4B.15"]
    /// The bounds on the time of a hand-over, which MIT lacks.
    private static let deadlines: Set<String> = ["4B.8", "4B.9", "4B.10"]

    static let note: String =
        "Lab 4 demands more than MIT: partitions, duplicates, moves, bounds on time and both challenges."

    /// - Parameter test: `Target.Class/method`.
    package static func leavesUndefined(test: String) -> Bool {
        Limitation.extrasOfLab4.applies && test.hasPrefix("Lab4")
            && undefinedTests.contains(test.split(separator: "/").last ?? "")
    }

    /// Whether only Quorum makes a requirement.
    /// - Parameter isTestOfMIT: MIT's own tests must end too, whichever requirement their stall cites.
    package static func lacks(requirement: String?, isTestOfMIT: Bool) -> Bool {
        guard let requirement, Limitation.extrasOfLab4.applies else { return false }
        return challenges.contains(requirement) || !isTestOfMIT && deadlines.contains(requirement)
    }
}
