import SimulatedWorld

extension StuckMove {
    /// The most telling one comes first.
    var clues: [Clue] {
        (groups + history.groups).compactMap(missingNoOp)
            + [skippedMove ?? earlyReply ?? earlyDeletion ?? standstill].compactMap(\.self)
    }

    private func missingNoOp(in group: GroupHistory) -> Clue? {
        guard group.number != nil, let leader = group.leader(at: history.horizon) else { return nil }
        let status: Status = leader.status(at: history.horizon)
        guard status.index < status.lastIndex, !group.entries.contains(where: { $0.term == status.term }),
            let elected = leader.statuses.first(where: { $0.status.isLeader && $0.status.term == status.term })?.time,
            elected + .seconds(2) < history.horizon
        else { return nil }
        return Clue(
            """
            \(leader.name) has led term \(status.term) since \(elected) without appending an entry. Its log ends \
            at index \(status.lastIndex), but its commit index stays at \(status.index), since Raft commits \
            older entries only together with one of the current term.
            """,
            "Does a leader submit a no-op in every term that it leads, even if no client sends it a request?")
    }

    /// An owner that went on to another configuration without the shard, after which nobody served it again.
    private var skippedMove: Clue? {
        guard let shard, number > 0 else { return nil }
        let statuses: [Status] = history.groups.flatMap(\.frontier).filter { $0.time <= history.horizon }.map(\.status)
        let served: Int = statuses.filter { $0.isServing(shard) }.compactMap(\.configuration).max() ?? 0
        let former: Int? = history.owners.dropFirst(served).first?[shard]
        guard
            let skipped = stride(from: served + 1, to: number, by: 1).first(where: {
                ![0, former].contains(history.owners[$0][shard])
            }),
            let group = history.groups.first(where: { $0.number == history.owners[skipped][shard] }),
            let next = group.frontier.first(where: {
                $0.status.configuration ?? 0 > skipped && $0.time <= history.horizon
            })
        else { return nil }
        return Clue(
            """
            Configuration \(skipped) gave shard \(shard) to \(group.name), but \(next.server.name) went on to \
            configuration \(next.status.configuration ?? 0) at \(next.time) without having served it.
            """,
            """
            Does the group wait for all its new shards before it applies the next configuration? Is that checked \
            when the entry is executed?
            """
        )
    }

    /// The previous owner dropped what it had set aside for this move.
    private var earlyDeletion: Clue? {
        guard let shard, groups.count > 1,
            !groups[0].frontier.contains(where: { $0.status.configuration == number && $0.status.isServing(shard) })
        else { return nil }
        let focus: Focus = Focus(shard: shard)
        let steps: [Transition] = history.progress(of: groups[1])
        func effects(_ step: Transition) -> [Change] {
            groups[1].state.effects(of: step).filter { focus.concernsShard($0, of: step) }
        }
        guard let release = steps.lastIndex(where: { $0.from.status.isServing(shard) }) else { return nil }
        let kept: [Int?] = effects(steps[release]).filter { $0.old == nil }.map(\.new?.fingerprint)
        for step in steps[(release + 1)...] {
            guard let removal = effects(step).first(where: { $0.new == nil && kept.contains($0.old?.fingerprint) }),
                step.to.state[removal.property]?.children.contains(where: {
                    kept.contains($0.value.fingerprint) && step.to.state[removal.property]?.kind == .list
                }) != true
            else { continue }
            let cause: String =
                step.entries.first { $0.command?.names(shard: shard) == true }.map { " when it applied \($0.words)" }
                ?? ""
            return Clue(
                """
                At \(step.to.time), \(step.to.server.name) removed \(removal.path.name)\(cause), although \
                \(groups[0].name) has not served shard \(shard) in configuration \(number).
                """,
                """
                Does the old owner delete only the copy of the move that was confirmed, and does the new owner \
                confirm only what it has installed?
                """
            )
        }
        return nil
    }

