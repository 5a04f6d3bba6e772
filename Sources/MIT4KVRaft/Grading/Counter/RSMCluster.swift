import Harness
import Lab2RaftGrading
import MITKit
import RunRecord
import Simulation

/// A replicated state machine under test, with a `ReplicatedCounter` as its service. The test calls `submit` directly,
/// without a clerk or a network in between.
public final class RSMCluster<Machine: ReplicatedStateMachine>: @unchecked Sendable
where Machine.Service == ReplicatedCounter {
    // @unchecked: used on the run's thread only.

    /// The servers and their network, with the crashes, partitions and invariants of Raft's tests.
    public let servers: RaftCluster<Machine.Raft>
    let maxRaftState: Int?
    let order: ExecutionOrder
    /// The calls of `submit` that have not returned, oldest first.
    private(set) var pending: [SubmitCall] = []
    private var requests: Int = 0
    /// The server that last returned a response.
    package internal(set) var leader: Int = 0

    init(size: Int, world: World, maxRaftState: Int?) {
        let order = ExecutionOrder(in: world)
        self.order = order
        self.maxRaftState = maxRaftState
        let make: RaftCluster<Machine.Raft>.Maker = { node, peers, me, _ in
            let counter = ReplicatedCounter { request, state in
                // Ignore crashed servers, and the temporary copies that the graders start to check a disk.
                guard let platform = node.platform as? SimulatedPlatform, platform.machine.isRunning, !platform.isTrial
                else { return }
                order.server(me, didExecute: request, reaching: state)
            }
            let machine = Machine(counter, node: node, peers: peers, me: me, maxRaftState: maxRaftState)
            return RaftCluster.Server(raft: machine.raft, whole: machine)
        }
        servers = RaftCluster(size: size, world: world, stage: .persistence, make: make)
        if maxRaftState != nil { servers.watchForUnsavedSnapshots { [unowned world] in world.hint($0) } }
    }

    /// The run's network, clock and random numbers.
    public var world: World { servers.world }

    /// A server's copy of the counter; nil if the server is down.
    func counter(of server: Int) -> ReplicatedCounter.State? {
        running(server).map { world.visit($0.machine, on: $0.platform) { $0.service.state } }
    }

    private func running(_ server: Int) -> (machine: Machine, platform: SimulatedPlatform)? {
        guard let running = servers.group.running[server], let machine = running.replica.whole as? Machine else {
            return nil
        }
        return (machine, running.platform)
    }

    /// Calls `submit` in a task of the server's machine, which a crash cancels, and does not wait for it.
    /// - Returns: nil if the server is down.
    @discardableResult
    package func submit(_ operation: ReplicatedCounter.Operation, to server: Int) -> SubmitCall? {
        guard let (machine, platform) = running(server), !world.leavesOut("commands") else { return nil }
        requests += 1
        let call = SubmitCall(request: .init(number: requests, operation: operation), server: server, since: world.now)
        let recorded = world.recorder?.operationDidBegin(
            on: MachineNames.tester,
            [("op", .text("submit")), ("at", .text(world.names[server])), ("value", .text(call.request.name))])
        pending.append(call)
        platform.machine.spawn(on: machine) { [self] in
            let result = await machine.submit(call.request)
            if platform.machine.isRunning, case .done(let response) = result { check(response, to: call) }
            call.hasReturned = true
            pending.removeAll { $0 === call }
            call.didEnd()
            guard let recorded else { return }
            let output = call.value.map(RecordValue.number) ?? .text("wrongLeader")
            world.recorder?.operationDidEnd(recorded, on: MachineNames.tester, output: output)
        }
        return call
    }

    /// Stops waiting for the calls that have not returned.
    func forgetCalls() { pending = [] }

    private func check(_ response: ReplicatedCounter.Response, to call: SubmitCall) {
        call.value = response.value
        guard response.request != call.request else { return }
        world.violate(
            LabFailure(
                .wrongResponse, nodes: [call.server], section: "8",
                message: """
                    S\(call.server)'s submit of \(call.request.name), which was called at \(call.since), returned the \
                    response to \(response.request.name).
                    """,
                question: """
                    Another leader can put another request at the index that start() returned. Does submit check that \
                    the executed entry is its own, by its term or by an ID? Is such an ID unique among all servers, \
                    and across restarts?
                    """))
    }
}

/// One call of `submit`.
package final class SubmitCall: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    let request: ReplicatedCounter.Request
    let server: Int
    let since: VirtualTime
    package fileprivate(set) var hasReturned: Bool = false
    /// The counter's value in the response; nil while the call waits, after `wrongLeader`, and after a crash.
    package fileprivate(set) var value: Int?
    /// Called when `submit` has returned.
    package var didEnd: () -> Void = {}

    init(request: ReplicatedCounter.Request, server: Int, since: VirtualTime) {
        self.request = request
        self.server = server
        self.since = since
    }
}
