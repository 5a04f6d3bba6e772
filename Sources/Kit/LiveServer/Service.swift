import LabKit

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
    }

    /// The status that `INFO` reports. The role is `leader`, or any other word.
    package typealias Status = (role: String, term: Int, commitIndex: Int)

    /// The lab's server.
    package struct Server {
        let actor: any LabActor
        let status: () -> Status

        /// - Parameter status: is called on the node's thread, so it may use `assumeIsolated`.
        package init(_ actor: any LabActor, status: @escaping () -> Status) {
            (self.actor, self.status) = (actor, status)
        }
    }

    /// A clerk's operations. It is given one at a time.
    package struct Client: Sendable {
        package typealias Read = @Sendable (_ key: String) async throws -> String
        package typealias Write = @Sendable (_ key: String, _ value: String) async throws -> Void

        let get: Read
        let put: Write
        let append: Write

        package init(get: @escaping Read, put: @escaping Write, append: @escaping Write) {
            (self.get, self.put, self.append) = (get, put, append)
        }
    }

    let makeServer: (Setup) -> Server
    let makeClient: (Setup) -> Client

    package init(server: @escaping (Setup) -> Server, client: @escaping (Setup) -> Client) {
        (makeServer, makeClient) = (server, client)
    }
}
