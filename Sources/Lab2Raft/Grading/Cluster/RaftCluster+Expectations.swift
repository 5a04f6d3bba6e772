import Harness
import KitSupport
import LabKit
import LabRPC

// Small checks that scenarios share, with their failure messages.

extension RaftCluster {
    /// Checks that a command was applied at the index that `agree` returned, and that this is the expected index.
    public func expect(_ command: String, at index: Int, got agreed: Int) throws {
        let found = self.command(at: agreed)
        let name = oneLine(bytes: Array(command.utf8))
        guard found == command else {
            let other = found.map { oneLine(bytes: Array($0.utf8)) } ?? "nothing"
            throw LabFailure(
                .wrongSubmission, nodes: connectedServers, index: agreed, section: "5.3",
                message: "\(name) was promised index \(agreed), but \(other) was applied there.",
                question: """
                    Does \(word: .start) return the index of the entry that it appended? Can that entry be replaced?
                    """)
        }
        guard agreed != index else { return }
        try world.report(
            LabFailure(
                agreed > index ? .extraEntry : .wrongSubmission, nodes: connectedServers, index: agreed, section: "5.3",
                message: "\(name) was committed at index \(agreed), but should be at index \(index).",
                question: """
                    Is the first index 1, and does \(word: .start) return the index of the new entry? Does the log \
                    hold anything but commands?
                    """))
    }

    /// Checks that no server has applied an index, unless it holds a no-op or a later leader committed it.
    /// - Parameter reason: why it can't be committed, to end the sentence "it can't be committed, because …".
    package func expectNothingCommitted(at index: Int, because reason: String) throws {
        let count = committedCount(at: index)
        guard count > 0, rules.monitor?.isCommittedUnasked(index) != true else { return }
        throw LabFailure(
            .unexpectedCommit, nodes: connectedServers, index: index, section: "5.3",
            message: """
                \(serverCount(count)) applied index \(index), but it can't be committed, because \(reason).
                """,
            question: """
                Does the leader commit an entry only when a majority of all \(size) servers stores it, including those \
                that it cannot reach?
                """)
    }

    /// Checks that a server accepts a command as the leader, at an index in the range.
    package func expectAccepted(_ command: String, by server: Int, at indexes: ClosedRange<Int>) throws {
        _ = try acceptedIndex(of: command, by: server, expecting: indexes)
    }

    /// Like `expectAccepted`, but returns the index. It can exceed the range if the profile tolerates extra entries.
    package func acceptedIndex(of command: String, by server: Int, expecting indexes: ClosedRange<Int>) throws -> Int {
        guard let submission = submit(command, to: server) else {
            throw LabFailure(
                .testError, nodes: [server], message: "the test submits '\(command)' to S\(server), which is down.")
        }
        let expected =
            indexes.count == 1 ? "index \(indexes.lowerBound)" : "index \(indexes.lowerBound) or \(indexes.upperBound)"
        if submission.isLeader, indexes.contains(submission.index) { return submission.index }
        let answer = submission.isLeader ? "index \(submission.index)" : "that it is not the leader"
        let wrongIndex: LabFailure.Kind = submission.index > indexes.upperBound ? .extraEntry : .wrongSubmission
        let failure = LabFailure(
            submission.isLeader ? wrongIndex : .commandRefused, nodes: [server], term: submission.term,
            index: submission.isLeader ? submission.index : nil,
            message: """
                S\(server) was the leader a moment ago and should accept '\(command)' at \(expected), but \
                \(word: .start) returned \(answer). \(situation)
                """,
            question: "Does \(word: .start) accept every command on a leader, append it at once, and return its index?")
        guard failure.kind == .extraEntry else { throw failure }
        try world.report(failure)
        return submission.index
    }

