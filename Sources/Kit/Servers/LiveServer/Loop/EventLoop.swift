import CLive
import Glibc
import LiveSupport

/// Something whose descriptor the event loop polls.
protocol EventSource: AnyObject {
    /// The descriptor and the events to wait for; nil once it is closed.
    var interest: pollfd? { get }
    func handle(events: Int32)
    /// Writes what is queued.
    func flush()
}

/// The one thread of a server process: sockets, timers and jobs take turns on it.
final class EventLoop {
    let executor: Executor = Executor()
    let timers: TimerQueue = TimerQueue()
    private(set) var sources: [any EventSource] = []

    func add(_ source: any EventSource) { sources.append(source) }

    @discardableResult
    func after(_ duration: Duration, _ action: @escaping () -> Void) -> TimerQueue.Timer {
        timers.add(at: uptime(after: duration), action)
    }

    /// Waits for input or a timer, and does all the work that results.
    func turn(waitingAtMost longest: Duration) {
        sources.removeAll { $0.interest == nil }
        var descriptors = sources.compactMap { $0.interest }
        let start = uptime()
        let end = executor.isIdle ? min(timers.nextDeadline ?? .max, uptime(after: longest)) : 0
        let count = quorum_poll(&descriptors, Int32(descriptors.count), end > start ? end - start : 0)
        // Handle input first, and then fire only the timers that were due at the time of the poll. After a stall, a
        // server thus processes its queued heartbeats before its election time-out.
        let due = count < 0 ? 0 : count == 0 ? max(start, end) : start
        for (source, descriptor) in zip(sources, descriptors) where descriptor.revents != 0 {
            source.handle(events: Int32(descriptor.revents))
        }
        executor.runJobs()
        timers.fire(upTo: due)
        finishWork()
    }

    /// Runs the jobs that are ready, and writes their output.
    func finishWork() {
        executor.runJobs()
        for source in sources { source.flush() }
    }
}
