import Simulation

/// Counts the calls that are recent or have not ended, and the bytes of the messages that are under way. It stops a
/// storm of messages before that uses up time or memory.
package final class Backlog {
    package static let mostCalls: Int = 50_000
    /// The sender and the receiver can hold a message too, so a run needs several times as much memory.
    package static let mostMegabytes: Int = 100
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
        if simulator.now >= endOfWindow { (callsInWindow, endOfWindow) = (0, simulator.now + Self.window) }
        callsInWindow += 1
        if calls > Self.mostCalls {
            stop("over \(Self.mostCalls) calls were waiting for a reply", at: call)
        } else if callsInWindow > Self.mostCalls {
            stop("over \(Self.mostCalls) calls had begun within 100 ms", at: call)
        }
    }

    func removeCall() { calls -= 1 }

    /// Counts a copy of a call's request, or a reply to it.
    func add(bytes count: Int, of call: Call, isReply: Bool) {
        bytes += count
        guard bytes > Self.mostMegabytes * 1_000_000 else { return }
        stop(
            "over \(Self.mostMegabytes) MB of requests and replies were under way", at: call,
            size: ", whose \(isReply ? "reply" : "request") had \(count) bytes")
    }

    func remove(bytes count: Int) { bytes -= count }

    @_optimize(none)
    private func stop(_ excess: String, at call: Call, size: String = "") {
        let message: String = """
            \(excess) at \(simulator.now), so the run was stopped. The last call was \
            \(call.caller.name)'s \(call.method.name)\(size). Check for messages that multiply, such as a reply that \
            causes several new requests.
            """
        simulator.stop(
            with: SimulationFailure(
                kind: .tooManySteps, machine: call.caller.number, time: simulator.now, message: message))
    }
}