    /// Checks that a leader gave a command the next free index.
    /// - Parameters:
    ///   - submission: the result of `start`.
    ///   - first: the result for the first command of the series.
    ///   - number: how many commands after the first this one came.
    package func expectNext(_ submission: Submission, after first: Submission, number: Int, from server: Int) throws {
        let next: Int = try ReportedNumber(first.index, as: "index", from: "S\(server)'s \(word: .start)").adding(
            number)
        guard submission.index != next else { return }
        let failure = LabFailure(
            submission.index > next ? .extraEntry : .wrongSubmission, nodes: [server],
            term: first.term, index: submission.index,
            message: """
                S\(server)'s \(word: .start) returned index \(submission.index) for command \(number + 1) of a series. \
                The first command got index \(first.index), so this one must get \(next).
                """,
            question: "Is the command already in the log when \(word: .start) returns?")
        guard failure.kind == .extraEntry else { throw failure }
        try world.report(failure)
    }

    /// Checks that the log contains commands that were accepted or applied earlier.
    /// - Parameters:
    ///   - commands: the commands.
    ///   - log: all applied commands.
    ///   - reason: why each of them must be there, to follow "though".
    package func expectAll(_ commands: [String], in log: Set<String>, seenBy reason: String) throws {
        guard let lost = commands.first(where: { !log.contains($0) }) else { return }
        throw LabFailure(
            .lostCommand, nodes: connectedServers, section: "5.4",
            message: "'\(lost)' is not in the log, though \(reason).",
            question: """
                Can a server lose entries in a crash? Does \(word: .start) choose the index and append the entry with \
                no \(word: .suspension) in between?
                """
        )
    }

    /// Checks that enough commands have been applied by now.
    /// - Parameters:
    ///   - bound: the least number that must have been applied.
    ///   - count: how many were submitted.
    ///   - duration: the time over which they were submitted.
    package func expectProgress(to bound: Int, of count: Int, in duration: Duration) throws {
        world.enforces(duration, .tooSlow)
        guard lastApplied < bound else { return }
        try world.report(
            LabFailure(
                .tooSlow, nodes: connectedServers, index: lastApplied, section: "5.3",
                message: """
                    of \(count) commands that were submitted in \(duration.inSeconds) s, \(lastApplied) were applied, \
                    but at least \(bound) should have been. \(situation)
                    """,
                question: """
                    Does the leader commit what a majority stores, even while later entries are in flight? Does a \
                    follower reply without waiting for \(word: .apply)? Is leaderCommit the leader's commitIndex, and \
                    not its lastApplied?
                    """))
    }

    /// Checks that every server soon applies an index that some server has already applied.
    /// - Throws: `tooSlow` after the limit, and `noAgreement` after another 30 seconds.
    package func expectAppliedEverywhere(upTo index: Int, within limit: Duration) async throws {
        func failure(_ kind: LabFailure.Kind, after time: Duration) -> LabFailure {
            LabFailure(
                kind, nodes: connectedServers, index: index, section: "5.3",
                message: """
                    \(serverCount(committedCount(at: index))) of \(size) applied index \(index) within \
                    \(time.inSeconds) s after the network healed. \(situation)
                    """,
                question: """
                    Does the leader step back one entry per round trip? A follower that rejects a request can return \
                    the conflicting term and its first index, so that the leader skips the whole term (end of section \
                    5.3).
                    """)
        }
        let grace = Duration.seconds(30)
        world.enforces(limit, .tooSlow)
        world.enforces(grace, .noAgreement)
        if try await world.wait(within: limit, until: { committedCount(at: index) == size }) { return }
        try world.report(failure(.tooSlow, after: limit))
        // Submit a command, because a new leader commits older entries only along with one of its own term.
        for server in connectedServers { _ = submit("after \(world.now), at S\(server)", to: server) }
        if try await world.wait(within: grace, until: { committedCount(at: index) == size }) { return }
        throw failure(.noAgreement, after: limit + grace)
    }

    // MARK: - Terms

