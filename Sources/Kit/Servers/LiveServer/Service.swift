import LabKit

/// A server that is notified when `Service.Setup.maxRaftState` changes.
package protocol SnapshottingServer: Actor {
    func setMaxRaftState(_ bytes: Int) async
}

extension SnapshottingServer {
    /// Does nothing by default, so a solution without this method keeps its initial limit.
    package func setMaxRaftState(_ bytes: Int) async {}
}

/// How a lab is served. Its `Serve/main.swift` describes one and calls `run()`.
package struct Service {
    /// The inputs from which a server or a clerk is created.
    package struct Setup {
        package let node: Node
        /// All servers, by ID.
        package let peers: [Peer]
        /// The ID of the server in this process.
        package let me: Int
        /// The values of the options that the lab's `options.json` declares.
        package let options: [String: String]

        /// All servers, starting with the one in this process.
        package var nearestFirst: [Peer] { Array(peers[me...] + peers[..<me]) }

        /// The size of Raft's state at which to take a snapshot. By default it grows with the snapshot, which keeps the
        /// work of snapshots proportional to the bytes that clients write.
        package var maxRaftState: Int {
            options["--max-raft-state"].flatMap { Int($0) } ?? max(64 << 10, node.disk.snapshot.count / 8)
        }
    }

    /// The status that `INFO` reports. The role is `leader`, `follower` or any other word.
    package typealias Status = (role: String, term: Int, commitIndex: Int)

    /// The lab's server.
    package struct Server {
        let actor: any LabActor
        let status: () -> Status

        /// - Parameter status: is called on the node's thread, so it may use `assumeIsolated`.
        package init(_ actor: any LabActor, status: @escaping () -> Status) {
            self.actor = actor
            self.status = status
        }
    }

    /// A clerk's operations, which are called one at a time.
    package struct Client: Sendable {
        package typealias Read = @Sendable (_ key: String) async throws -> String
        package typealias Write = @Sendable (_ key: String, _ value: String) async throws -> Void

        let get: Read
        let put: Write
        let append: Write

        package init(get: @escaping Read, put: @escaping Write, append: @escaping Write) {
            self.get = get
            self.put = put
            self.append = append
        }
    }

    let makeServer: (Setup) -> Server
    let makeClient: (Setup) -> Client

    package init(server: @escaping (Setup) -> Server, client: @escaping (Setup) -> Client) {
        makeServer = server
        makeClient = client
    }
}
