/// Suspends a test's task without using a timer, because the test's timers are discarded when a player takes over.
///
/// A game and the hidden test that is saved from it must wait in the same way, or their runs would differ.
package final class Gate: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private var waiting: AsyncStream<Void>.Continuation?

    package init() {}

    /// Returns when the gate opens, or when the end of the run cancels the task.
    package func wait() async {
        for await _ in AsyncStream(Void.self, { waiting = $0 }) {}
    }

    package func open() { waiting?.finish() }
}
