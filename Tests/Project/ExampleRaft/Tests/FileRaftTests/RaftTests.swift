import ProtocolTesting

@testable import FileRaft

/// Strings by key, without the shortcuts of `KeyValueModel`. The search must keep its histories decidable.
struct Strings: Model {
    enum Input: Hashable {
        case append(key: String, String)
        case read(key: String)
    }

    var initialState: String { "" }

    func step(_ state: String, _ input: Input, _ output: String?) -> String? {
        switch input {
        case .append(_, let value): state + value
        case .read: output == nil || output == state ? state : nil
        }
    }

    func partition(of input: Input) -> String {
        switch input {
        case .append(let key, _), .read(let key): key
        }
    }
}

final class RaftTests: LabTestCase {
    func testSearch() {
        simulate { cluster in
            let world = cluster.world
            world.allowFiles(syncFailure: 0.005)
            let names = (0..<[3, 3, 3, 5][world.random(below: 4)]).map { "S\($0)" }
            let servers = cluster.addServers(names, make: Server.init)
            addInvariants(of: servers, to: cluster)

            let truncation = world.mark("a follower overwrites entries")
            let snapshot = world.mark("a follower installs a snapshot")
            cluster.addInvariant("marks") {
                for (_, counts) in servers.look({ $0.counts }) {
                    truncation.reach(if: counts.truncations > 0)
                    snapshot.reach(if: counts.snapshots > 0)
                }
                return nil
            }

            let history = cluster.addHistory(of: Strings())
            let keys = ["x", "y"].prefix(1 + world.random(below: 2))
            var lastValue = 0
            func write(_ client: Client) async throws {
                lastValue += 1
                let (key, value) = (keys[world.random(below: keys.count)], "\(lastValue),")
                try await history.record(.append(key: key, value), by: client) {
                    try await client.append(value, to: key)
                    return ""
                }
            }
            func read(_ client: Client) async throws {
                for key in keys { try await history.record(.read(key: key), by: client) { try await client.read(key) } }
            }

            try await cluster.search(
                servers, client: Client.init, isLeader: { $0.role == .leader }, write: write, read: read
            ) { client in
                try await write(client)
                try await read(client)
            }
        }
    }
}
