// One real server of Lab 6, for `labs serve Lab6`.

import Lab6ReadsSolution
import LabKit
import LiveServer

func service<Server: ReadPeer, Clerk: ReadClerk>(_: Server.Type, _: Clerk.Type) -> Service {
    Service { setup in
        // Real clocks drift far less than the 5 % that the graders allow.
        let server = Server(node: setup.node, peers: setup.peers, me: setup.me, clockError: 0.05)
        return Service.Server(server) {
            let state = server.raft.assumeIsolated { $0.inspect() }
            return (state.role.rawValue, state.term, state.commitIndex)
        }
    } client: { setup in
        let mode = setup.options["--reads"].flatMap(ReadMode.init) ?? .readIndex
        let clerk = Clerk(node: setup.node, servers: setup.nearestFirst)
        return Service.Client(
            get: { try await clerk.get($0, by: mode) }, put: { try await clerk.put($0, $1) },
            append: { try await clerk.append($0, $1) })
    }
}

service(ReadServer.self, Clerk.self).run()
