/// The number of members that must record a command on the fast path (CURP paper, section B.2).
///
/// A new leader may get replies from only a majority. Within any majority, a completed command must be on more records
/// than a conflicting command can be.
struct Superquorum {
    /// The number of members.
    let members: Int

    private var majority: Int { members / 2 + 1 }

    /// The number of records, including the leader's, that complete a command: 3 of 3, 4 of 5, 6 of 7.
    var size: Int { members - majority + majority / 2 + 1 }

    /// The minimum number of replies to `Collect` that contain any completed command.
    /// - Parameter answers: the number of members that replied, which is at least a majority.
    func threshold(among answers: Int) -> Int { answers - (members - size) }
}
