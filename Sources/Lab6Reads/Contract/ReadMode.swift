/// How a get is answered, and how the server makes sure that the answer is not stale.
public enum ReadMode: String, Codable, Sendable, CaseIterable {
    /// 6A: the leader appends an entry for the get, and answers when that entry is executed.
    case log
    /// 6A: the leader confirms its leadership with a majority.
    case readIndex
    /// 6A: any server answers. It gets the read index from the leader, which confirms its leadership with a majority.
    case followerReadIndex
    /// 6A: the client asks the leader for the value, and at the same time asks enough other servers for their terms.
    case clientDriven
    /// 6B: the leader answers by its lease, without contacting other servers.
    case lease
    /// 6B: any server answers. It gets the read index from the leader, which relies on its lease.
    case followerLease
}
