import Harness
import RunRecord

/// Finds the server that was stuck when a run ended, and the exchange that repeated. It needs no names of the paper.
struct StallFinder {
    /// What the stuck server is waiting for.
    enum Need {
        case leader
        /// To store or to commit the entry at this index.
        case entry(Int)
        case application
    }

    typealias Found = (stall: Stall, need: Need)

    let group: ObservedGroup
    let failure: LabFailure

    /// A server that has lagged for less time may be waiting for a message in flight.
    private static let shortest: Duration = .milliseconds(700)

    private var now: VirtualTime { group.world.now }
    private var names: [String] { group.names }

    var found: Found? {
        guard failure.severity == .liveness, !failure.isMisbehaviour, failure.virtualTime == now.seconds else {
            return nil
        }
        let running: [Int] = names.indices.filter { group.isRunning[$0] }
        func reach(_ id: Int) -> [Int] { running.filter { $0 != id && isOpen(id, $0) && isOpen($0, id) } }
        let able: [Int] = running.filter { reach($0).count >= (group.hasFixedMembers ? names.count / 2 : 1) }
        let leaders: [Int] = able.filter { group.states[$0].role == .leader }
        guard let leader = leaders.max(by: { group.states[$0].term < group.states[$1].term }) else {
            return group.hasFixedMembers ? election(among: able) : nil
        }
        let members: [String] = ["voters", "learners"]
            .compactMap { group.world.recorder?.value(of: $0, on: group.numbers[leader]) }.flatMap { $0.list ?? [$0] }
            .map(\.brief)
        let words: [Substring] = members.flatMap { $0.split { !$0.isLetter && !$0.isNumber } }
        // Unless the test has been waiting, a member may only just have joined.
        let followers: [Int] = reach(leader).filter {
            group.hasFixedMembers || failure.since != nil && words.contains(names[$0][...])
        }
        let stalls: [Found?] =
            followers.map { log(of: $0, behind: leader) } + [commit(of: leader, with: followers)]
            + followers.map { commit(of: $0, behind: leader) } + ([leader] + followers).map(applier)
        return stalls.compactMap(\.self).first
    }

    /// An adversary blocks messages without cutting links.
    private func isOpen(_ from: Int, _ to: Int) -> Bool {
        let channel: ObservedGroup.Channel = group.channels[from][to]
        let isBlocked: Bool =
            channel.undelivered > 3 && isOld(channel.arrivals.last ?? .zero)
            && isOld(group.channels[to][from].arrivals.last ?? .zero) && !isOld(channel.lastSending ?? .zero)
        return !isBlocked && group.world.network.isLinkUp(from: group.numbers[from], to: group.numbers[to])
    }

    private func isOld(_ time: VirtualTime) -> Bool { now - time >= Self.shortest }

    /// Since when a server's state has met a condition without a break; now if it does not.
    private func since(_ id: Int, _ condition: (RaftState) -> Bool) -> VirtualTime {
        group.histories[id].reversed().prefix { condition($0.state) }.last?.time ?? now
    }

    private func stall(
        of id: Int, for need: Need, since start: VirtualTime, _ fact: String, _ pair: (from: Int, to: Int)?
    ) -> Found? {
        guard isOld(start) else { return nil }
        let stall: Stall = Stall(
            machines: [id, pair?.from ?? id, pair?.to ?? id].uniqued().map { group.numbers[$0] },
            since: start.nanoseconds, fact: "Since \(start), \(fact).",
            exchange: pair.map { exchange(from: $0.from, to: $0.to, since: start) })
        return (stall, need)
    }

    // MARK: - Kinds of stall

    private func log(of id: Int, behind leader: Int) -> Found? {
        let own: ServerState = group.states[id]
        guard let first = group.states[leader].firstIndex(notIn: own) else { return nil }
        let index: Int = min(first, own.lastIndex + 1)
        // The leader may once have had an older entry at this index.
        let term: Int = group.states[leader].term(at: index) ?? 0
        let start: VirtualTime = max(
            since(id) { $0.lastIndex == own.lastIndex && $0.lastTerm == own.lastTerm },
            since(leader) { $0.lastIndex >= index && $0.lastTerm >= term })
        let fact: String =
            "\(names[id]) has lacked entry \(index) of the present leader \(names[leader]): \(own.words(at: index))"
        return stall(of: id, for: .entry(index), since: start, fact, (leader, id))
    }

