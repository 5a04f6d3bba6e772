import SimulatedWorld

/// Tells whether the clerk or a server is holding up an operation.
struct StuckRequest {
    let operation: Operation
    let history: RunHistory

    func mark(in timeline: inout Timeline) -> Clue? {
        let end: VirtualTime = history.horizon
        guard operation.end == nil, operation.start + .seconds(2) < end, let last = operation.attempts.last,
            let server = last.server
        else { return nil }
        let middle: VirtualTime = operation.start + (end - operation.start) / 2
        let recent: [Exchange] = operation.attempts.filter { $0.sent >= middle }
        guard !recent.isEmpty else {
            guard last.arrival != nil else { return nil }
            timeline.add(last, nil)
            timeline.addLeadership(of: [server], until: min(end, last.sent + .seconds(3)))
            return Clue(
                "\(operation.client) asked \(server.name) at \(last.sent), and not again by \(end).",
                last.reply != nil
                    ? "What does the caller do after that reply, or without it?"
                    : """
                    Does the handler stop waiting when its entry is executed or replaced, and when the server loses \
                    its leadership? Does the call have a timeout?
                    """)
        }
        let period: String = "From \(middle) to \(end), \(operation.client)"
        if let shard = operation.key.flatMap({ history.shards?.shard(holding: $0) }) {
            guard history.showsServing else { return nil }
            let leaders: [ServerHistory] = history.groups.compactMap { $0.leader(at: end) }
            guard let owner = leaders.first(where: { $0.status(at: end).isServing(shard) })?.group else {
                return Clue(
                    "At \(end), no group's leader serves shard \(shard).",
                    "Which step of its move is missing, or had the wrong effect?")
            }
            if !recent.contains(where: { $0.server?.group === owner }) {
                return Clue(
                    "\(period) asked \(server.group.name) and never \(owner.name), whose leader serves shard \(shard).",
                    "Which group should serve it? Does the clerk fetch the configuration after each failed round?")
            }
        }
        guard let leader = server.group.leader(at: end), leader.status(at: middle).isLeader else { return nil }
        guard recent.contains(where: { $0.server === leader }) else {
            return Clue(
                "\(period) never asked the leader, \(leader.name).",
                "Does the clerk go on to the next server both after a refusal and after a timeout?")
        }
        let copies: [Exchange] = operation.attempts.filter {
            (operation.key != nil || $0.request === last.request) && $0.server?.group === server.group
                && $0.entry?.isCommitted(by: end) == true
        }
        guard let latest = copies.last(where: { $0.sent + .seconds(1) < end }), latest.sent >= middle else {
            return nil
        }
        // The first copy with the outcome that then repeats, and the first of all.
        for copy in [copies.first { $0.reply?.payload === latest.reply?.payload }, copies.first] {
            if let entry = copy?.entry { timeline.add(entry, of: operation, nil) }
        }
        return RequestStory(of: operation, key: KeyHistory(timeline.focus, in: history), in: history).twin
            ?? clue(about: copies, endingLike: latest)
    }

    /// States how a server answered the committed copies of the request.
    /// - Parameter latest: the last copy that had time for a reply.
    private func clue(about copies: [Exchange], endingLike latest: Exchange) -> Clue {
        let count: Int = Set(copies.map(\.entry?.index)).count
        let times: String = counted(count, "time")
        let name: String = history.world.names[latest.receiver]
        let fact: String =
            "By \(history.horizon), \(operation.client)'s request was committed \(times); it still waited."
        guard let reply = latest.reply?.payload else {
            let repeated: String = count > 1 ? ", also for a repeated command" : ""
            return Clue(
                "\(fact) \(name) had not replied to the copy that was sent at \(latest.sent).",
                "Does the handler get a result when its entry is executed\(repeated)?")
        }
        let same: [Exchange] = copies.filter { $0.receiver == latest.receiver && $0.reply?.payload === reply }
        let received: Int = same.count(where: { $0.completion != nil })
        return Clue(
            """
            \(fact) \(name) replied \(reply.text(length: 60)) to \(same.count) of the committed copies, and the caller \
            received \(received) of those replies.
            """,
            received > 0
                ? "Why does \(name) give that reply? If it is the right one, why does the caller not accept it?"
                : "Why does \(name) give that reply, and does it do so before the caller stops waiting?")
    }
}
