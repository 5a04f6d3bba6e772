import Foundation
import Lab2Raft
import MITKit
import ProgramHost
import SimulatedWorld

/// Keeps the tests' service in step with the state machine in a program, which only numbers its states. See
/// Sources/GoBridge/README.md.
final class StateMachineAdapter<Service: ReplicatedService>: HostedService, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private typealias Result = SubmitResult<Service.Response>

    private(set) var service: Service
    let fieldsOfStart: [JSON.Field]
    private let platform: SimulatedPlatform
    private var callers: [Int: UnsafeContinuation<Result, Never>] = [:]
    private var calls: Int = 0

    var role: ProgramServer.Role { .calledServer }

    init(_ service: Service, on node: Node, maxRaftState: Int?) {
        self.service = service
        platform = node.platform as! SimulatedPlatform
        fieldsOfStart = PlainService.fields("stateMachine", maxRaftState: maxRaftState)
        remember(state: 0, response: nil)
    }

    func submit(_ request: Service.Request) async -> SubmitResult<Service.Response> {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        guard platform.machine.isRunning, let server = platform.process as? ProgramServer,
            let text = try? String(decoding: encoder.encode(request), as: UTF8.self)
        else { return .wrongLeader }
        calls += 1
        let fields: [JSON.Field] = [("operation", .text("submit")), ("id", .integer(calls)), ("request", .text(text))]
        return await withUnsafeContinuation { caller in
            callers[calls] = caller
            server.enqueue { server.step("operation", fields) }
        }
    }

    func perform(_ effect: Effect) throws(ProgramFault) {
        // Only the Raft of a spare copy is read.
        guard !platform.isTrial else { return }
        if effect.name == "return" { return try finishCall(effect) }
        let state: Int = try effect.integer("state")
        guard effect.has("request") else {
            guard let known = known(state) else {
                throw effect.fault("restores a state that no server has reached")
            }
            do { return try service.restore(from: known.snapshot) } catch {
                throw effect.fault("restores a state that the tests' service cannot read (\(error))")
            }
        }
        let request: Service.Request = try effect.get("request", as: "a request that was submitted") { value in
            value.text.flatMap { try? JSONDecoder().decode(Service.Request.self, from: Data($0.utf8)) }
        }
        remember(state: state, response: service.execute(request))
    }

    private func remember(state: Int, response: Service.Response?) {
        guard known(state) == nil else { return }
        let reached = ServiceState(snapshot: (try? service.snapshot()) ?? [], response: response)
        ServiceState.reached.use(in: platform.world) { $0[state] = reached }
    }

    private func known(_ state: Int) -> ServiceState? { ServiceState.reached.use(in: platform.world) { $0[state] } }

    private func finishCall(_ effect: Effect) throws(ProgramFault) {
        var result: Result = .wrongLeader
        if try effect.text("result") == "ok" {
            result = .done(
                try effect.get("state", as: "a state that a request has led to") { value in
                    value.integer.flatMap { known($0)?.response as? Service.Response }
                })
        }
        guard let caller = callers.removeValue(forKey: try effect.integer("id")) else { return }
        platform.machine.perform { caller.resume(returning: result) }
    }

    func finishStep(_ done: Effect) {}

    /// The program cannot show that its calls return after a crash.
    func machineDidCrash() {
        for (_, caller) in callers.sorted(by: { $0.key < $1.key }) {
            platform.machine.perform { caller.resume(returning: .wrongLeader) }
        }
        callers = [:]
    }
}
