/// Finds the request that was being retried when a run reached its time limit.
enum Repetitions {
    /// The copies of one request that one machine sent.
    private struct Request {
        let caller: Int
        let text: String
        var count: Int = 0
        var lastReply: String?
    }

    /// The minimum number of copies for a request to count as repeated.
    private static let fewest: Int = 3
    private static let requests: [UInt64] = [TraceKind.requestArrived, .requestLost, .unanswered].map(\.code)

    /// The request that was repeated most among the latest events.
    /// - Parameter waiting: the machines that the failure is about, whose requests are preferred. Clients come before
    ///   servers, which always repeat their heartbeats.
    /// - Returns: nil if nothing was repeated.
    static func sentence(about world: World, waiting: [Int]) -> String? {
        func rank(_ request: Request) -> (Int, Int, Int) {
            (world.names.isServer(request.caller) ? 0 : 1, waiting.contains(request.caller) ? 1 : 0, request.count)
        }
        let events = world.simulator.trace.events
        guard let start = events.first?.time,
            let request = requests(in: events).filter({ $0.count >= fewest }).max(by: { rank($0) < rank($1) })
        else { return nil }
        let sent = "\(world.names[request.caller]) sent \(request.text) \(request.count) times"
        let reply = request.lastReply.map { "the last reply was \($0)" } ?? "it got no reply"
        return "In the last \((world.now - start).inSeconds) s, \(sent), and \(reply)."
    }

    /// Each distinct request, in the order in which it was first sent.
    private static func requests(in events: [TraceEvent]) -> [Request] {
        var all: [Request] = []
        var indices: [String: Int] = [:]
        for event in events {
            let isReply = event.kind.code == TraceKind.replyArrived.code
            guard isReply || requests.contains(event.kind.code), let detail = event.detail,
                let caller = event.kind.code == TraceKind.requestArrived.code ? event.object : event.subject
            else { continue }
            let text = detail.describe(.requestSent)
            let index = indices["\(caller) \(text)", default: all.count]
            if index == all.count {
                indices["\(caller) \(text)"] = index
                all.append(Request(caller: caller, text: text))
            }
            if isReply {
                all[index].lastReply = String(detail.describe(event.kind).drop { $0 != "→" }.dropFirst(2))
            } else {
                all[index].count += 1
            }
        }
        return all
    }
}
