import SimulatedWorld

/// Lists requests with their outcomes, and each one that repeats only once.
struct Exchanges {
    let history: RunHistory

    func section(_ heading: String, of exchanges: [Exchange]) -> Section {
        var section: Section = Section(heading)
        let requests: [[Exchange]] = Self.grouped(exchanges) {
            "\($0.sender) \($0.method) \(ObjectIdentifier($0.request).hashValue)"
        }
        // A request whose number changes each time must not push out the others.
        let latest: [[Exchange]] = requests.map(\.[0].method).uniqued().flatMap { method in
            let all: [[Exchange]] = requests.filter { $0[0].method == method }
            return all.prefix(1) + all.dropFirst().suffix(1)
        }
        for same in latest.suffix(4) {
            guard let last = same.max(by: { $0.sent < $1.sent }) else { continue }
            // The network's duplicates have the number of their original.
            let sent: Int = Set(same.map(\.number)).count
            // A request that is still under way has no outcome yet.
            let settled: [Exchange] = same.filter { $0.reply != nil || $0.sent + .milliseconds(200) < history.horizon }
            let count: String = sent <= 1 ? "" : "  (\(sent) times since \(same[0].sent), with these outcomes)"
            let outcomes: [[Exchange]] = Self.grouped(settled) {
                "\($0.reachedLeader) \($0.arrival == nil) \($0.reply?.payload.text ?? "")"
            }
            let ofLeaders: [[Exchange]] = outcomes.filter { $0[0].reachedLeader }.suffix(2)
            let shown: [[Exchange]] =
                ofLeaders + outcomes.filter { !$0[0].reachedLeader }.suffix(ofLeaders.isEmpty ? 2 : 1)
            section.add(
                "\(history.world.names[last.sender]) sends \(last.words)\(count)", at: last.sent,
                details: shown.map(outcome),
                last.server?.group.number != nil || same[0] === latest.last?[0] ? .essential : .important)
        }
        return section
    }

    private func outcome(of copies: [Exchange]) -> String {
        let last: Exchange = copies[copies.count - 1]
        let names: String = Set(copies.map { history.world.names[$0.receiver] }).sorted().joined(separator: ", ")
        let count: String = copies.count > 1 ? ", \(copies.count) times, the last" : ""
        return "=> \(names)\(last.reachedLeader ? " as leader" : "")\(count): \(last.outcome(until: history.horizon))"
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
        let sent: [ServiceTraffic.Request] = history.traffic.sent.filter { $0.time >= start && $0.time <= end }
        let kinds: [String: [ServiceTraffic.Request]] = Dictionary(grouping: sent) {
            "\($0.method) from \(history.world.names[$0.sender])"
        }
        var counts: Section = Section("The most frequent requests from \(start) to \(end):")
        for (name, all) in kinds.sorted(by: { ($1.value.count, $0.key) < ($0.value.count, $1.key) }).prefix(8) {
            counts.add("\(all.count) \(name), \(all.reduce(0) { $0 + $1.bytes }) bytes in all", .essential)
        }
        let own: [Exchange] = history.traffic.exchanges.filter { $0.sent >= start }
        return [counts, section("The service's own requests:", of: own)]
    }
}
