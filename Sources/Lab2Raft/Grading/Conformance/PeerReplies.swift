import Harness

/// What one peer's replies have told a candidate or a leader in its term.
struct PeerReplies {
    /// The latest request to the peer.
    var latest: PaperRequest?
    private(set) var hasVoted: Bool = false
    /// The highest index that any reply has acknowledged.
    private(set) var acknowledged: Int = 0
    /// The same for replies to the latest request. A leader is free to discard the others.
    private(set) var promptlyAcknowledged: Int = 0
    /// The successive rejections without a lower `prevLogIndex`, or acceptances without a higher last index.
    private(set) var streak: (isAccepted: Bool, index: Int, count: Int) = (true, 0, 0)

    /// - Parameter lastIndex: where the leader's log ended some heartbeats earlier.
    mutating func add(_ reply: MessageFields, to request: PaperRequest, lastIndex: Int) {
        if request.kind == .requestVote { return hasVoted = hasVoted || reply.flag == true }
        let outcome: Bool? = request.kind == .appendEntries ? reply.flag : request.fields.flag == false ? nil : true
        guard let isAccepted = outcome, let index = try? isAccepted ? request.end : request[.prevLogIndex] else {
            return streak.count = 0
        }
        if isAccepted { acknowledged = max(acknowledged, index) }
        guard request === latest else { return }
        if isAccepted, request.kind == .appendEntries { promptlyAcknowledged = max(promptlyAcknowledged, index) }
        let isStuck: Bool =
            isAccepted ? index == streak.index && index < lastIndex : index >= streak.index && index > acknowledged
        streak = (isAccepted, index, isAccepted == streak.isAccepted && isStuck ? streak.count + 1 : 1)
    }

    mutating func didSend(_ request: PaperRequest) {
        latest = request
        // A snapshot is the last way to go back.
        if request.kind == .installSnapshot, !streak.isAccepted { streak.count = 0 }
    }
}
