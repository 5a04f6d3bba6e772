import LabKit

extension Server {
    /// It is small, so that a follower often has only a part of its leader's log.
    private static let entriesPerRequest: Int = 2

    // MARK: - The leader

    /// Has one request under way at a time.
    func replicate(to peer: Int, in term: Int) async throws {
        while leads(term) {
            let (sentRound, next): (Int, Int) = (round, progress[peer].next)
            let reply: Acknowledgement? = await send(from: next, to: peers[peer])
            if let reply { observe(reply.term) }
            guard leads(term) else { return }
            if let reply {
                progress[peer].round = sentRound
                if reply.isAccepted { progress[peer].match = max(progress[peer].match, reply.index) }
                progress[peer].next = reply.index + 1
                advanceCommitIndex()
                notify()
            }
            try await wait {
                !self.leads(term) || self.round > sentRound
                    || reply != nil && self.progress[peer].next <= self.log.lastIndex
            }
        }
    }

    private func send(from next: Int, to peer: Peer) async -> Acknowledgement? {
        let timeout: Duration = .milliseconds(200)
        guard let previousTerm = log.term(at: next - 1) else {
            return await peer.call(InstallSnapshot(term: term, snapshot: log.snapshot), timeout: timeout)
        }
        let entries: [Entry] = (next..<log.lastIndex + 1).prefix(Self.entriesPerRequest).map { log[$0] }
        let request: AppendEntries = AppendEntries(
            term: term, previousIndex: next - 1, previousTerm: previousTerm, entries: entries, commitIndex: commitIndex)
        return await peer.call(request, timeout: timeout)
    }

    func advanceCommitIndex() {
        let index: Int = progress.map(\.match).sorted(by: >)[quorum - 1]
        if log.term(at: index) == term { commit(upTo: index) }
    }

    // MARK: - A follower

    func handle(_ request: AppendEntries) async throws -> Acknowledgement {
        guard follows(request.term) else { return Acknowledgement(term: term, isAccepted: false, index: 0) }
        compactIfDue()
        if request.previousIndex > log.snapshot.index, log.term(at: request.previousIndex) != request.previousTerm {
            return Acknowledgement(term: term, isAccepted: false, index: commitIndex)
        }
        for (index, entry) in zip((request.previousIndex + 1)..., request.entries)
        where index > log.snapshot.index && log.term(at: index) != entry.term {
            if index <= log.lastIndex {
                node.log("removes the entries \(index) to \(log.lastIndex)")
                counts.truncations += 1
                log.removeEntries(from: index)
            }
            log.entries.append(entry)
        }
        let last: Int = request.previousIndex + request.entries.count
        commit(upTo: min(request.commitIndex, last))
        return try await accept(upTo: last, in: request.term)
    }

    func handle(_ request: InstallSnapshot) async throws -> Acknowledgement {
        guard follows(request.term) else { return Acknowledgement(term: term, isAccepted: false, index: 0) }
        install(request.snapshot)
        return try await accept(upTo: request.snapshot.index, in: request.term)
    }

    /// - Returns: false if the leader of that term has been deposed.
    private func follows(_ leadersTerm: Int) -> Bool {
        observe(leadersTerm)
        guard leadersTerm == term else { return false }
        role = .follower
        resetElectionTimer()
        return true
    }

    /// A later leader can overwrite the entries while they are being saved.
    private func accept(upTo index: Int, in leadersTerm: Int) async throws -> Acknowledgement {
        try await flush()
        return Acknowledgement(term: term, isAccepted: term == leadersTerm, index: index)
    }
}
