/// Finds what was going round in circles when a run reached its time limit.
enum Repetitions {
    /// The requests of one kind that one machine sent.
    private struct Calls {
        let caller: Int
        let method: Substring
        var count: Int = 0
        var last: String = ""
        var lastReply: String?
    }

    /// Fewer requests than this are not a repetition.
    private static let fewest: Int = 3
    private static let requests: [UInt64] = [TraceKind.requestArrived, .requestLost, .unanswered].map(\.code)

    /// The most frequent requests among the latest events. Clients come first, because servers always send heartbeats.
    /// - Returns: nil if nothing was repeated.
    static func sentence(about world: World) -> String? {
        let events = world.simulator.trace.events
        let repeated = calls(in: events).filter { $0.count >= fewest }.sorted {
            (world.names.isServer($0.caller) ? 1 : 0, $1.count) < (world.names.isServer($1.caller) ? 1 : 0, $0.count)
        }
        guard let start = events.first?.time, !repeated.isEmpty else { return nil }
        let clauses = repeated.prefix(3).map { calls in
            let reply = calls.lastReply.map { "the last reply was \($0)" } ?? "it got no reply"
            let sent = "\(world.names[calls.caller]) sent \(calls.method) \(calls.count) times"
            return "\(sent), last as \(calls.last), and \(reply)"
        }
        return "In the last \((world.now - start).inSeconds) s, \(clauses.joined(separator: "; "))."
    }

    private static func calls(in events: [TraceEvent]) -> [Calls] {
        var all: [Calls] = []
        for event in events {
            let isReply = event.kind.code == TraceKind.replyArrived.code
            guard isReply || requests.contains(event.kind.code), let text = event.detail?.describe(event.kind),
                let caller = event.kind.code == TraceKind.requestArrived.code ? event.object : event.subject
            else { continue }
            let method = text.prefix { $0 != "(" && $0 != " " }
            let index = all.firstIndex { $0.caller == caller && $0.method == method } ?? all.count
            if index == all.count { all.append(Calls(caller: caller, method: method)) }
            if isReply {
                all[index].lastReply = String(text.drop { $0 != "→" }.dropFirst(2))
            } else {
                all[index].count += 1
                all[index].last = text
            }
        }
        return all
    }
}
