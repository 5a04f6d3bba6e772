import LabKit

extension GuestServer {
    /// The state includes the terms of this many entries at the end of the log. The invariants rarely need earlier
    /// ones.
    private static let lastTerms = 3
    /// When they do, this many are sent at once.
    private static let moreTerms = 256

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
                putTerms(of: raft, upTo: state.lastIndex, count: lastTerms, in: &bytes)
                return bytes
            }
        } handleCall: { question in
            var question = question
            return try raft.assumeIsolated { try answer(&question, by: $0) }
        }
    }

    private static func putTerms(
        of raft: isolated some RaftPeer, upTo index: Int, count: Int, in bytes: inout [UInt8]
    ) {
        for offset in 0..<max(0, min(count, index)) {
            bytes.put(raft.logTerm(at: index - offset)) { $0.put($1) }
        }
    }

    private static func answer(_ question: inout ByteReader, by raft: isolated some RaftPeer) throws -> [UInt8] {
        var answer: [UInt8] = []
        switch RaftQuestion(rawValue: try question.number()) {
        case .start: raft.start(try question.block()).put(in: &answer)
        case .status:
            let (term, isLeader) = raft.status()
            answer.put(term)
            answer.put(isLeader)
        case .logTerms: putTerms(of: raft, upTo: try question.integer(), count: moreTerms, in: &answer)
        case .snapshot: raft.snapshot(upTo: try question.integer(), state: try question.block())
        case nil: throw ByteReader.Malformed()
        }
        return answer
    }
}
