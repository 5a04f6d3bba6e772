import LabKit

extension Server {
    func leads(_ term: Int) -> Bool { role == .leader && self.term == term }

    func resetElectionTimer() {
        electionDeadline = node.clock.now + node.random.duration(in: .milliseconds(250) ... .milliseconds(500))
    }

    /// Follows a newer term.
    func observe(_ newTerm: Int) {
        guard newTerm > term else { return }
        role = .follower
        ballot = HardState(term: newTerm, vote: nil)
    }

    func startElection() {
        resetElectionTimer()
        role = .candidate
        ballot = HardState(term: term + 1, vote: me)
        let request: RequestVote = RequestVote(
            term: term, candidate: me, lastIndex: log.lastIndex, lastTerm: log.lastTerm)
        var votes: Int = 1
        for peer in peers.indices where peer != me {
            Task {
                try await flush()
                guard let reply = await peers[peer].call(request) else { return }
                observe(reply.term)
                guard reply.isGranted, role == .candidate, term == request.term else { return }
                votes += 1
                if votes == quorum { lead() }
            }
        }
    }

    func handle(_ request: RequestVote) async throws -> RequestVote.Reply {
        observe(request.term)
        let isUpToDate: Bool = (request.lastTerm, request.lastIndex) >= (log.lastTerm, log.lastIndex)
        if request.term == term, ballot.vote == nil, isUpToDate {
            ballot.vote = request.candidate
            resetElectionTimer()
        }
        let reply: RequestVote.Reply = RequestVote.Reply(
            term: term, isGranted: request.term == term && ballot.vote == request.candidate)
        try await flush()
        return reply
    }

    private func lead() {
        node.log("leads term \(term)")
        let term: Int = term
        role = .leader
        progress = peers.map { _ in Progress(next: log.lastIndex + 1) }
        log.entries.append(Entry(term: term, command: nil))
        for peer in peers.indices where peer != me { Task { try await replicate(to: peer, in: term) } }
        Task {
            while leads(term) {
                beginRound()
                try await node.clock.sleep(for: .milliseconds(80))
            }
        }
    }

    /// Makes the leader send a request to every follower.
    @discardableResult
    func beginRound() -> Int {
        round += 1
        progress[me].round = round
        notify()
        return round
    }
}
