import LabKit

extension ReadMode {
    /// Whether any server may answer, and not only the leader.
    var isAtFollower: Bool { self == .followerReadIndex || self == .followerLease }

    /// The mode as a phrase that follows "a get".
    var words: String {
        switch self {
        case .log: "through the log"
        case .readIndex: "by ReadIndex"
        case .followerReadIndex: "at a follower by ReadIndex"
        case .clientDriven: "confirmed by the client"
        case .lease: "by lease"
        case .followerLease: "at a follower by lease"
        }
    }

    /// What the student should check when a get in this mode is stale.
    var question: String {
        switch self {
        case .log: "Is the get answered only after its own entry, with the same index and term, is executed?"
        case .readIndex:
            """
            Does the leader count only replies to heartbeats that it sent after the get arrived? Do they come from a \
            majority, in its own term? Has it committed an entry of that term?
            """
        case .followerReadIndex:
            """
            Does the follower ask the leader for a new index for each get? Does the leader confirm its leadership \
            first? Does the follower execute the log up to that index before it reads?
            """
        case .clientDriven:
            """
            Do the leader and the servers asked after the get began form a majority in one term? Does the leader \
            report the term that it led when the get arrived? Has it committed an entry of that term?
            """
        case .lease, .followerLease:
            """
            Does the lease start when the heartbeats were sent, and allow for clock error on both sides? Do voters \
            keep their promise, even after a restart? Does a transfer end the lease?
            """
        }
    }
}
