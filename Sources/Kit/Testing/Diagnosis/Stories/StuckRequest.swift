import SimulatedWorld

/// Tells whether the clerk or a server is holding up an operation.
struct StuckRequest {
    let operation: Operation
    let history: RunHistory

    var clue: Clue? {
        let end: VirtualTime = history.horizon
        guard operation.end == nil, operation.start + .seconds(2) < end, let last = operation.attempts.last,
            let server = last.server
        else { return nil }
        let middle: VirtualTime = operation.start + (end - operation.start) / 2
        let recent: [Exchange] = operation.attempts.filter { $0.sent >= middle }
        guard !recent.isEmpty else {
            guard last.arrival != nil, last.reply == nil else { return nil }
            let fate: String = last.entry.map { " Its entry \($0.index) was \($0.fate(until: end))." } ?? ""
            return Clue(
                """
                \(operation.client) has sent no request for its \(operation.verb) since \(last.sent), and \
                \(server.name) has not replied to that one.\(fate)
                """,
                """
                Does the handler stop waiting when its entry is executed or replaced, and when the server loses \
                its leadership? Does the clerk's call have a timeout?
                """
            )
        }
        if let shard = operation.key.flatMap({ history.shards?.shard(holding: $0) }) {
            guard
                let owner = history.groups.first(where: {
                    $0.leader(at: middle)?.status(at: middle).isServing(shard) == true
                })
            else { return nil }
            if !recent.contains(where: { $0.server?.group === owner }) {
                return Clue(
                    """
                    \(operation.client) keeps asking \(server.group.name), but the leader of \(owner.name) \
                    serves shard \(shard).
                    """,
                    """
                    Does the clerk fetch and use the latest configuration after a refusal, and also when no \
                    server of a group answers? Does it find the key's shard as the servers do?
                    """
                )
            }
        }
        guard let leader = server.group.leader(at: end), leader.status(at: middle).isLeader else { return nil }
        guard recent.contains(where: { $0.server === leader }) else {
            let asked: String = Set(recent.compactMap(\.server?.name)).sorted().joined(separator: ", ")
            return Clue(
                "Since \(middle), \(operation.client) has asked only \(asked), but \(leader.name) is the leader.",
                """
                Does the clerk go on to the next server both after a refusal and after a timeout, until it has \
                tried all?
                """
            )
        }
        guard
            let answered = recent.last(where: {
                $0.server === leader && $0.entry?.commitTime != nil && $0.sent + .seconds(1) < end
            })
        else { return nil }
        if let confusion = operation.confusion(among: history.operations) { return confusion }
        let reply: String = answered.reply.map { "replies \($0.payload.text(length: 60))" } ?? "does not reply"
        return Clue(
            """
            \(leader.name) has committed \
            \(counted(operation.entries.count { $0.commitTime != nil && $0.server === leader }, "attempt")) of \
            \(operation.words), but \(reply), and the clerk goes on trying.
            """,
            """
            Does the execution give the waiting handler a result in every case, also for a duplicate or a \
            command that changes nothing? Is this command rightly taken for one?
            """
        )
    }
}
