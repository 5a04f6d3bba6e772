/// Wakes a task that waits for work. Signals that are raised before the task wakes count as one, so the task must do
/// all pending work each time.
struct Signal: Sendable {
    private let channel = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    /// Wakes the task. If the task is busy, its next wait ends at once.
    func raise() {
        channel.continuation.yield()
    }

    /// The signals. Only one task may wait for them, with `for await _ in signal.raised`. The loop ends when that task
    /// is cancelled.
    var raised: AsyncStream<Void> { channel.stream }
}
