import Simulation

/// Counts the calls that have not ended, and stops a storm of messages before it fills the memory.
package final class Backlog {
    package static let mostCalls: Int = 50_000
    package static let mostMegabytes: Int = 500

    private unowned let simulator: Simulator
    private var calls: Int = 0
    private var bytes: Int = 0

    package init(in simulator: Simulator) { self.simulator = simulator }

    func add(_ call: Call) {
        call.backlog = self
        calls += 1
        bytes += call.arguments.count
        if calls > Self.mostCalls || bytes > Self.mostMegabytes * 1_000_000 { stop(at: call) }
    }

    func remove(_ call: Call) {
        calls -= 1
        bytes -= call.arguments.count
    }

    @_optimize(none)
    private func stop(at call: Call) {
        let excess: String =
            calls > Self.mostCalls
            ? "over \(Self.mostCalls) calls" : "\(calls) calls with over \(Self.mostMegabytes) MB of arguments"
        let message: String = """
            \(excess) were waiting for a reply at \(simulator.now), so the run was stopped. The last one was \
            \(call.caller.name)'s \(call.method.name). Check for messages that multiply, such as a reply that causes \
            several new requests.
            """
        simulator.stop(
            with: SimulationFailure(
                kind: .tooManySteps, machine: call.caller.number, time: simulator.now, message: message))
    }
}
