import LiveSupport

/// Runs each command on a clerk of the solution. Clerks are reused, because each one stays in the servers' duplicate
/// tables for good.
final class ClerkPool: @unchecked Sendable {
    // @unchecked: used on the event loop's thread only.

    private let loop: EventLoop
    private let timeout: Duration
    private let makeClerk: () -> Service.Client
    private var idle: [Service.Client] = []

    init(loop: EventLoop, timeout: Duration, makeClerk: @escaping () -> Service.Client) {
        self.loop = loop
        self.timeout = timeout
        self.makeClerk = makeClerk
    }

    func run(
        reply: @escaping (RedisReply) -> Void,
        _ command: @escaping @Sendable (Service.Client) async throws -> RedisReply
    ) {
        let clerk = idle.popLast() ?? makeClerk()
        var task: Task<Void, Never>?
        nonisolated(unsafe) let reply = reply
        nonisolated(unsafe) let deadline = loop.after(timeout) { [timeout] in
            task?.cancel()
            reply(
                .error(
                    "TIMEOUT no answer from a majority within \(timeout.text); the outcome is unknown, and a write may "
                        + "still take effect"))
        }
        task = loop.executor.start { [self] _ in
            var answer: RedisReply
            do {
                answer = try await command(clerk)
                // A cancelled clerk is not reused: its command may still be on its way.
                if !Task.isCancelled { idle.append(clerk) }
            } catch {
                answer = .error("ERR the clerk threw \(error); the outcome is unknown")
            }
            guard !Task.isCancelled else { return }
            loop.timers.cancel(deadline)
            reply(answer)
        }
    }
}
