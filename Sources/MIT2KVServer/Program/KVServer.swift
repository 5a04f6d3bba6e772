import MITKit
import ProgramHost

/// The server that the graders test for a program: a proxy for a server in that program.
public actor KVServer: VersionedServer {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    private let adapter: Adapter

    /// Starts the server in the program.
    public init(node: Node) {
        self.node = node
        adapter = Adapter(on: node)
    }

    /// Does nothing, because the server's messages drive it.
    public func run() {}
}

extension KVServer: CustomReflectable {
    /// The program's variables, by which the graders estimate its memory.
    public nonisolated var customMirror: Mirror {
        Mirror(self, children: adapter.server.serviceVariables().map { [("variables", $0)] } ?? [])
    }
}

private final class Adapter: EffectHandler, Sendable {
    let server: ProgramServer

    init(on node: Node) {
        server = ProgramServer(on: node, peers: [], role: .calledServer)
        server.handler = self
        server.step(
            "start",
            [
                ("version", .integer(1)), ("kind", .text("singleServer")),
                ("wantsVariables", .flag(server.wantsVariables)),
            ])
    }

    var commonFields: [JSON.Field] { [] }

    func perform(_ effect: Effect) throws(ProgramFault) {
        guard effect.name == "done" else { throw effect.fault("has an effect that a server without Raft lacks") }
    }

    func machineDidCrash() {}
}
