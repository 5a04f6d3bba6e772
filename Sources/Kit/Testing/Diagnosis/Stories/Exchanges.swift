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
        let latest: [[Exchange]] = requests.map(kind).uniqued().flatMap { wanted in
            let all: [[Exchange]] = requests.filter { kind(of: $0) == wanted }
            return all.prefix(1) + all.dropFirst().suffix(1)
        }
        for same in latest.suffix(4) {
            guard let last = same.max(by: { $0.sent < $1.sent }) else { continue }
            // The network's duplicates have the number of their original.
            let sent: Int = Set(same.map(\.number)).count
            let count: String = sent <= 1 ? "" : "  (\(sent) times since \(same[0].sent), with these outcomes)"
            // A request that is still under way has no outcome yet.
            let settled: [Exchange] = same.filter { $0.reply != nil || $0.sent + .milliseconds(200) < history.horizon }
            let outcomes: [[Exchange]] = Self.grouped(settled) {
                "\($0.reachedLeader) \($0.arrival == nil) \($0.reply?.payload.text ?? "")"
            }
            let ofLeaders: [[Exchange]] = outcomes.filter { $0[0].reachedLeader }.suffix(2)
            let shown: [[Exchange]] =
                ofLeaders + outcomes.filter { !$0[0].reachedLeader }.suffix(ofLeaders.isEmpty ? 2 : 1)
            let rest: [String] = [
                (settled.count - shown.joined().count, "with another outcome"),
                (same.count - settled.count, "sent in the last 0.2 s, with no reply yet"),
                (same.count - sent, "of all these added by the network"),
            ].filter { $0.0 > 0 }.map { "=> \($0) \($1)" }
            section.add(
                "\(history.world.names[last.sender]) sends \(last.words)\(count)", at: last.sent,
                details: shown.map(outcome) + rest,
                last.server?.group.number != nil || same[0] === latest.last?[0] ? .essential : .important)
        }
        section.items.sort { $0.time ?? .max < $1.time ?? .max }
        return section
    }

    /// Requests are of one kind if they have the same shape, and go to the same group.
    private func kind(of copies: [Exchange]) -> [String?] {
        [copies[0].method, copies[0].request.scalars.first?.column, copies[0].server?.group.name]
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
}
