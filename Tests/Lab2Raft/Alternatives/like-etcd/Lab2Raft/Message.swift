import LabKit

struct Message: RPC {
    enum Kind: Codable { case vote, voteResponse, append, appendResponse, heartbeat, heartbeatResponse, snapshot }

    /// An empty reply, which only acknowledges that the message arrived.
    struct Reply: Codable, Sendable {}

    var kind: Kind
    var term = 0
    var from = 0
    var index = 0
    var logTerm = 0
    var commit = 0
    var isRejection = false
    var hint = 0
    var entries: [Entry] = []
    var snapshot: [UInt8] = []
}

struct Progress {
    enum State { case probe, replicate, snapshot }

    var state = State.probe
    var match = 0
    var next: Int
    var isProbeSent = false
    var isActive = false
    var sentCommit = 0
    /// The last index of each append that is in flight.
    var inFlight: [Int] = []

    var isFull: Bool { inFlight.count >= 32 }

    mutating func enter(_ state: State, next: Int) {
        (self.state, self.next, isProbeSent, inFlight) = (state, next, false, [])
    }
}
