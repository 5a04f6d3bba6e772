import Harness
import LabRPC
import Simulation

// Connectivity, partitions and network conditions.

extension RaftCluster {
    /// Disconnects a server from all servers, including itself, in both directions.
    public func disconnect(_ server: Int) {
        guard has(server) else { return }
        if isConnected(server) {
            if world.leavesOut("faults") { return }
            world.simulator.trace.record(.cutOff, subject: server)
        }
        connected[server] = false
        updateLinks()
    }

    /// Connects a server to all other connected servers.
    public func connect(_ server: Int) {
        guard has(server) else { return }
        if !isConnected(server) { world.simulator.trace.record(.connected, subject: server) }
        connected[server] = true
        updateLinks()
    }

    /// Whether a server is running and connected.
    package func isConnected(_ server: Int) -> Bool { isRunning(server) && connected[server] }

    /// The servers that are connected.
    package var connectedServers: [Int] { (0..<size).filter { isConnected($0) } }

    /// How many servers are connected.
    package var connectedCount: Int { connectedServers.count }

    /// Partitions the network until `heal()`, regardless of later crashes, restarts and connections. A server on no
    /// side is isolated, and a server on two sides can communicate with both.
    public func partition(_ sides: [[Int]]) {
        group.check(sides.flatMap(\.self))
        if world.reduction != nil, world.leavesOut("partitions") { return }
        let parts = sides.map { names($0) }.joined(separator: " | ")
        recordLinks("partition \(parts)")
        self.sides = sides
        updateLinks()
    }

    /// Cuts or restores a link in one direction, until `heal()`.
    public func setLink(from: Int, to: Int, isUp: Bool) {
        group.check([from, to])
        recordLinks("the link from S\(from) to S\(to) is \(isUp ? "up" : "down")")
        if isUp { cutLinks.remove(Link(from: from, to: to)) } else { cutLinks.insert(Link(from: from, to: to)) }
        updateLinks()
    }

    /// Sets the latency of new messages in one direction; nil restores the network's own latency.
    public func setLatency(_ latency: Duration?, from: Int, to: Int) {
        group.check([from, to])
        recordLinks("messages from S\(from) to S\(to) take \(latency.map { "\($0)" } ?? "as long as all others")")
        world.network.setLatency(latency.map { .constant($0) }, from: from, to: to)
    }

    /// Ends a partition and restores all links. Disconnected servers stay disconnected.
    public func heal() {
        recordLinks("no partition, and every link is up")
        sides = nil
        cutLinks = []
        updateLinks()
    }

    private func recordLinks(_ change: String) {
        world.simulator.trace.record(.linksChanged, subject: MachineNames.tester, text: change)
    }

    /// Applies the connections, the partition and the cut links to the network. No other method does so.
    private func updateLinks() {
        for from in 0..<size {
            for to in 0..<size { world.network.setLink(from: from, to: to, isUp: isLinkUp(from: from, to: to)) }
        }
    }

    package func reachesMajority(_ server: Int) -> Bool {
        let voters: [Int] = runningServers.filter { isLinkUp(from: server, to: $0) && isLinkUp(from: $0, to: server) }
        return isRunning(server) && voters.count > size / 2
    }

    private func isLinkUp(from: Int, to: Int) -> Bool {
        guard connected[from], connected[to], !cutLinks.contains(Link(from: from, to: to)) else { return false }
        return sides?.contains { $0.contains(from) && $0.contains(to) } ?? true
    }

    /// The network's delays, losses and duplication.
    public var conditions: Conditions {
        get { world.network.conditions }
        set { world.network.conditions = newValue }
    }

    /// The number of requests that the servers have received since each last started.
    public var requestsReceived: Int { world.network.traffic.totalRequestsReceived }

    /// The number of calls that a server has made since it last started.
    public func callsMade(by server: Int) -> Int { world.network.traffic.callsMade[server] }

    /// The traffic so far, for comparison with a later value.
    public var traffic: Traffic { world.network.traffic }

    /// The bytes that crossed the network so far.
    package var bytesSent: Int { world.network.traffic.bytes }
}

// Nested in `RaftCluster`, this type would be generic, and its metadata would be looked up at every step.

/// A one-way link between two servers.
struct Link: Hashable {
    let from: Int
    let to: Int
}
