/// The number of members that must record a command on the fast path (CURP paper, section B.2).
struct Superquorum {
    /// The number of members.
    let members: Int

    /// The number of records, including the leader's, that complete a command.
    var size: Int {
        // 8A: This placeholder can never be reached, so every command takes the slow path (requirement 8A.10).
        members + 1
    }

    /// The minimum number of replies to `Collect` that contain any completed command.
    /// - Parameter answers: the number of members that replied, which is at least a majority.
    func threshold(among answers: Int) -> Int {
        // 8B: See Sources/Lab8Curp/HANDOUT.md#step-5-recovery.
        answers + 1
    }
}
