// One real server of Lab 8, for `labs serve Lab8`.

import Lab8CurpSolution
import LabKit
import LiveServer

func service<Server: CurpPeer, Clerk: CurpClerk>(_: Server.Type, _: Clerk.Type) -> Service {
    Service { setup in
        let server = Server(
            node: setup.node, peers: setup.peers, me: setup.me, members: Array(setup.peers.indices),
            maxRaftState: setup.maxRaftState)
        return Service.Server(server) {
            let state = server.raft.assumeIsolated { $0.inspect() }
            return (state.role.rawValue, state.term, state.commitIndex)
        }
    } client: { setup in
        let clerk = Clerk(node: setup.node, servers: setup.peers)
        return Service.Client(
            get: { try await clerk.get($0) }, put: { try await clerk.put($0, $1) },
            append: { try await clerk.append($0, $1) })
    }
}

service(CurpServer.self, Clerk.self).run()
