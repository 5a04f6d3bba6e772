import Harness

extension RaftCluster {
    /// All of some servers must hear from the one among them that wins the next election as soon as it has.
    /// - Throws: `tooSlow`.
    public func expectHeartbeatsAtOnce(among servers: [Int]) async throws {
        let look = Duration.milliseconds(1)
        guard let leader = try await waitForLeader(among: servers, within: .seconds(5), lookingEvery: look),
            let term = status(of: leader)?.term
        else { return }
        // Who looks every 50 ms what there is to do is quick enough; the next interval comes after 100.
        let (sight, limit) = (world.now, Duration.milliseconds(80))
        world.enforces(limit, .tooSlow)
        try await sleep(for: limit)
        let deaf = servers.first { $0 != leader && (rules.lastHeard(by: $0, from: leader) ?? .zero) + look < sight }
        // It may have been deposed meanwhile.
        guard rules.areChecked, let deaf, status(of: leader)?.isLeader == true, status(of: leader)?.term == term else {
            return
        }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [leader, deaf], term: term, section: "Figure 2",
                message: """
                    S\(leader) won the election of term \(term), and no request of it has reached S\(deaf) in the \
                    \(limit.inMilliseconds) ms since then, though a message takes a few. Each other server whose \
                    time-out ends meanwhile begins another election.
                    """,
                question:
                    "A leader sends heartbeats upon its election, and then regularly: when does the first one leave?"))
    }

    /// A leader must commit some rounds of commands, one after the other, in a certain time. A round is one, two or
    /// three commands at the same instant. If the leader leads no more, nothing is asked.
    /// - Parameter fault: what is wrong meanwhile with one follower's answers, to follow "meanwhile"; nil if nothing.
    /// - Throws: `tooSlow`.
    public func expectCommits(
        ofRounds count: Int, by leader: Int, within limit: Duration, while fault: String? = nil
    ) async throws {
        world.enforces(limit, .tooSlow)
        let start = world.now
        for round in 0..<count {
            let submissions = (0...round % 3).map { submit("round \(round), number \($0)", to: leader) }
            guard let last = submissions.last ?? nil, last.isLeader else { return }
            while inspect(leader)?.commitIndex ?? 0 < last.index {
                guard world.now - start <= limit else {
                    return try world.report(notSentAtOnce(leader, round, of: count, within: limit, while: fault))
                }
                try await sleep(for: .milliseconds(1))
            }
        }
    }

    /// A leader must commit many commands that come at once without resting in between. How long they take is its own
    /// affair: it may send a few at a time. If it leads no more, nothing is asked.
    /// - Throws: `tooSlow`.
    public func expectNoRests(inBurstOf count: Int, to leader: Int) async throws {
        guard let last = (0..<count).map({ submit("burst, \($0)", to: leader) }).last ?? nil, last.isLeader else {
            return
        }
        // Who looks every 50 ms what there is to do is quick enough; the next heartbeat comes after 100.
        let rest = Duration.milliseconds(80)
        world.enforces(rest, .tooSlow)
        var rests = 0
        while let before = inspect(leader), before.role == .leader, before.commitIndex < last.index {
            let goesOn = try await world.wait(within: rest, lookingEvery: .milliseconds(2)) {
                inspect(leader)?.commitIndex != before.commitIndex
            }
            if !goesOn { rests += 1 }
            guard rests == 3 else { continue }
            return try world.report(
                LabFailure(
                    .tooSlow, nodes: [leader], term: last.term, index: before.commitIndex + 1, section: "5.3",
                    message: """
                        S\(leader) was given \(count) commands at once. Three times it has committed none of them for \
                        80 ms, though a message takes a few, and \(last.index - before.commitIndex) are left. \
                        \(situation)
                        """,
                    question: """
                        If a request carries only a part of what a follower lacks: when does the next part leave, with \
                        the answer or with the next heartbeat?
                        """))
        }
    }

    private func notSentAtOnce(
        _ leader: Int, _ round: Int, of count: Int, within limit: Duration, while fault: String?
    ) -> LabFailure {
        let question =
            if fault == nil {
                """
                When does a new command leave for the followers: at once, or with the next heartbeat? And one that was \
                submitted together with others? When is the answer counted? And if it has led before: for which old \
                answer does it still wait?
                """
            } else {
                """
                A call may take seconds to return. What waits for it: entries for another follower? Or entries for the \
                same one, though it has answered a later request?
                """
            }
        let circumstance = fault.map { "Meanwhile \($0), but the leader and the other are a majority. " } ?? ""
        return LabFailure(
            .tooSlow, nodes: [leader], term: status(of: leader)?.term, section: "5.3",
            message: """
                S\(leader) was given one, two or three commands at once, and the next when those were committed. It \
                has committed \(round) of \(count) such rounds in \(limit.inSeconds) s, though a message takes a few \
                milliseconds. \(circumstance)\(situation)
                """,
            question: question)
    }
}