    /// Checks that a server has stepped down, because the leader of a newer term can reach it.
    package func expectFollower(_ server: Int, of leader: Int) throws {
        world.enforces(electionTimeout, .staleLeader)
        guard let status = status(of: server), status.isLeader else { return }
        if rules.areChecked, world.now - (rules.lastHeard(by: server, from: leader) ?? .zero) > .milliseconds(500) {
            return try world.report(
                LabFailure(
                    .staleLeader, nodes: [leader, server], term: status.term, section: "5.2",
                    message: """
                        S\(leader) was elected a second ago, but none of its requests has reached S\(server) in the \
                        last 500 ms. S\(server) can receive messages but cannot reply, and still claims to lead term \
                        \(status.term). \(situation)
                        """,
                    question: """
                        Does a leader keep sending heartbeats to every follower, including one that has not replied?
                        """))
        }
        try world.report(
            LabFailure(
                .staleLeader, nodes: [server, leader], term: status.term, section: "5.1",
                message: """
                    S\(server) still claims to lead term \(status.term) a second after S\(leader) was elected in a \
                    newer one, although S\(leader)'s requests reach it. \(situation)
                    """,
                question: "Does a leader that receives a request of a newer term become a follower?"))
    }

    /// Checks that the leader is one of the servers that could win the election.
    /// - Parameter reason: ends the sentence "only S1 could be elected, because …".
    public func expect(_ leader: Int, isOneOf candidates: [Int], because reason: String) throws {
        guard !candidates.contains(leader) else { return }
        // The invariants found every vote valid, so this is only a needless election, not a safety violation.
        if rules.areChecked {
            return try world.report(
                LabFailure(
                    .unstableTerm, nodes: [leader], term: status(of: leader)?.term, section: "5.2",
                    message: """
                        S\(leader) leads, but only \(names(candidates)) should, because \(reason). \(situation)
                        """,
                    question: "Are heartbeats sent often enough, and does each one reset the election timer?"))
        }
        throw LabFailure(
            .unexpectedLeader, nodes: [leader], term: status(of: leader)?.term, section: "5.4.1",
            message:
                "S\(leader) leads, but only \(names(candidates)) could be elected, because \(reason). \(situation)",
            question: "Which server voted for a candidate whose log is less up-to-date than its own?")
    }

    /// Checks that all new servers start in term 0, or in that of the entries with which they begin.
    package func expectFirstBoot() throws {
        for server in 0..<size {
            guard let status = status(of: server), status.term != 0, status.term != inspect(server)?.lastTerm else {
                continue
            }
            try world.report(
                LabFailure(
                    .termSkipped, nodes: [server], term: status.term, section: "Figure 2",
                    message: "S\(server), a new server on a new disk, starts in term \(status.term).",
                    question: "Is currentTerm initialised to 0 on first boot (Figure 2, persistent state)?"))
        }
    }

    /// Checks that a leader's term is at least 1.
    package func expectFirstTerm(_ term: Int, of leader: Int) throws {
        guard term < 1 else { return }
        throw LabFailure(
            .termsDisagree, nodes: [leader], term: term, section: "Figure 2",
            message: "S\(leader) leads term \(term), but the first election must be in term 1.",
            question: "Does a server increment currentTerm when it starts an election?")
    }

    /// Checks that the term has not changed, in a scenario that gives no reason for an election.
    /// - Parameters:
    ///   - fault: the harmless fault, if any, to end the sentence "though nothing failed".
    ///   - question: what the student should check.
    package func expectSameTerm(
        _ term: Int, as later: Int, though fault: String = "",
        question: String = "Are heartbeats sent often enough, and does each one reset the election timer?"
    ) throws {
        guard later != term else { return }
        let timer: String =
            wasEndedByItsLeader(term)
            ? "Does a leader start an election when its own election timer fires?"
            : "After its sleep, does the timer check whether its deadline has moved?"
        try world.report(
            LabFailure(
                .unstableTerm, nodes: connectedServers, term: later, since: end(ofTerm: term), section: "5.2",
                message: """
                    the term changed from \(term) to \(later) though nothing \
                    failed\(fault.isEmpty ? "" : " " + fault). \(prelude(toTermAfter: term))
                    """,
                question: "\(question) \(timer)"))
    }