    private func commit(of leader: Int, with followers: [Int]) -> Found? {
        let own: ServerState = group.states[leader]
        let start: VirtualTime = since(leader) {
            $0.commitIndex == own.commitIndex && $0.lastIndex > own.commitIndex && $0.lastTerm == own.term
        }
        let fact: String = """
            the leader \(names[leader]) has had uncommitted entries of its own term, and its commitIndex has stayed \
            at \(own.commitIndex)
            """
        return stall(
            of: leader, for: .entry(own.commitIndex + 1), since: start, fact, followers.first.map { (leader, $0) })
    }

    private func commit(of id: Int, behind leader: Int) -> Found? {
        let index: Int = group.states[id].commitIndex
        let start: VirtualTime = max(since(id) { $0.commitIndex == index }, since(leader) { $0.commitIndex > index })
        let fact: String =
            "\(names[id])'s commitIndex has stayed at \(index), below that of the present leader \(names[leader])"
        return stall(of: id, for: .entry(index + 1), since: start, fact, (leader, id))
    }

    /// Only the tests' own service shows what is applied.
    private func applier(of id: Int) -> Found? {
        let applied: [Int?] = group.numbers.map { group.world.recorder?.value(of: "lastApplied", on: $0)?.number }
        guard applied.contains(where: { $0 != nil }) else { return nil }
        let index: Int = applied[id] ?? 0
        let fact: String = "\(names[id])'s commitIndex has been above \(index), the last index that it has applied"
        return stall(of: id, for: .application, since: since(id) { $0.commitIndex > index }, fact, nil)
    }

    /// No server may refuse the most up-to-date log, so its owner is the one that should win.
    private func election(among able: [Int]) -> Found? {
        func rank(_ id: Int) -> (Int, Int, Int) {
            (group.states[id].lastTerm, group.states[id].lastIndex, group.campaignTerms[id].count)
        }
        guard let best = able.max(by: { rank($0) < rank($1) }) else { return nil }
        let start: VirtualTime = able.map { since($0) { $0.role != .leader } }.reduce(failure.since ?? .zero, max)
        // Where no candidate can be seen, a server's vote for itself shows its election.
        let showsCandidates: Bool = group.seenRoles.contains(.candidate)
        let terms: Set<Int> = Set(
            group.histories[best].filter {
                $0.time >= start && (showsCandidates ? $0.state.role == .candidate : $0.state.votedFor == best)
            }.map(\.state.term))
        // A server that asks for pre-votes begins no term, and need not report that it is a candidate.
        let isAsking: Bool = !terms.isEmpty || group.channels[best].contains { $0.arrivals.last ?? .zero > start }
        let pairs: [(from: Int, to: Int)] = names.indices.filter { $0 != best }.map {
            isAsking ? (best, $0) : ($0, best)
        }
        .filter { group.channels[$0.from][$0.to].arrivals.last ?? .zero > start }
        let refusal: (from: Int, to: Int)? = pairs.first {
            MessageFields(group.channels[$0.from][$0.to].lastReply?.reply ?? [], answering: .requestVote).flag != true
        }
        let candidacy: String = showsCandidates ? "become a candidate" : "been seen to vote for itself"
        let deeds: String =
            terms.isEmpty && isAsking
            ? "has sent requests, but has not \(candidacy)"
            : "has started \(counted(terms.count, "election"))"
        let fact: String = """
            none of \(able.map { names[$0] }.joined(separator: ", ")) has led. \(names[best]), whose log is at least \
            as up-to-date as the others', \(deeds)
            """
        return stall(of: best, for: .leader, since: start, fact, refusal ?? pairs.first)
    }

    private func exchange(from: Int, to: Int, since start: VirtualTime) -> String {
        let channel: ObservedGroup.Channel = group.channels[from][to]
        let count: Int = channel.arrivals.count { $0 >= start }
        guard count > 0, let request = channel.lastRequest, let time = channel.arrivals.last else {
            return "No request from \(names[from]) has reached \(names[to]) since then."
        }
        let received: String = """
            \(names[to]) received \(counted(count, "request")) from \(names[from]), the last at \(time): \
            \(request.method.name)\(MessageFields.words(request.arguments)).
            """
        guard channel.lastReply?.requestNumber == request.number, let reply = channel.lastReply?.reply else {
            return "\(received) It has not replied."
        }
        let copies: Int = channel.replies.count { $0.time >= start && $0.bytes == reply }
        return "\(received) It replied \(MessageFields.words(reply))\(copies > 1 ? ", \(copies) times in all" : "")."
    }
}
