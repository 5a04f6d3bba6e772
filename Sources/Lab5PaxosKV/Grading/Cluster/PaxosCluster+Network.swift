import Harness
import LabKit
import LabRPC

// Network faults.

extension PaxosCluster {
    /// Drops a proposer's requests to some acceptors, which may include its own.
    /// - Returns: the message rules. End them to let the requests through again.
    @discardableResult
    public func block(_ proposer: Int, from acceptors: Set<Int>) -> [MessageRule] {
        servers.check([proposer] + acceptors.sorted())
        return [
            messages.drop(.requests(Prepare.self, from: [proposer], to: acceptors)),
            messages.drop(.requests(Accept.self, from: [proposer], to: acceptors)),
        ]
    }

    /// Partitions the servers: only servers with the same number in `sides` can communicate. Clients are not affected.
    public func partition(_ sides: [Int]) {
        guard world.accepts(sides.count >= size, "give the number of a side for each of the \(size) servers.")
        else { return }
        for from in 0..<size {
            for to in 0..<size { world.network.setLink(from: from, to: to, isUp: sides[from] == sides[to]) }
        }
    }

    /// Restores all links between servers.
    public func heal() {
        partition((0..<size).map { _ in 0 })
    }

    /// Connects a client to the given servers and disconnects it from all others.
    public func connect(_ client: PaxosClient<Clerk>, to servers: Set<Int>) {
        self.servers.check(servers.sorted())
        for server in 0..<size {
            let isUp = servers.contains(server)
            world.network.setLink(from: client.machineNumber, to: server, isUp: isUp)
            world.network.setLink(from: server, to: client.machineNumber, isUp: isUp)
        }
    }

    /// Drops all replies to a client, or delivers them again.
    public func setReplies(to client: PaxosClient<Clerk>, areDropped: Bool) {
        for server in 0..<size { world.network.setLink(from: server, to: client.machineNumber, isUp: !areDropped) }
    }
}
