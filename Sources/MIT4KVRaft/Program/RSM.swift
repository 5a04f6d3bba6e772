import Lab2Raft
import MITKit

/// The replicated state machine that the graders test for a program: a proxy for one in that program.
public actor RSM<Service: ReplicatedService>: ReplicatedStateMachine {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    /// The proxy for its Raft.
    public nonisolated let raft: Raft
    private let adapter: StateMachineAdapter<Service>

    /// Starts the server in the program.
    public init(_ service: Service, node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        adapter = StateMachineAdapter(service, on: node, maxRaftState: maxRaftState)
        raft = Raft(node: node, peers: peers, me: me, service: adapter)
    }

    /// The service after the requests that the program has reported.
    public var service: Service { adapter.service }

    /// Does nothing, because the server's timers and messages drive it.
    public func run() {}

    /// Sends the operation `submit`, and waits for the effect `return`.
    public func submit(_ request: Service.Request) async -> SubmitResult<Service.Response> {
        await adapter.submit(request)
    }
}