    /// A reply that ended the exchange, although no entry was committed for it.
    private var earlyReply: Clue? {
        guard shard != nil, let last = exchanges.last, last.completion != nil, let server = last.server,
            let (time, reply) = last.reply,
            time + .seconds(2) < history.horizon
        else { return nil }
        if last.bypassesLog, server.group === groups[0], earlyDeletion != nil {
            return Clue(
                """
                \(server.name), then in configuration \(server.status(at: time).configuration ?? 0), replied \
                \(reply.text(length: 60)) to \(last.method) without appending an entry. The sender then dropped \
                the shard, which \(groups[0].name) still lacks in configuration \(number).
                """,
                """
                When does the handler of \(last.method) give that reply without the log? Does the sender delete \
                its copy only after a reply that proves the installation?
                """
            )
        }
        guard let entry = last.entry, entry.commitTime == nil else { return nil }
        return Clue(
            """
            \(entry.server.name) replied \(reply.text(length: 60)) to the last \(last.method), at \(time), but \
            its entry \(entry.index) was never committed.
            """,
            """
            Does that handler confirm a request only after its own entry has been executed? Does the sender try \
            again after any other reply?
            """
        )
    }

    /// Names what the leaders still have on record for a move that nobody works on.
    private func idleMove(of shard: Int, after fact: String) -> Clue {
        let focus: Focus = Focus(shard: shard)
        var rows: [(table: String, words: String, isLocal: Bool)] = []
        for group in groups {
            guard let leader = group.leader(at: history.horizon),
                let sample = history.sample(of: leader, at: history.horizon)
            else { continue }
            for (path, table) in sample.state.properties
            where table.isCollection && path.first != StateReader.inspection {
                // A list of numbers, such as the owners, has a row for every shard.
                for row in table.children
                where focus.isShard(row, in: table) && (table.kind == .table || Int(row.value.text) == nil) {
                    let words: String =
                        "\(leader.name) has \((path + [row.label]).name) = \(focus.text(of: row.value, length: 70))"
                    rows.append(
                        (
                            path.name, words,
                            !group.state.properties.contains(path) && (table.kind == .table || row.value.text == "true")
                        ))
                }
            }
        }
        if let local = rows.first(where: \.isLocal) {
            return Clue(
                "\(fact) Outside its replicated state, \(local.words).",
                """
                Does `\(local.table)` keep the leader from trying again? Is it reset on every path, also after a \
                failed call or a lost leadership?
                """
            )
        }
        guard !rows.isEmpty else {
            return Clue(
                fact + " Neither leader has a table with a row for that shard.",
                "Which entry below should have recorded the move, or has removed that record too soon?")
        }
        let tables: String = rows.prefix(3).map { "`\($0.table)`" }.uniqued().joined(separator: " and ")
        return Clue(
            "\(fact) \(rows.prefix(3).map(\.words).joined(separator: ", and ")).",
            """
            Did applying configuration \(number) put the right group and servers into \(tables)? Does every \
            leader act on that until the shard has arrived?
            """
        )
    }

    private var standstill: Clue? {
        guard let leader = groups[0].leader(at: history.horizon)?.name else { return nil }
        let recent: [Exchange] = exchanges.filter { $0.sent + .seconds(3) > history.horizon }
        guard start + .seconds(3) < history.horizon else { return nil }
        guard let shard else {
            let fact: String =
                """
                \(leader) leads \(groups[0].name) and has all its shards of configuration \(number), but does \
                not go on to the next.
                """
            return recent.contains { $0.server?.group.number == nil }
                ? Clue(
                    fact,
                    """
                    It still calls the shard master, as shown below. What does it ask for, and what becomes of \
                    the answer?
                    """
                )
                : Clue(
                    fact + " It has stopped calling the shard master.",
                    "Which of its variables below keeps it from asking, and what should have reset that variable?")
        }
        let fact: String =
            """
            \(leader) leads \(groups[0].name), which owns shard \(shard) in configuration \(number), but does \
            not serve it.
            """
        guard groups.allSatisfy({ $0.leader(at: history.horizon) != nil }) else { return nil }
        guard let last = recent.last else {
            let silence: String =
                exchanges.last.map {
                    "The last request for this move was \(history.world.names[$0.sender])'s, at \($0.sent)."
                } ?? "Neither group has sent a request for this move."
            return idleMove(of: shard, after: "\(fact) \(silence)")
        }
        return Clue(
            "\(fact) The request \(last.method) is still being repeated.",
            """
            Does \(last.method) reach the right group's leader, with the right numbers? If so, which variable \
            below makes it fail, and which entry left that variable so?
            """
        )
    }
}
