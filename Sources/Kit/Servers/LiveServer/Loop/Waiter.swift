/// A task that is suspended until its result arrives, its deadline passes or it is cancelled.
final class Waiter: @unchecked Sendable {
    // @unchecked: used on the event loop's thread only.

    private let timers: TimerQueue
    private var continuation: UnsafeContinuation<[UInt8]?, Never>?
    private var timer: TimerQueue.Timer?

    init(on loop: EventLoop) {
        timers = loop.timers
    }

    /// - Parameter start: begins whatever will call `finish`. It is skipped if the task is already cancelled.
    /// - Returns: nil at the deadline, or on cancellation.
    func wait(until deadline: UInt64, isolation: isolated (any Actor)?, start: () -> Void) async -> [UInt8]? {
        await withTaskCancellationHandler {
            _ = isolation  // Capturing it keeps the closure on the caller's actor.
            return await withUnsafeContinuation { continuation in
                self.continuation = continuation
                // A cancelled task suspends too, so that one that retries for ever cannot block the loop.
                timer = timers.add(at: Task.isCancelled ? 0 : deadline) { self.finish(nil) }
                if !Task.isCancelled { start() }
            }
        } onCancel: {
            finish(nil)
        }
    }

    var isWaiting: Bool { continuation != nil }

    /// Only the first call has an effect.
    func finish(_ result: [UInt8]?) {
        timers.cancel(timer)
        continuation.take()?.resume(returning: result)
    }
}
