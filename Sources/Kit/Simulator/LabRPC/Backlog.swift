import Simulation

/// Counts the calls that are recent or have not ended, and stops a storm of messages before it uses up time or memory.
package final class Backlog {
    package static let mostCalls: Int = 50_000
    package static let mostMegabytes: Int = 500
    private static let window: Duration = .milliseconds(100)

    private unowned let simulator: Simulator
    private var calls: Int = 0
    private var bytes: Int = 0
    /// If calls end as fast as they multiply, few are waiting, so their rate has a limit too.
    private var callsInWindow: Int = 0
    private var endOfWindow: VirtualTime = VirtualTime(nanoseconds: 0)

    package init(in simulator: Simulator) { self.simulator = simulator }

    func add(_ call: Call) {
        call.backlog = self
        calls += 1
        bytes += call.arguments.count
        if simulator.now >= endOfWindow { (callsInWindow, endOfWindow) = (0, simulator.now + Self.window) }
        callsInWindow += 1
        if max(calls, callsInWindow) > Self.mostCalls || bytes > Self.mostMegabytes * 1_000_000 { stop(at: call) }
    }

    func remove(_ call: Call) {
        calls -= 1
        bytes -= call.arguments.count
    }

    @_optimize(none)
    private func stop(at call: Call) {
        let excess: String =
            if calls > Self.mostCalls {
                "over \(Self.mostCalls) calls were waiting for a reply"
            } else if callsInWindow > Self.mostCalls {
                "over \(Self.mostCalls) calls had begun within 100 ms"
            } else {
                "\(calls) calls with over \(Self.mostMegabytes) MB of arguments were waiting for a reply"
            }
        let message: String = """
            \(excess) at \(simulator.now), so the run was stopped. The last one was \
            \(call.caller.name)'s \(call.method.name). Check for messages that multiply, such as a reply that causes \
            several new requests.
            """
        simulator.stop(
            with: SimulationFailure(
                kind: .tooManySteps, machine: call.caller.number, time: simulator.now, message: message))
    }
}
