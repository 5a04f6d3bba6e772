import Simulation

/// The solution's own variables on the servers that a failure involves.
struct ServerVariables: Sendable {
    let time: VirtualTime
    let lines: [String]

    private static let mostServers: Int = 3

    /// Call it between two steps. Nil if none of the servers runs in this process.
    /// - Parameter machines: those that the failure names.
    init?(of machines: [Int], in world: World) {
        let servers: [Int] = Self.servers(involvedWith: machines, in: world)
        var lines: [String] = servers.prefix(Self.mostServers).flatMap { number in
            world.server(on: number).map { PropertyDump(of: $0, named: world.names[number]).lines } ?? []
        }
        guard !lines.isEmpty else { return nil }
        let others: [String] = servers.dropFirst(Self.mostServers).sorted().map { world.names[$0] }
        if !others.isEmpty { lines.append("Not shown: \(others.joined(separator: ", "))") }
        self.lines = lines
        time = world.now
    }

    /// The servers in `machines`. Falls back to the servers that last replied to those machines, and then to all
    /// servers.
    private static func servers(involvedWith machines: [Int], in world: World) -> [Int] {
        let events: [TraceEvent] = world.simulator.trace.events
        var servers: [Int] = machines.filter(world.names.isServer)
        if servers.isEmpty {
            servers = machines.compactMap { client in
                events.last { $0.kind.code == TraceKind.replyArrived.code && $0.subject == client }?.object
            }
        }
        if servers.isEmpty { servers = Array(world.names.numbers) }
        servers = servers.uniqued().filter { world.server(on: $0) != nil }
        guard servers.count > mostServers else { return servers }
        // The busiest servers come first, because they are usually the leaders.
        func activity(_ server: Int) -> Int { events.suffix(100).count { $0.subject == server } }
        return servers.sorted { (activity($1), $0) < (activity($0), $1) }
    }
}

extension Scenario {
    /// Reruns a seed to capture the variables at a failure that did not end the run, such as a stale read.
    func variables(at time: VirtualTime, of machines: [Int], seed: UInt64) -> ServerVariables? {
        let world: World = world(seed: seed, choices: nil)
        var variables: ServerVariables?
        world.simulator.schedule(EarlyEnd(of: world.simulator), at: time.advanced(byNanoseconds: 1))
        world.simulator.willShutDown = { [unowned world] in variables = ServerVariables(of: machines, in: world) }
        _ = hold(in: world)
        return variables
    }
}