    /// Checks that a leader still leads its term, despite late messages from a candidate of the same term.
    package func expectStillLeading(_ leader: Int, inTerm term: Int, despite rival: Int) throws {
        guard let status = status(of: leader), !status.isLeader || status.term != term else { return }
        try world.report(
            LabFailure(
                .unstableTerm, nodes: [leader, rival], term: status.term, since: end(ofTerm: term), section: "5.2",
                message: """
                    S\(leader) was elected in term \(term) and no longer leads it. The only fault was that messages \
                    from S\(rival), another candidate, took a second. \(situation)
                    """,
                question: """
                    Does a candidate become a follower on a request from the leader of its own term? Do late requests \
                    and replies of that term leave the leader unchanged?
                    """))
    }

    /// Checks that the intervals between a server's elections are not all the same.
    /// - Parameter waits: the intervals.
    package func expectDifferent(_ waits: [Duration], of server: Int) throws {
        world.enforces(.seconds(12), .noLeader)
        world.enforces(.milliseconds(5), .unsuitableTimeout)
        guard let shortest = waits.min(), let longest = waits.max() else {
            throw LabFailure(
                .noLeader, nodes: [server], section: "5.2",
                message: "S\(server), cut off from all others, started fewer than two elections in 12 seconds.",
                question: """
                    Does a candidate that neither wins nor loses start another election when its election timeout \
                    elapses?
                    """)
        }
        guard longest - shortest < .milliseconds(5) else { return }
        try world.report(
            LabFailure(
                .unsuitableTimeout, nodes: [server], section: "5.2",
                message: """
                    S\(server), cut off from all others, waited equally long before each of \(waits.count) elections: \
                    \(shortest.inMilliseconds) ms.
                    """,
                question: """
                    Is a new random timeout drawn each time the election timer is reset? With equal timeouts, two \
                    candidates split the vote again and again.
                    """))
    }

    /// Checks that a candidate's timeouts are short enough to elect a leader within five seconds after two split votes.
    /// - Parameter waits: the times that it waited before its elections.
    package func expectShort(_ waits: [Duration], of server: Int) throws {
        let limit = Duration.milliseconds(2500)
        world.enforces(limit, .unsuitableTimeout)
        guard let longest = waits.max(), let shortest = waits.min(), longest > limit else { return }
        try world.report(
            LabFailure(
                .unsuitableTimeout, nodes: [server], section: "5.2",
                message: """
                    S\(server), cut off from all others, waited \(longest.inMilliseconds) ms before one of its \
                    elections, and \(shortest.inMilliseconds) ms before another. That is too long to elect a leader \
                    within five seconds after several split votes.
                    """,
                question: "Is the election timeout at most 2.5 s? It must not grow after a defeat."))
    }

    /// Checks that a server's election timeout does not grow after it loses an election. Timeouts are random, so the
    /// check fails only if every later wait is longer, and the mean is nearly twice as long.
    /// - Parameters:
    ///   - later: the times that a server waited after losing elections.
    ///   - first: the times that followers waited after the last request from their leader.
    public func expect(_ later: [Duration], of server: Int, toBeLike first: [Duration]) throws {
        func mean(_ waits: [Duration]) -> Duration { waits.reduce(.zero, +) / waits.count }
        let factor = 1.75
        world.enforces(factor, "times", .unsuitableTimeout)
        guard later.count >= 8, let shortest = later.min(), let longest = first.max(), shortest > longest,
            mean(later) > mean(first) * factor
        else { return }
        try world.report(
            LabFailure(
                .unsuitableTimeout, nodes: [server], section: "5.2",
                message: """
                    followers that were cut off started an election after \(mean(first).inMilliseconds) ms on average, \
                    and never later than \(longest.inMilliseconds) ms. After its defeats S\(server) waited \
                    \(mean(later).inMilliseconds) ms on average, and never less than \(shortest.inMilliseconds) ms.
                    """,
                question: """
                    Does a candidate draw its timeout from the same range as a follower? Does it measure the timeout \
                    from the start of its last election?
                    """))
    }

