import Harness
import KitSupport

extension RaftCluster {
    /// Checks that the next leader among these servers sends its first heartbeats to the others at once.
    /// - Throws: `tooSlow`.
    package func expectHeartbeatsAtOnce(among servers: [Int]) async throws {
        let election = world.mark("a new leader is elected and its first heartbeats are due")
        let poll = Duration.milliseconds(1)
        guard let leader = try await waitForLeader(among: servers, within: .seconds(5), lookingEvery: poll),
            let term = status(of: leader)?.term
        else { return }
        election.reach()
        // The limit accepts a leader that polls every 50 ms, but not one that waits 100 ms for its next heartbeat.
        let seenAt = world.now
        let limit = Duration.milliseconds(80)
        world.enforces(limit, .tooSlow)
        try await sleep(for: limit)
        let late = servers.first { $0 != leader && (rules.lastHeard(by: $0, from: leader) ?? .zero) + poll < seenAt }
        // The leader may have been deposed meanwhile, or be an old one that does not know of its successor yet.
        guard rules.areChecked, let late, status(of: leader)?.isLeader == true, status(of: leader)?.term == term,
            rules.monitor?.cluster.leaders.keys.max() == term
        else {
            return
        }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [leader, late], term: term, section: "Figure 2",
                message: """
                    S\(leader) was the leader of term \(term) at \(seenAt), but none of its requests reached \
                    S\(late) in the next \(limit.inMilliseconds) ms.
                    """,
                question:
                    """
                    Does a new leader send its first heartbeats before it sleeps? Otherwise another server may time \
                    out and start an election.
                    """))
    }

    /// Checks that a leader commits consecutive rounds of commands within a time limit. A round is one, two or three
    /// commands at the same instant. The check ends if the leader steps down.
    /// - Parameter fault: the fault that affects one follower's replies, to follow "meanwhile"; nil if there is none.
    /// - Throws: `tooSlow`.
    package func expectCommits(
        ofRounds count: Int, by leader: Int, within limit: Duration, while fault: String? = nil
    ) async throws {
        let isTimed: Mark = world.mark("one leader accepts all rounds of timed commands")
        world.enforces(limit, .tooSlow)
        let start = world.now
        var promptRounds: Int = 0
        for round in 0..<count {
            let (began, calls): (VirtualTime, Int) = (world.now, callsMade(by: leader))
            let submissions = (0...round % 3).map { submit("round \(round), number \($0)", to: leader) }
            guard let last = submissions.last ?? nil, last.isLeader else { return }
            isTimed.reach(if: round == count - 1)
            while inspect(leader)?.commitIndex ?? 0 < last.index {
                guard world.now - start <= limit else {
                    return try reportNotSentAtOnce(
                        leader, round, of: count, prompt: promptRounds, within: limit, while: fault)
                }
                try await sleep(for: .milliseconds(1))
                if world.now - began == .milliseconds(1), callsMade(by: leader) > calls { promptRounds += 1 }
            }
        }
    }

    /// Checks that a leader commits a burst of commands without stalling. It may send them in batches of any size. The
    /// check ends if the leader steps down.
    /// - Throws: `tooSlow`.
    package func expectNoRests(inBurstOf count: Int, to leader: Int) async throws {
        let burst: Mark = world.mark("a leader accepts a burst of commands")
        guard let last = (0..<count).map({ submit("burst, \($0)", to: leader) }).last ?? nil, last.isLeader else {
            return
        }
        burst.reach()
        // The limit accepts a leader that polls every 50 ms, but not one that waits 100 ms for its next heartbeat.
        let rest = Duration.milliseconds(80)
        world.enforces(rest, .tooSlow)
        var stalls = 0
        while let before = inspect(leader), before.role == .leader, before.commitIndex < last.index {
            let goesOn = try await world.wait(within: rest, lookingEvery: .milliseconds(2)) {
                inspect(leader)?.commitIndex != before.commitIndex
            }
            if !goesOn { stalls += 1 }
            guard stalls == 3 else { continue }
            return try world.report(
                LabFailure(
                    .tooSlow, nodes: [leader], term: last.term, index: before.commitIndex + 1, section: "5.3",
                    message: """
                        S\(leader) was given \(count) commands at once. Its commit index has stalled three times for \
                        80 ms, with \(last.index &- before.commitIndex) commands left. A message takes only a few \
                        milliseconds. \(situation)
                        """,
                    question: """
                        If a request carries only some of the missing entries, does the leader send the next batch as \
                        soon as the reply arrives?
                        """))
        }
    }

    // Swift 6.3 crashes in a release build if the typed throw of `report` is inlined into the caller's loop.
    @inline(never)
    private func reportNotSentAtOnce(
        _ leader: Int, _ round: Int, of count: Int, prompt: Int, within limit: Duration, while fault: String?
    ) throws {
        let question =
            if fault == nil {
                """
                Does \(word: .start) send a new command at once? When a reply arrives, does the leader note that no \
                request is in flight any more? Does it then update commitIndex, and send the commands that have been \
                waiting? Does a re-elected leader still wait for a reply from its earlier term?
                """
            } else {
                """
                Does one slow call delay the entries for another follower? Does it delay the entries for the same \
                follower, even after that follower has replied to a later request?
                """
            }
        let circumstance = fault.map { "Meanwhile \($0), but the leader and the other follower are a majority. " } ?? ""
        let failure = LabFailure(
            .tooSlow, nodes: [leader], term: status(of: leader)?.term, section: "5.3",
            message: """
                S\(leader) was given rounds of one to three commands, each after the previous round was committed. It \
                has committed \(round) of \(count) such rounds in \(limit.inSeconds) s, though a message takes only a \
                few milliseconds. It sent a request within 1 ms of \(word: .start) in \(counted(prompt, "round")). \
                \(circumstance)\(situation)
                """,
            question: question)
        try world.report(failure)
    }
}
