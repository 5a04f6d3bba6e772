import SimulatedWorld

/// Lists requests with their outcomes, and each one that repeats only once.
struct Exchanges {
    private let history: RunHistory

    init(in history: RunHistory) { self.history = history }

    func section(_ heading: String, of exchanges: [Exchange], _ importance: Section.Importance) -> Section {
        var section: Section = Section(heading)
        // A request that is still under way has no outcome yet.
        let settled: [Exchange] = exchanges.filter { $0.reply != nil || $0.sent + .milliseconds(200) < history.horizon }
        let requests: [[Exchange]] = Self.grouped(settled.suffix(2000)) { exchange in
            let groups: [String] = [exchange.server, history.servers[exchange.sender]].map { $0?.group.name ?? "" }
            return "\(exchange.method) \(exchange.request.caseName) \(groups)"
        }
        for copies in requests.suffix(4) {
            guard let last = copies.last else { continue }
            let isSame: Bool = copies.allSatisfy { $0.request.bytes == last.request.bytes && $0.sender == last.sender }
            let count: String =
                copies.count == 1
                ? "" : "  (the last of \(copies.count)\(isSame ? "" : " similar ones") since \(copies[0].sent))"
            let outcomes: [[Exchange]] = Self.grouped(
                copies.filter { $0.sender == last.sender && $0.request.bytes == last.request.bytes }
            ) { "\($0.reachedLeader) \($0.arrival == nil) \($0.reply?.payload.bytes.prefix(24) ?? [])" }
            let ofLeaders: [[Exchange]] = outcomes.filter { $0[0].reachedLeader }.suffix(2)
            let shown: [[Exchange]] =
                ofLeaders + outcomes.filter { !$0[0].reachedLeader }.suffix(ofLeaders.isEmpty ? 2 : 1)
            section.add(
                "\(history.world.names[last.sender]) sends \(last.words)\(count)", at: last.sent,
                details: shown.map(outcome),
                importance == .important && copies[0] === requests.last?[0] ? .essential : importance)
        }
        return section
    }

    private func outcome(of copies: [Exchange]) -> String {
        let last: Exchange = copies[copies.count - 1]
        let names: String = Set(copies.map { history.world.names[$0.receiver] }).sorted().joined(separator: ", ")
        var facts: [String] =
            last.entry.map {
                ["\(copies.count > 1 ? "last as " : "")entry \($0.index), \($0.fate(until: history.horizon))"]
            } ?? []
        if last.reachedLeader, last.bypassesLog { facts.append("appends no entry") }
        if let (time, reply) = last.reply {
            let loss: String = copies.allSatisfy { $0.completion == nil } ? ", which is not received" : ""
            facts.append(
                "replies \(reply.text(length: 110))\(time == last.entry?.commitTime ? "" : " at \(time)")\(loss)")
        } else {
            facts.append(last.arrival == nil ? "the request does not arrive" : "no reply seen")
        }
        let count: String = copies.count > 1 ? ", \(copies.count) times" : ""
        return "=> \(names)\(last.reachedLeader ? " as leader" : "")\(count): \(facts.joined(separator: "; "))"
    }

    /// In the order of each group's last exchange.
    private static func grouped(_ exchanges: [Exchange], by key: (Exchange) -> String) -> [[Exchange]] {
        Dictionary(grouping: exchanges.indices) { key(exchanges[$0]) }.values.sorted { $0.last ?? 0 < $1.last ?? 0 }
            .map { $0.map { exchanges[$0] } }
    }

    /// For a bound on traffic: who sent what, Raft's requests included.
    func busiest(since start: VirtualTime?) -> [Section] {
        let end: VirtualTime = history.horizon
        let start: VirtualTime =
            start ?? VirtualTime(nanoseconds: end.nanoseconds - min(end.nanoseconds, 1_000_000_000))
        let sent: [SentMessage] =
            history.world.recorder?.sent.filter { $0.request == nil && $0.time >= start && $0.time <= end } ?? []
        let kinds = Dictionary(grouping: sent) { "\($0.method) from \(history.world.names[$0.sender])" }
        var counts: Section = Section("The most frequent requests from \(start) to \(end):")
        for (name, all) in kinds.sorted(by: { ($1.value.count, $0.key) < ($0.value.count, $1.key) }).prefix(8) {
            counts.add("\(all.count) \(name), \(all.reduce(0) { $0 + $1.bytes }) bytes in all", .essential)
        }
        return [
            counts,
            section(
                "The service's own requests:", of: history.traffic.exchanges.filter { $0.sent >= start }, .important),
        ]
    }
}