    /// The failure to throw if the term changed in every attempt of a scenario.
    package func termKeptChanging(attempts: Int) -> LabFailure {
        LabFailure(
            .noAgreement, nodes: connectedServers, since: end(ofTerm: newestTerm - 1),
            message: """
                the leader or its term changed in each of \(attempts) attempts to submit a few commands, though \
                nothing failed. \(situation)
                """,
            question: """
                Do requests with entries reset a follower's election timer? Does the leader keep sending heartbeats \
                while it replicates?
                """)
    }

    // MARK: - Costs

    /// Checks that the number of RPCs used for a purpose is within bounds.
    /// - Parameters:
    ///   - purpose: ends the sentence "the cluster used 99 RPCs to …".
    ///   - before: the traffic before the measured period; nil for the start of the run.
    ///   - question: what the student should check if there are too many.
    package func expectRPCs(
        _ count: Int, within bounds: ClosedRange<Int>, to purpose: String, since before: Traffic? = nil,
        question: String? = nil
    ) throws {
        world.enforces(bounds.upperBound, "RPCs", .tooManyRPCs)
        if count > bounds.upperBound {
            // Some tests count only one server's requests.
            let total: Int = traffic.calls - (before?.calls ?? 0)
            let whole: String = total > count ? "With those that this limit ignores, there were \(total). " : ""
            try world.report(
                LabFailure(
                    .tooManyRPCs, nodes: connectedServers,
                    message: """
                        the cluster used \(count) RPCs to \(purpose), but only \(bounds.upperBound) are allowed. \
                        \(whole)\(world.traffic(since: before ?? Traffic()))
                        """,
                    question: question ?? """
                        Does the leader send each follower at most ten heartbeats a second? Does it send all waiting \
                        entries in one request?
                        """))
        }
        if count < bounds.lowerBound {
            try world.report(
                LabFailure(
                    .tooFewRPCs, nodes: connectedServers,
                    message: """
                        the cluster used \(count) RPCs to \(purpose), but that takes at least \(bounds.lowerBound). \
                        Servers may communicate only through messages.
                        """,
                    question: "Do servers share a static variable?"))
        }
    }

    /// Checks that the number of bytes sent for a purpose is within bounds.
    /// - Parameters:
    ///   - bounds: the fewest and the most that may be sent.
    ///   - purpose: ends the sentence "the cluster used 99 bytes of traffic to …".
    package func expectBytes(_ count: Int, within bounds: ClosedRange<Int>, to purpose: String) throws {
        world.enforces(bounds.upperBound, "bytes", .tooManyBytes)
        if bounds.lowerBound > 0 { world.enforces(bounds.lowerBound, "bytes", .tooFewBytes) }
        if count < bounds.lowerBound {
            try world.report(
                LabFailure(
                    .tooFewBytes, nodes: connectedServers, section: "5.3",
                    message: """
                        the cluster used \(count) bytes of traffic to \(purpose), but that takes at least \
                        \(bounds.lowerBound). Each command must reach each follower in a message.
                        """,
                    question: "Do servers share a static variable? Does AppendEntries carry the whole command?"))
        }
        let bound = bounds.upperBound
        guard count > bound else { return }
        try world.report(
            LabFailure(
                .tooManyBytes, nodes: connectedServers, section: "5.3",
                message: "the cluster used \(count) bytes of traffic to \(purpose), but only \(bound) are allowed.",
                question: """
                    Does nextIndex advance after a success, and go back only as far as needed after a rejection? Is an \
                    entry sent again while its first copy is in flight? Can a late reply, or a copy made before an \
                    \(word: .suspension), overwrite newer progress?
                    """
            ).showing(messages: world.recorder?.largestMessages(inLast: count) ?? []))
    }

    // MARK: - Helpers

    /// Whether some running server is not in this term.
    package func hasTermOther(than term: Int) -> Bool {
        (0..<size).contains { server in status(of: server).map { $0.term != term } ?? false }
    }

    /// A command that consists of `length` random letters and digits.
    package func randomCommand(length: Int) -> String { world.randomWord(length: length) }
}
