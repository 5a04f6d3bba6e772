import Foundation
import RunRecord
import Simulation

/// The solution's own variables on the servers that a failure involves.
package struct ServerVariables: Sendable {
    package let time: VirtualTime
    package let lines: [String]

    private static let mostServers: Int = 3
    /// The characters that the servers of one report share.
    private static let totalLength: Int = 4500

    /// Call it between two steps. Nil if none of the servers runs in this process.
    package init?(about failure: LabFailure?, in world: World) {
        let supplier: [Int] = [failure?.evidence.supplier].compactMap(\.self)
        let servers: [Int] = Self.servers(involvedIn: failure, in: world) + supplier
        let length: Int = min(PropertyDump.usualLength, Self.totalLength / max(1, min(servers.count, Self.mostServers)))
        let dumps: [[String]] = servers.prefix(Self.mostServers).map {
            Self.lines(
                of: $0, index: failure?.index, subjects: failure?.evidence.subjects ?? [], length: length, in: world)
        }
        // A short report has room for only the first lines, which must then show the supplier too.
        let first: Int = supplier.isEmpty ? .max : 4
        var lines: [String] = dumps.flatMap { $0.prefix(first) } + dumps.flatMap { $0.dropFirst(first) }
        guard !lines.isEmpty else { return nil }
        let others: [String] = servers.dropFirst(Self.mostServers).sorted().map { world.names[$0] }
        if !others.isEmpty { lines.append("Not shown: \(others.joined(separator: ", "))") }
        self.lines = lines
        time = world.now
    }

    /// The variables of all running servers, for `labs replay`. Call it between two steps.
    /// - Parameter index: the log entry to show.
    init(ofAllServersIn world: World, at time: VirtualTime, index: Int?) {
        lines = world.names.numbers.flatMap { Self.lines(of: $0, index: index, length: 20_000, in: world) }
        self.time = time
    }

    package var recordValue: RecordValue {
        .fields([("t", .number(Int(time.nanoseconds))), ("lines", .list(lines.map(RecordValue.text)))])
    }

    /// Reading a property can crash, or run the solution's own `description`, so a copy of the process does it.
    private static func lines(of machine: Int, index: Int?, subjects: [String] = [], length: Int, in world: World)
        -> [String]
    {
        let name: String = world.names[machine]
        if let reported = world.reportedVariables(on: machine), !reported.isEmpty {
            let parts: [String] = reported.map { "\($0) = \($1.prefix(400))\($1.count > 400 ? "…" : "")" }
            let text: String = parts.joined(separator: "; ").plain
            return ["\(name): \(text.prefix(length))\(text.count > length ? "…" : "")"]
        }
        guard let server = world.server(on: machine) else { return [] }
        let entry: PropertyDump.LogEntry? = index.flatMap { logEntry($0, of: machine, in: world) }
        let output: Data? = world.simulator.unwatched {
            ForkedCopy.output { descriptor in
                let lines: [String] = PropertyDump(
                    of: server, named: name, showing: entry, about: subjects, length: length
                ).lines
                try? FileHandle(fileDescriptor: descriptor).write(contentsOf: JSONEncoder().encode(lines))
            }
        }
        return output.flatMap { try? JSONDecoder().decode([String].self, from: $0) } ?? [
            "\(name): reading its variables failed. One cause is an unowned reference to an object that is gone."
        ]
    }

    private static func logEntry(_ index: Int, of machine: Int, in world: World) -> PropertyDump.LogEntry? {
        // In a lab with several groups, a failure's index is the number of a configuration.
        guard let recorder = world.recorder, recorder.value(of: "configuration", on: machine) == nil,
            let log = recorder.value(of: "log", on: machine), let start = log["from"]?.number,
            let count = log["terms"]?.list?.count
        else { return nil }
        return PropertyDump.LogEntry(
            index: index, lastIndex: start + count - 1,
            snapshotIndex: recorder.value(of: "snapshotIndex", on: machine)?.number ?? 0)
    }

    /// The servers that a failure names. Falls back to those that hold its clients' requests or gave their last
    /// replies, and then to all servers.
    private static func servers(involvedIn failure: LabFailure?, in world: World) -> [Int] {
        let events: [TraceEvent] = world.simulator.trace.events
        let machines: [Int] = failure?.nodes ?? []
        var servers: [Int] = machines.filter(world.names.isServer)
        let isUnsafe: Bool = failure?.severity == .safety
        let areFromReplies: Bool = servers.isEmpty && !machines.isEmpty
        if servers.isEmpty {
            let sent: [SentMessage] = world.recorder?.sent ?? []
            func lastReply(to client: Int) -> Int { sent.lastIndex { $0.receiver == client } ?? -1 }
            // A wrong result is the last one, and a short report has room for only the first server.
            let clients: [Int] = isUnsafe ? machines.sorted { lastReply(to: $0) > lastReply(to: $1) } : machines
            servers = clients.compactMap { client in
                let reply: SentMessage? = sent.last { $0.receiver == client }
                guard failure?.severity == .liveness else {
                    return events.last { $0.kind.code == TraceKind.replyArrived.code && $0.subject == client }?.object
                        ?? reply?.sender
                }
                let recent: [SentMessage] = sent.filter { $0.sender == client || $0.receiver == client }.suffix(20)
                let waiting: SentMessage? = recent.last { request in
                    world.server(on: request.receiver) != nil && !recent.contains { $0.request == request.number }
                }
                // A clerk goes round all servers, and only the leader can help it.
                let leader: SentMessage? = recent.last {
                    world.names.isServer($0.sender)
                        && world.recorder?.value(of: "role", on: $0.sender)?.text == "leader"
                }
                let isHeld: Bool = waiting.map { world.now - $0.time > .milliseconds(100) } == true
                return (isHeld ? waiting?.receiver : nil) ?? leader?.sender ?? reply?.sender
            }
        }
        if servers.isEmpty { servers = Array(world.names.numbers) }
        servers = servers.uniqued().filter { world.server(on: $0) != nil || world.reportedVariables(on: $0) != nil }
        guard servers.count > mostServers, !isUnsafe || !areFromReplies else { return servers }
        // The busiest servers come first, because they are usually the leaders.
        func activity(_ server: Int) -> Int { events.suffix(100).count { $0.subject == server } }
        servers.sort { (activity($1), $0) < (activity($0), $1) }
        // A server that lags behind the others is often silent, but is where a stall shows.
        func committed(_ server: Int) -> Int { world.recorder?.value(of: "commitIndex", on: server)?.number ?? 0 }
        guard let last = servers.min(by: { committed($0) < committed($1) }), committed(last) < committed(servers[0])
        else { return servers }
        return ([servers[0], last] + servers).uniqued()
    }
}
