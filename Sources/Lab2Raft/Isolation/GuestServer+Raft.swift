import LabKit

extension GuestServer {
    /// The state includes the terms of this many entries at the end of the log. The invariants rarely need earlier
    /// ones.
    private static let termsInState = 3
    /// The number of terms in one reply when the host asks for earlier ones.
    private static let termsPerReply = 256

    /// Adapts the submission's Raft server.
    package static func raft<Raft: RaftPeer>(
        _ type: Raft.Type, on node: Node, peers: [Peer], me: Int, in process: GuestProcess
    ) -> GuestServer {
        let raft = Raft(node: node, peers: peers, me: me) { message in
            var request: [UInt8] = []
            message.put(in: &request)
            await process.runErrand(request)
        }
        return GuestServer(actor: raft) {
            raft.assumeIsolated { raft in
                var bytes: [UInt8] = []
                let state = raft.inspect()
                state.put(in: &bytes)
                putTerms(of: raft, upTo: state.lastIndex, count: termsInState, in: &bytes)
                return bytes
            }
        } handleCall: { call in
            var call = call
            return try raft.assumeIsolated { try answer(&call, by: $0) }
        }
    }

    private static func putTerms(
        of raft: isolated some RaftPeer, upTo index: Int, count: Int, in bytes: inout [UInt8]
    ) {
        for offset in 0..<max(0, min(count, index)) {
            bytes.put(raft.logTerm(at: index - offset)) { $0.put($1) }
        }
    }

    private static func answer(_ call: inout ByteReader, by raft: isolated some RaftPeer) throws -> [UInt8] {
        var answer: [UInt8] = []
        switch RaftCall(rawValue: try call.number()) {
        case .start: raft.start(try call.block()).put(in: &answer)
        case .status:
            let (term, isLeader) = raft.status()
            answer.put(term)
            answer.put(isLeader)
        case .logTerms: putTerms(of: raft, upTo: try call.integer(), count: termsPerReply, in: &answer)
        case .snapshot: raft.snapshot(upTo: try call.integer(), state: try call.block())
        case nil: throw ByteReader.Malformed()
        }
        return answer
    }
}
