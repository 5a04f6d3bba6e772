// One live server of Lab 3, for `labs serve Lab3`.

import Lab3KVRaftSolution
import LabKit
import LiveServer

func service<Server: KeyValueServer, Clerk: KeyValueClerk>(_: Server.Type, _: Clerk.Type) -> Service {
    Service { setup in
        let server = Server(node: setup.node, peers: setup.peers, me: setup.me, maxRaftState: setup.maxRaftState)
        return Service.Server(server) {
            let state = server.raft.assumeIsolated { $0.inspect() }
            return (state.role.rawValue, state.term, state.commitIndex)
        }
    } client: { setup in
        let clerk = Clerk(node: setup.node, servers: setup.nearestFirst)
        return Service.Client(
            get: { try await clerk.get($0) }, put: { try await clerk.put($0, $1) },
            append: { try await clerk.append($0, $1) })
    }
}

service(KVServer.self, Clerk.self).run()
